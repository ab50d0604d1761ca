package tocsin.storage.replication;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.loop.BlockingScheduler;

/// Runs the background tasks of replication, and retries them after a failure.
///
/// They are never interrupted, because that would close the store's files.
final class Workers implements Executor, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Workers.class);
  private static final Duration WARNING_INTERVAL = Duration.ofMinutes(1);
  private final CompletableFuture<Boolean> closed = new CompletableFuture<>();
  private final BlockingScheduler scheduler;
  private final ReplicationSettings settings;
  private final ReplicationMetrics metrics;

  /// One iteration of a task.
  interface Step {
    void run() throws IOException, InterruptedException;
  }

  private interface Task {
    void run() throws InterruptedException;
  }

  Workers(BlockingScheduler scheduler, ReplicationSettings settings, ReplicationMetrics metrics) {
    this.scheduler = scheduler;
    this.settings = settings;
    this.metrics = metrics;
  }

  @Override
  public void execute(Runnable task) {
    scheduler.execute(task);
  }

  /// Repeats a step, with a pause before each iteration, while `condition` holds.
  void repeat(String operation, Duration pause, BooleanSupplier condition, Step step) {
    start(
        operation,
        () -> {
          while (condition.getAsBoolean()) {
            pause(pause);
            retry(operation, condition, step);
          }
        });
  }

  /// Returns a trigger that starts a step in the background, if it is due and not running.
  Runnable onDemand(String operation, BooleanSupplier due, Step step) {
    var running = new AtomicBoolean();
    return () -> {
      if (due.getAsBoolean() && running.compareAndSet(false, true)) {
        start(
            operation,
            () -> {
              try {
                retry(operation, () -> true, step);
              } finally {
                running.set(false);
              }
            });
      }
    };
  }

  private void start(String operation, Task task) {
    execute(() -> {
      try {
        task.run();
      } catch (InterruptedException e) {
        LOG.atDebug().addKeyValue("operation", operation).log("Replication task stopped");
      }
    });
  }

  /// Failures are normal until a dead peer is detected, so only lasting ones are logged and backed
  /// off.
  private void retry(String operation, BooleanSupplier condition, Step step)
      throws InterruptedException {
    long warnAt = scheduler.monotonicNanos() + settings.copyOverlap().toNanos();
    Duration backoff = settings.retryInterval();
    while (condition.getAsBoolean()) {
      try {
        step.run();
        return;
      } catch (IOException | RuntimeException e) {
        metrics.failures.inc();
        if (scheduler.monotonicNanos() - warnAt > 0) {
          warnAt = scheduler.monotonicNanos() + WARNING_INTERVAL.toNanos();
          backoff = settings.pollInterval();
          LOG.atWarn()
              .addKeyValue("operation", operation)
              .addKeyValue("err", e)
              .log("Sample replication failed; it will be retried");
        }
        pause(backoff);
      }
    }
  }

  /// Waits, or throws if replication is closed.
  void pause(Duration duration) throws InterruptedException {
    if (scheduler.await(closed, duration)) {
      throw new InterruptedException("sample replication is closed");
    }
  }

  /// Calls back when replication closes, before it waits for the tasks.
  void onClose(Runnable listener) {
    var _ = closed.thenRun(listener);
  }

  void checkRunning() throws InterruptedException {
    pause(Duration.ZERO);
  }

  @Override
  public void close() {
    closed.complete(true);
    scheduler.close();
  }
}
