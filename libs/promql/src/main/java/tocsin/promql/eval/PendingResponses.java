package tocsin.promql.eval;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/// The query results that are being sent to clients. Thread-safe.
final class PendingResponses {
  /// A client that takes longer loses its response when another query needs the memory.
  private static final Duration SLOW = Duration.ofSeconds(5);

  private final Map<Runnable, Long> startedNanos = new ConcurrentHashMap<>();
  private final LongSupplier nanos;

  PendingResponses(LongSupplier nanos) {
    this.nanos = nanos;
  }

  void add(Runnable abort) {
    startedNanos.put(abort, nanos.getAsLong());
  }

  void remove(Runnable abort) {
    startedNanos.remove(abort);
  }

  void abortSlow() {
    long now = nanos.getAsLong();
    startedNanos.forEach((abort, started) -> {
      if (now - started >= SLOW.toNanos() && startedNanos.remove(abort) != null) {
        abort.run();
      }
    });
  }
}
