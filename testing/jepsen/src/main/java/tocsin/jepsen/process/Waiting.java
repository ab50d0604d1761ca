package tocsin.jepsen.process;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeoutException;

/// Waits for named conditions, with a deadline.
public final class Waiting {
  private static final Duration PAUSE = Duration.ofMillis(50);

  private Waiting() {}

  /// Retries until `condition` holds. Exceptions and failed assertions count as false, and the last
  /// one is reported at the deadline, behind a [TimeoutException] that marks the error as a missed
  /// deadline.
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
    Throwable missed = new TimeoutException().initCause(last);
    throw new AssertionError("after " + deadline + " still not: " + what, missed);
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
