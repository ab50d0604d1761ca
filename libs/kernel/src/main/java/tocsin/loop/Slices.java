package tocsin.loop;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// Divides work on a loop by the time that it takes, so that other tasks run in between.
public final class Slices {
  /// Longer delays every other task of the loop; shorter divides more ordinary work.
  public static final long NANOS = Duration.ofMillis(10).toNanos();

  /// Items between two readings of the clock.
  private static final int STEP = 16;

  private Slices() {}

  /// Passes consecutive parts of a list to an action, beginning in the current task of the loop.
  /// Cancelling the result ends the work.
  public static <T> CompletableFuture<Void> inParts(
      EventLoop loop, List<T> items, Consumer<List<T>> action) {
    var done = new CompletableFuture<Void>();
    run(loop, items, 0, action, done);
    return done;
  }

  private static <T> void run(
      EventLoop loop,
      List<T> items,
      int from,
      Consumer<List<T>> action,
      CompletableFuture<Void> done) {
    long began = loop.monotonicNanos();
    for (int i = from; i < items.size() && !done.isDone(); i += STEP) {
      if (i > from && loop.monotonicNanos() - began >= NANOS) {
        int next = i;
        loop.executeUnbounded(() -> run(loop, items, next, action, done));
        return;
      }
      try {
        action.accept(items.subList(i, Math.min(items.size(), i + STEP)));
      } catch (RuntimeException e) {
        done.completeExceptionally(e);
        throw e;
      }
    }
    done.complete(null);
  }
}
