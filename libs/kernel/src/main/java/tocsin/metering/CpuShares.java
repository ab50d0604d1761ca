package tocsin.metering;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// Limits the long computations of each owner to a number of cores, on average. A computation
/// reports each time slice, and is paused while its owner is over that share. Work that ends within
/// its first slice never waits, and no computation waits for another to end. Thread-safe.
public final class CpuShares {
  /// Each owner's templates and queries together get half of the cores.
  static final CpuShares PROCESS =
      new CpuShares(
          Runtime.getRuntime().availableProcessors() / 2.0,
          System::nanoTime,
          LockSupport::parkNanos);

  /// Unused time counts for this long, so that computations which merely coincide do not wait.
  private static final long CREDIT_NANOS = Duration.ofMillis(100).toNanos();

  /// A longer slice was interrupted, as by a garbage collection.
  private static final long MAX_SLICE_NANOS = Duration.ofMillis(50).toNanos();

  private static final ScopedValue<Optional<String>> OWNER = ScopedValue.newInstance();

  private final double cores;
  private final LongSupplier nanos;
  private final LongConsumer pause;

  /// When each recently busy owner's share will have paid for its slices so far.
  private final Map<String, Long> paidAt = new ConcurrentHashMap<>();

  CpuShares(double cores, LongSupplier nanos, LongConsumer pause) {
    this.cores = cores;
    this.nanos = nanos;
    this.pause = pause;
  }

  /// Runs work on the current thread, within an owner's share. Without one it is never paused, as
  /// while it holds a lock that others need.
  public static <T> T run(Optional<String> owner, Supplier<T> work) {
    return ScopedValue.where(OWNER, owner).call(work::get);
  }

  /// Counts a slice of the current thread's work, if that has an owner. May block.
  public static void charge(long sliceNanos) {
    OWNER.orElse(Optional.empty()).ifPresent(owner -> PROCESS.charge(owner, sliceNanos));
  }

  void charge(String owner, long sliceNanos) {
    long now = nanos.getAsLong();
    long cost = (long) (Math.min(sliceNanos, MAX_SLICE_NANOS) / cores);
    paidAt.values().removeIf(at -> now - at > CREDIT_NANOS);
    long debt = paidAt.merge(owner, now - CREDIT_NANOS + cost, (at, _) -> at + cost) - now;
    if (debt > 0) {
      pause.accept(debt);
    }
  }
}
