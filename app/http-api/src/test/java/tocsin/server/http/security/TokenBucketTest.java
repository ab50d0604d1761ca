package tocsin.server.http.security;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import tocsin.config.web.WebConfig;

import java.time.Duration;

class TokenBucketTest {
    @Test
    void allowsTheBurstAndThenOneRequestEachInterval() {
        var bucket = new TokenBucket(new WebConfig.RateLimit(Duration.ofNanos(10), 2), 0);

        assertThat(bucket.take(0)).isTrue();
        assertThat(bucket.take(0)).isTrue();
        assertThat(bucket.take(9)).isFalse();
        assertThat(bucket.take(10)).isTrue();
        assertThat(bucket.take(11)).isFalse();
        assertThat(bucket.take(1000)).isTrue();
        assertThat(bucket.take(1000)).isTrue();
        assertThat(bucket.take(1000)).isFalse();
    }
}
