package tocsin.loop;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/// A [BlockingScheduler] on daemon threads and the system's clock.
final class PlatformScheduler implements BlockingScheduler {
  private final ExecutorService threads;

  PlatformScheduler(String threadNamePrefix) {
    threads =
        Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name(threadNamePrefix, 0).factory());
  }

  @Override
  public void execute(Runnable task) {
    threads.execute(task);
  }

  @Override
  public long monotonicNanos() {
    return System.nanoTime();
  }

  @Override
  public boolean await(CompletableFuture<?> event, Duration timeout) throws InterruptedException {
    if (!timeout.isPositive()) {
      return event.isDone();
    }
    // Most waits time out, and `get` would fill in a stack trace for each. Completing the
    // second future keeps a long-lived event from collecting listeners.
    var woken = new CountDownLatch(1);
    var ended = new CompletableFuture<Boolean>();
    var _ = CompletableFuture.anyOf(event, ended).whenComplete((_, _) -> woken.countDown());
    try {
      return woken.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } finally {
      ended.complete(true);
    }
  }

  @Override
  public void close() {
    threads.close();
  }
}
