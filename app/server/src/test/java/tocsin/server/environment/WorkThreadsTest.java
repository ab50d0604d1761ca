package tocsin.server.environment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;
import tocsin.server.lifecycle.Lifecycle;
import tocsin.server.member.environment.Work;

class WorkThreadsTest {
  private final Lifecycle lifecycle = new Lifecycle();

  /// A member finishes its start in the background, so that can come after its shutdown.
  @Test
  void configurationWorkIsDroppedAfterShutdown() {
    lifecycle.close();
    Executor threads = WorkThreads.open("late", Work.CONFIGURATION, lifecycle);

    assertThat(CompletableFuture.runAsync(() -> {}, threads)).isNotDone();
  }

  @Test
  void configurationWorkThatAShutdownBreaksEndsQuietly() throws InterruptedException {
    assertThat(uncaughtAfter(lifecycle::close)).isEmpty();
  }

  @Test
  void anyOtherFailureIsReported() throws InterruptedException {
    try (lifecycle) {
      assertThat(uncaughtAfter(() -> {})).hasSize(1);
    }
  }

  private List<Throwable> uncaughtAfter(Runnable event) throws InterruptedException {
    var uncaught = new CopyOnWriteArrayList<Throwable>();
    var thread = new CompletableFuture<Thread>();
    WorkThreads.open("start", Work.CONFIGURATION, lifecycle)
        .execute(() -> {
          Thread.currentThread().setUncaughtExceptionHandler((_, e) -> uncaught.add(e));
          thread.complete(Thread.currentThread());
          event.run();
          throw new RejectedExecutionException("loop rules is closed");
        });
    assertThat(thread.join().join(Duration.ofSeconds(30))).isTrue();
    return uncaught;
  }

  @Test
  void aWriteIsRefusedAfterShutdown() {
    Executor threads = WorkThreads.open("store", Work.IO, lifecycle);
    lifecycle.close();

    assertThatThrownBy(() -> threads.execute(() -> {}))
        .isInstanceOf(RejectedExecutionException.class);
  }
}
