package tocsin.server.wiring;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;

/// Applies the changes of teams on one thread, and a burst of them together.
final class TeamUpdates implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(TeamUpdates.class);

    /// Each update visits all rules on all members, so it waits for a pause of this length.
    private static final Duration QUIET = Duration.ofMillis(250);

    /// A change waits for at most this many such periods while others keep arriving.
    private static final int MAX_PERIODS = 12;

    private final ExecutorService thread =
            Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().name("teams").factory());

    /// The changes since the last update began.
    private final AtomicLong changes = new AtomicLong();

    private final Runnable apply;

    TeamUpdates(Runnable apply) {
        this.apply = apply;
    }

    void schedule() {
        if (changes.getAndIncrement() == 0) {
            try {
                thread.execute(this::run);
            } catch (RejectedExecutionException _) {
                // The member is stopping, and reads its sources at the next start.
            }
        }
    }

    private void run() {
        try {
            long seen = 0;
            for (int period = 0; period < MAX_PERIODS && seen != changes.get(); period++) {
                seen = changes.get();
                Thread.sleep(QUIET);
            }
            changes.set(0);
            apply.run();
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
