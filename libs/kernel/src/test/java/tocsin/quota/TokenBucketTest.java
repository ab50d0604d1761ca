package tocsin.quota;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

final class TokenBucketTest {
  private static final Instant NOW = Instant.EPOCH.minusSeconds(100);
  private static final Duration SECOND = Duration.ofSeconds(1);

  @Test
  void afterTheBurstATokenComesEachInterval() {
    var bucket = new TokenBucket(3);
    for (int i = 0; i < 3; i++) {
      assertThat(bucket.delay(NOW, SECOND)).isZero();
      bucket.take(NOW, SECOND);
    }
    assertThat(bucket.delay(NOW, SECOND)).isEqualTo(SECOND);
    assertThat(bucket.delay(NOW.plusNanos(999_999_999), SECOND)).hasNanos(1);
    assertThat(bucket.delay(NOW.plus(SECOND), SECOND)).isZero();
  }

  @Test
  void onlyTheLastTokenCanBeReturned() {
    var bucket = new TokenBucket(1);
    bucket.giveBack();
    bucket.take(NOW, SECOND);
    bucket.take(NOW, SECOND.multipliedBy(3));
    bucket.giveBack();
    bucket.giveBack();
    assertThat(bucket.delay(NOW, SECOND)).isEqualTo(SECOND);
  }

  @Test
  void theLargestSettingsDoNotOverflow() {
    var bucket = new TokenBucket(Integer.MAX_VALUE);
    Duration longest = Duration.ofNanos(Long.MAX_VALUE);
    bucket.take(NOW, longest);
    assertThat(bucket.delay(NOW, longest)).isZero();
  }
}
