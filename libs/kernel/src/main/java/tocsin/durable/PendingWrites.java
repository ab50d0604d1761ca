package tocsin.durable;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/// Tracks the writes that a disk has not completed. A network volume whose server is gone blocks
/// and reports no error, so a write that has hung for a minute counts as failed. Thread-safe.
public class PendingWrites {
  /// Higher keeps clients waiting for a dead disk; lower refuses writes to one that is only slow.
  public static final Duration HUNG_AFTER = Duration.ofMinutes(1);

  private final LongSupplier monotonicNanos;
  private final Set<Write> pending = ConcurrentHashMap.newKeySet();

  /// One write, which is pending until it is closed.
  public final class Write implements AutoCloseable {
    private final long begunNanos = monotonicNanos.getAsLong();

    private Write() {}

    @Override
    public void close() {
      pending.remove(this);
    }
  }

  /// Measures time with this clock.
  public PendingWrites(LongSupplier monotonicNanos) {
    this.monotonicNanos = monotonicNanos;
  }

  /// Begins a write.
  ///
  /// @throws IOException while an earlier one is hung, so that no more callers wait behind it
  public Write begin() throws IOException {
    Optional<String> hung = error();
    if (hung.isPresent()) {
      throw new IOException(hung.get());
    }
    return track();
  }

  /// Begins a write that has been accepted already.
  public final Write track() {
    var write = new Write();
    pending.add(write);
    return write;
  }

  /// An error message while a write is hung. Does not block.
  public final Optional<String> error() {
    for (Write write : pending) {
      if (monotonicNanos.getAsLong() - write.begunNanos >= HUNG_AFTER.toNanos()) {
        return Optional.of("a write to the disk has hung for over a minute");
      }
    }
    return Optional.empty();
  }
}
