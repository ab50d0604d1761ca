package tocsin.promql.eval;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/// Cancels a query from another thread, within milliseconds.
public final class Cancellation {
  private final Set<Runnable> listeners = ConcurrentHashMap.newKeySet();
  private final BooleanSupplier over;
  private volatile boolean cancelled;

  /// Creates one that only [#cancel] triggers.
  public Cancellation() {
    this(() -> false);
  }

  /// Creates one that a condition also triggers. It is polled every few milliseconds of evaluation,
  /// but not in the queue.
  public Cancellation(BooleanSupplier over) {
    this.over = over;
  }

  /// Cancels the query if it is running or queued.
  public void cancel() {
    cancelled = true;
    listeners.forEach(Runnable::run);
  }

  /// Whether the query was cancelled.
  public boolean isCancelled() {
    return cancelled || over.getAsBoolean();
  }

  /// Registers a listener until the result is closed. It runs at once if the query is already
  /// cancelled, and may run more than once.
  Registration onCancel(Runnable action) {
    listeners.add(action);
    if (cancelled) {
      action.run();
    }
    return () -> listeners.remove(action);
  }

  interface Registration extends AutoCloseable {
    @Override
    void close();
  }
}
