package tocsin.server.environment;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/// Measures whether the heap is full, in case the memory budget's estimates are too low. Only a
/// collection can show that, so it forces one near the threshold. One thread at a time.
final class HeapPressure implements BooleanSupplier {

  private static final double FULL_SHARE = 0.85;

  private static final Duration INTERVAL = Duration.ofMillis(10);

  /// A full heap is rechecked with exponential backoff, because each check pauses the process.
  private static final Duration FIRST_PAUSE = Duration.ofSeconds(5);

  private static final Duration LONGEST_PAUSE = Duration.ofMinutes(1);

  private final Heap heap;
  private final LongSupplier nanos;
  private final long threshold;
  private long mark;
  private boolean full;
  private Duration pause = FIRST_PAUSE;
  private long nextCheck;

  /// The old generation.
  interface Heap {
    long size();

    /// Garbage included.
    long used();

    /// Collects garbage, and returns the bytes still in use.
    long collected();

    /// The bytes in use after the last collection, whatever caused it.
    long live();
  }

  HeapPressure(Heap heap, LongSupplier nanos) {
    this.heap = heap;
    this.nanos = nanos;
    threshold = (long) (FULL_SHARE * heap.size());
    mark = threshold;
    nextCheck = nanos.getAsLong();
  }

  /// Never reports a full heap if the collector has no old generation.
  static BooleanSupplier ofThisProcess() {
    return ManagementFactory.getMemoryPoolMXBeans().stream()
        .filter(pool -> pool.getType() == MemoryType.HEAP)
        .filter(MemoryPoolMXBean::isCollectionUsageThresholdSupported)
        .filter(MemoryPoolMXBean::isUsageThresholdSupported)
        .filter(pool -> pool.getUsage().getMax() > 0)
        .findFirst()
        .<BooleanSupplier>map(pool -> new HeapPressure(heap(pool), System::nanoTime))
        .orElse(() -> false);
  }

  static Heap heap(MemoryPoolMXBean pool) {
    return new Heap() {
      @Override
      public long size() {
        return pool.getUsage().getMax();
      }

      @Override
      public long used() {
        return pool.getUsage().getUsed();
      }

      @Override
      public long collected() {
        System.gc();
        return live();
      }

      @Override
      public long live() {
        return pool.getCollectionUsage().getUsed();
      }
    };
  }

  @Override
  public boolean getAsBoolean() {
    long now = nanos.getAsLong();
    if (now - nextCheck >= 0) {
      check();
      nextCheck = now + (full ? pause : INTERVAL).toNanos();
      pause = full ? longer(pause) : FIRST_PAUSE;
    }
    return full;
  }

  private static Duration longer(Duration pause) {
    Duration twice = pause.multipliedBy(2);
    return twice.compareTo(LONGEST_PAUSE) < 0 ? twice : LONGEST_PAUSE;
  }

  /// The next collection waits until half of the free space is used, or they would run back to
  /// back.
  private void check() {
    if (heap.used() < mark) {
      full = false;
      return;
    }
    long left = heap.collected();
    full = left >= threshold;
    mark = full ? threshold : Math.max(threshold, (left + heap.size()) / 2);
  }
}
