package tocsin.loop;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class PlatformSchedulerTest {
  @Test
  void aWaitEndsWithItsEventOrItsTimeoutAndLeavesNothingBehind() throws InterruptedException {
    var event = new CompletableFuture<Boolean>();
    try (var scheduler = new PlatformScheduler("test-")) {
      for (int i = 0; i < 100; i++) {
        assertThat(scheduler.await(event, Duration.ofNanos(1))).isFalse();
      }
      assertThat(event.getNumberOfDependents()).isZero();

      scheduler.execute(() -> event.cancel(false));
      assertThat(scheduler.await(event, Duration.ofSeconds(30))).isTrue();
    }
  }
}
