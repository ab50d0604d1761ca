package tocsin.server.environment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.CompletableFuture;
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
  void aWriteIsRefusedAfterShutdown() {
    Executor threads = WorkThreads.open("store", Work.IO, lifecycle);
    lifecycle.close();

    assertThatThrownBy(() -> threads.execute(() -> {}))
        .isInstanceOf(RejectedExecutionException.class);
  }
}
