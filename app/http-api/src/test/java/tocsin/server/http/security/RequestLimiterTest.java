package tocsin.server.http.security;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import tocsin.config.web.WebConfig;

class RequestLimiterTest {
  @Test
  void allowsTheBurstAndThenOneRequestEachInterval() {
    var limiter = new RequestLimiter(new WebConfig.RateLimit(Duration.ofNanos(10), 2));

    assertThat(limiter.take(0)).isTrue();
    assertThat(limiter.take(0)).isTrue();
    assertThat(limiter.take(9)).isFalse();
    assertThat(limiter.take(10)).isTrue();
    assertThat(limiter.take(11)).isFalse();
    assertThat(limiter.take(1000)).isTrue();
    assertThat(limiter.take(1000)).isTrue();
    assertThat(limiter.take(1000)).isFalse();
  }
}
