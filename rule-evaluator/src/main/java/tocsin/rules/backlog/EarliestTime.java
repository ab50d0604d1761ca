package tocsin.rules.backlog;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/// The earliest of the times that have been added, in epoch milliseconds. Thread-safe.
final class EarliestTime {
  private static final long NONE = Long.MAX_VALUE;

  private final AtomicLong earliest = new AtomicLong(NONE);

  void add(long time) {
    earliest.accumulateAndGet(time, Math::min);
  }

  Optional<Long> get() {
    return present(earliest.get());
  }

  /// Returns the time, and starts over.
  Optional<Long> take() {
    return present(earliest.getAndSet(NONE));
  }

  private static Optional<Long> present(long time) {
    return time == NONE ? Optional.empty() : Optional.of(time);
  }
}
