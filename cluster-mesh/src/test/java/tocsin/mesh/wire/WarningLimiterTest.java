package tocsin.mesh.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class WarningLimiterTest {
  private static final long MINUTE = TimeUnit.MINUTES.toNanos(1);

  private final WarningLimiter limiter = new WarningLimiter();

  @Test
  void allowsOneWarningAMinuteForEachHost() {
    assertThat(limiter.tryAcquire("a", 0)).isTrue();
    assertThat(limiter.tryAcquire("b", 1)).isTrue();
    assertThat(limiter.tryAcquire("a", MINUTE - 1)).isFalse();
    assertThat(limiter.tryAcquire("a", MINUTE)).isTrue();
  }

  @Test
  void limitsTheNumberOfHosts() {
    for (int i = 0; i < 150; i++) {
      assertThat(limiter.tryAcquire("host" + i, 0)).isEqualTo(i < 100);
    }
    assertThat(limiter.tryAcquire("host149", MINUTE)).isTrue();
  }
}
