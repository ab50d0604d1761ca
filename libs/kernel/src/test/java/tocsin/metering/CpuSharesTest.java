package tocsin.metering;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class CpuSharesTest {
  private static final long SLICE = Duration.ofMillis(10).toNanos();

  private long now;
  private long paused;
  private final CpuShares shares =
      new CpuShares(
          0.5,
          () -> now,
          nanos -> {
            now += nanos;
            paused += nanos;
          });

  private void work(String owner, int slices) {
    for (int i = 0; i < slices; i++) {
      now += SLICE;
      shares.charge(owner, SLICE);
    }
  }

  @Test
  void longWorkGetsItsShareOnAverage() {
    work("shop", 1_000);
    assertThat(Duration.ofNanos(now)).isBetween(Duration.ofMillis(19_800), Duration.ofSeconds(20));
  }

  @Test
  void anotherOwnersShortWorkDoesNotWait() {
    work("shop", 1_000);
    paused = 0;
    work("bank", 4);
    assertThat(paused).isZero();
  }

  @Test
  void idleTimeIsNotSavedUp() {
    work("shop", 1);
    now += Duration.ofHours(1).toNanos();
    work("shop", 100);
    assertThat(Duration.ofNanos(paused)).isGreaterThan(Duration.ofMillis(800));
  }

  @Test
  void aPauseOfTheProcessIsNotCharged() {
    now += Duration.ofSeconds(5).toNanos();
    shares.charge("shop", Duration.ofSeconds(5).toNanos());
    assertThat(paused).isZero();
  }
}
