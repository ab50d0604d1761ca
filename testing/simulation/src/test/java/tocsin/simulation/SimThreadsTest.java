package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import tocsin.testkit.SimLoop;

final class SimThreadsTest {
  private final SimLoop time = new SimLoop();
  private final SimThreads threads = new SimThreads(time);
  private final List<String> done = new ArrayList<>();

  @Test
  void aThreadWaitsInVirtualTime() {
    threads.execute(
        () -> done.add("event " + threads.await(new CompletableFuture<>(), Duration.ofHours(1))));

    time.advance(Duration.ofMinutes(59));
    assertThat(done).isEmpty();
    time.advance(Duration.ofMinutes(1));
    assertThat(done).containsExactly("event false");
  }

  @Test
  void aParallelComputationDoesNotEndItsThreadsTurn() throws InterruptedException {
    var started = new CountDownLatch(1);
    ForkJoinTask<?> slow =
        ForkJoinTask.adapt(
                () -> {
                  started.countDown();
                  LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
                })
            .fork();
    started.await();
    threads.execute(() -> {
      slow.quietlyJoin();
      done.add("first");
    });
    threads.execute(() -> done.add("second"));

    time.settle();

    assertThat(done).containsExactly("first", "second");
  }
}
