package tocsin.testkit;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeoutException;

/// Waits for what another thread or process does. Code that runs on an event loop needs no waiting:
/// test it in virtual time, with [SimLoop].
///
/// A failed assertion or an [IOException] means "not yet". Any other exception ends the wait at
/// once, as when the awaited process has exited. At the deadline, the error has a
/// [TimeoutException] as its cause, which marks it as a missed deadline.
public final class Await {
  /// Long enough for a busy machine. It limits a test that fails, and asserts no speed.
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  /// The pause doubles up to this, so that a long wait leaves the CPU to what it waits for.
  private static final long MAX_PAUSE_MILLIS = 128;

  private Await() {}

  /// Assertions that may not hold yet.
  @FunctionalInterface
  public interface Assertions {
    /// Throws if they do not hold.
    void check() throws Exception;
  }

  /// Retries until the assertions pass, for a minute.
  public static void eventually(Assertions assertions) {
    eventually(TIMEOUT, assertions);
  }

  /// Retries until the assertions pass.
  public static void eventually(Duration timeout, Assertions assertions) {
    var _ =
        result(
            timeout,
            () -> {
              assertions.check();
              return true;
            });
  }

  /// Retries until the condition holds, for a minute.
  public static void until(String what, Callable<Boolean> condition) {
    until(what, TIMEOUT, condition);
  }

  /// Retries until the condition holds.
  public static void until(String what, Duration timeout, Callable<Boolean> condition) {
    eventually(
        timeout,
        () -> {
          if (!condition.call()) {
            throw new AssertionError("expected that " + what);
          }
        });
  }

  /// Returns the result of the first attempt whose assertions pass.
  public static <T> T result(Duration timeout, Callable<T> attempt) {
    long deadline = System.nanoTime() + timeout.toNanos();
    for (long pause = 2; ; pause = Math.min(2 * pause, MAX_PAUSE_MILLIS)) {
      try {
        return attempt.call();
      } catch (AssertionError | IOException e) {
        if (System.nanoTime() - deadline >= 0) {
          Throwable missed = new TimeoutException().initCause(e);
          throw new AssertionError("after " + timeout + ": " + e.getMessage(), missed);
        }
      } catch (InterruptedException e) {
        throw interrupted(e);
      } catch (Exception e) {
        throw new IllegalStateException("stopped waiting: " + e, e);
      }
      try {
        Thread.sleep(pause);
      } catch (InterruptedException e) {
        throw interrupted(e);
      }
    }
  }

  private static IllegalStateException interrupted(InterruptedException cause) {
    Thread.currentThread().interrupt();
    return new IllegalStateException("interrupted while waiting", cause);
  }
}
