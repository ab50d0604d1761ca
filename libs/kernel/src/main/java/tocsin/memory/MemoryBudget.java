package tocsin.memory;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.ReentrantLock;

/// Divides a member's heap among the [MemoryUse]s. The rest of the heap is the reserve for
/// silences, delivery, membership and garbage collection. Thread-safe.
public final class MemoryBudget {
  private static final long FIXED_RESERVE = 40L << 20;
  private static final int PERCENT_OF_HEAP = 85;
  private static final long UNLIMITED = 1L << 50;

  /// A full heap counts as this percentage, which sheds everything except alerts.
  private static final int FULL_HEAP = 97;

  /// Guards all pools.
  final ReentrantLock lock = new ReentrantLock();

  private final long total;
  private final List<MemoryPool> pools;
  private final Map<MemoryUse, MemoryPool> byUse = new EnumMap<>(MemoryUse.class);
  private volatile long unaccounted;

  /// Creates a budget of `total` bytes.
  ///
  /// @param limits replace the default limits of these uses
  public MemoryBudget(long total, Map<MemoryUse, Long> limits) {
    this.total = total;
    pools =
        Arrays.stream(MemoryUse.values())
            .map(use ->
                new MemoryPool(
                    this, use, Math.min(total, limits.getOrDefault(use, share(use.limit)))))
            .toList();
    pools.forEach(pool -> byUse.put(pool.use(), pool));
  }

  /// Creates a budget that rejects nothing.
  public static MemoryBudget unlimited() {
    return new MemoryBudget(UNLIMITED, Map.of());
  }

  /// The default budget for a heap size.
  public static long defaultFor(long heapBytes) {
    return Math.max(heapBytes / 4, heapBytes / 100 * PERCENT_OF_HEAP - FIXED_RESERVE);
  }

  /// The heap size whose default limits let a single owner hold this many bytes.
  public static long heapFor(MemoryUse use, long bytes) {
    long limit = bytes + bytes / Admission.NEW.ownerRatio;
    return (limit * 100 / use.limit + FIXED_RESERVE) * 100 / PERCENT_OF_HEAP;
  }

  /// The size of the budget in bytes.
  public long total() {
    return total;
  }

  /// The pool of one use.
  public MemoryPool pool(MemoryUse use) {
    return Objects.requireNonNull(byUse.get(use));
  }

  /// All pools, in shedding order.
  public List<MemoryPool> pools() {
    return pools;
  }

  /// Reports whether the heap is full after a collection, which means that the estimates were too
  /// low. One thread at a time.
  public void setHeapFull(boolean full) {
    if (!full) {
      unaccounted = 0;
    } else if (unaccounted == 0) {
      unaccounted =
          Math.max(1, share(FULL_HEAP) - committed(false) + pool(MemoryUse.CACHES).used());
    }
  }

  long share(int percent) {
    return total / 100 * percent;
  }

  /// The bytes that are used or guaranteed.
  long committed(boolean withTemporary) {
    long bytes = unaccounted;
    for (MemoryPool pool : pools) {
      bytes +=
          Math.max(
              share(pool.use().guaranteed),
              withTemporary || !pool.use().temporary ? pool.used() : 0);
    }
    return bytes;
  }
}
