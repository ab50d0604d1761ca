package tocsin.server.wiring;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/// Applies the changes of teams on one thread, and a burst of them together.
final class TeamUpdates implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(TeamUpdates.class);
    private static final Duration DELAY = Duration.ofMillis(250);

    /// Each update visits all rules. During a long sync, the thread therefore rests for a multiple
    /// of the time that the last one took, so that evaluations and the sync itself can proceed.
    private static final int REST_FACTOR = 4;

    private static final Duration MAX_REST = Duration.ofSeconds(2);

    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().daemon().name("teams").factory());
    private final AtomicBoolean scheduled = new AtomicBoolean();
    private final Runnable apply;

    TeamUpdates(Runnable apply) {
        this.apply = apply;
    }

    void schedule() {
        if (scheduled.compareAndSet(false, true)) {
            try {
                var _ = thread.schedule(this::run, DELAY.toMillis(), TimeUnit.MILLISECONDS);
            } catch (RejectedExecutionException _) {
                // The member is stopping, and reads its sources at the next start.
            }
        }
    }

    private void run() {
        scheduled.set(false);
        try {
            long started = System.nanoTime();
            apply.run();
            Thread.sleep(
                    Duration.ofNanos(
                            Math.min(
                                    REST_FACTOR * (System.nanoTime() - started),
                                    MAX_REST.toNanos())));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            LOG.atError().setCause(e).log("Applying the configuration of teams failed");
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
