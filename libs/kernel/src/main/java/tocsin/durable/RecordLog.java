package tocsin.durable;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// An ordered log of durable records. [DurableLog] implements it on disk, and the simulation with
/// injected faults.
public interface RecordLog {
  /// Receives the result of a write.
  @FunctionalInterface
  interface Completion {
    /// Called once, on any thread. The failure is null if the record is durable.
    void done(@Nullable Exception failure);
  }

  /// Replays the stored records, oldest first. Call it once, before appending.
  void recover(Consumer<byte[]> each);

  /// Appends a record. On success, it and all earlier records are durable.
  void append(byte[] record, Completion completion);

  /// Appends any number of records with one completion, which fails if any of them does.
  default void append(List<byte[]> records, Completion completion) {
    var refused = new AtomicReference<@Nullable Exception>();
    for (byte[] record : records) {
      append(record, failure -> refused.compareAndSet(null, failure));
    }
    barrier(failure -> completion.done(failure == null ? refused.get() : failure));
  }

  /// Completes once all earlier records are durable.
  void barrier(Completion completion);

  /// Whether the log has grown enough since the last compaction to justify another.
  boolean isWorthCompacting();

  /// Whether a compaction can start now, even though the log is not worth it by its size.
  default boolean canCompact() {
    return isWorthCompacting();
  }

  /// Replaces all records so far with a snapshot. It is iterated later on another thread, so it
  /// must be immutable.
  void compact(Iterable<byte[]> snapshot);

  /// The current disk error, if any. Thread-safe.
  Optional<String> trouble();
}
