package tocsin.storage.replication;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/// Runs the background tasks of replication, and retries them after a failure.
///
/// They use platform threads, because a long copy on a virtual thread would occupy a carrier that
/// notifications need. They are never interrupted, because that would close the store's files.
final class Workers implements Executor, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Workers.class);
    private static final Duration WARNING_INTERVAL = Duration.ofMinutes(1);
    private final ExecutorService threads =
            Executors.newCachedThreadPool(
                    Thread.ofPlatform().daemon().name("sample-replication-", 0).factory());
    private final CountDownLatch closed = new CountDownLatch(1);
    private final ReplicationSettings settings;
    private final ReplicationMetrics metrics;

    /// One iteration of a task.
    interface Step {
        void run() throws IOException, InterruptedException;
    }

    Workers(ReplicationSettings settings, ReplicationMetrics metrics) {
        this.settings = settings;
        this.metrics = metrics;
    }

    @Override
    public void execute(Runnable task) {
        threads.execute(task);
    }

    /// Repeats a step, with a pause before each iteration, while `condition` holds.
    void repeat(String operation, Duration pause, BooleanSupplier condition, Step step) {
        execute(() -> {
            try {
                while (condition.getAsBoolean()) {
                    pause(pause);
                    retry(operation, condition, step);
                }
            } catch (InterruptedException e) {
                LOG.atDebug().addKeyValue("operation", operation).log("Replication task stopped");
            }
        });
    }

    /// Failures are normal until a dead peer is detected, so only lasting ones are logged and
    /// backed off.
    private void retry(String operation, BooleanSupplier condition, Step step)
            throws InterruptedException {
        long warnAt = System.nanoTime() + settings.copyOverlap().toNanos();
        Duration backoff = settings.retryInterval();
        while (condition.getAsBoolean()) {
            try {
                step.run();
                return;
            } catch (IOException | RuntimeException e) {
                metrics.failures.inc();
                if (System.nanoTime() - warnAt > 0) {
                    warnAt = System.nanoTime() + WARNING_INTERVAL.toNanos();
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
        if (closed.await(duration.toNanos(), TimeUnit.NANOSECONDS)) {
            throw new InterruptedException("sample replication is closed");
        }
    }

    void checkRunning() throws InterruptedException {
        pause(Duration.ZERO);
    }

    @Override
    public void close() {
        closed.countDown();
        threads.close();
    }
}
