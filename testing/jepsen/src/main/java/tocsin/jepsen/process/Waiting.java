package tocsin.jepsen.process;

import java.time.Duration;
import java.util.concurrent.Callable;

/// Waits for named conditions, with a deadline.
public final class Waiting {
    private static final Duration PAUSE = Duration.ofMillis(50);

    private Waiting() {}

    /// Retries until `condition` holds. Exceptions and failed assertions count as false, and the
    /// last one is reported at the deadline.
    public static void until(String what, Duration deadline, Callable<Boolean> condition) {
        long end = System.nanoTime() + deadline.toNanos();
        Throwable last = null;
        while (System.nanoTime() < end) {
            try {
                if (condition.call()) {
                    return;
                }
                last = null;
            } catch (Exception | AssertionError e) {
                last = e;
            }
            pause(PAUSE);
        }
        throw new AssertionError("after " + deadline + " still not: " + what, last);
    }

    /// Sleeps, for tests that expect nothing to happen.
    public static void pause(Duration span) {
        try {
            Thread.sleep(span);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted while waiting", e);
        }
    }
}
