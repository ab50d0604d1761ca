package tocsin.loop;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/// Threads and time for code that blocks, as [EventLoop] is for code that does not. Code that waits
/// only through [#await], and holds no lock meanwhile, can run in virtual time. Thread-safe.
public interface BlockingScheduler extends Executor, AutoCloseable {
  /// Returns a scheduler in real time that runs each task on a platform thread.
  static BlockingScheduler onPlatformThreads(String threadNamePrefix) {
    return new PlatformScheduler(threadNamePrefix);
  }

  /// A time that never decreases. Only differences between its values have a meaning.
  long monotonicNanos();

  /// Blocks until `event` is done or the timeout has passed, and returns whether it is done. An
  /// event that failed is done too.
  boolean await(CompletableFuture<?> event, Duration timeout) throws InterruptedException;

  /// Rejects new tasks, and waits for the running ones without interrupting them.
  @Override
  void close();
}
