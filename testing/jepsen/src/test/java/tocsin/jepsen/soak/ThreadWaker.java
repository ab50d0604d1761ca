package tocsin.jepsen.soak;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Selector;
import java.util.concurrent.locks.LockSupport;

/// A Java agent that keeps waking parked threads, which Java allows at any time. Under libfaketime,
/// a timed wait can outlast its deadline by far: a step of the clock does not end it.
public final class ThreadWaker {
  private static final long PERIOD_MILLIS = 50;
  private static final int MAX_THREADS = 1_000;

  private ThreadWaker() {}

  /// Starts the waking thread.
  public static void premain(String arguments) {
    Thread.ofPlatform().daemon().start(ThreadWaker::run);
  }

  private static void run() {
    ThreadGroup all = Thread.currentThread().getThreadGroup().getParent();
    var threads = new Thread[MAX_THREADS];
    // A selector's timeout is relative, so it does not depend on the clock.
    try (var sleeper = Selector.open()) {
      while (true) {
        sleeper.select(PERIOD_MILLIS);
        for (int i = all.enumerate(threads) - 1; i >= 0; i--) {
          if (threads[i].getState() == Thread.State.TIMED_WAITING) {
            LockSupport.unpark(threads[i]);
          }
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
