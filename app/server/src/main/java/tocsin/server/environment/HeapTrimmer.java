package tocsin.server.environment;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.memory.MemoryPool;

/// Keeps resident memory close to the live data under the serial collector, which would otherwise
/// let garbage grow to the maximum heap size. One thread at a time.
final class HeapTrimmer implements Runnable {
  private static final Logger LOG = LoggerFactory.getLogger(HeapTrimmer.class);

  /// Peers suspect a member that pauses for about twice as long.
  private static final Duration LONG_PAUSE = Duration.ofSeconds(1);

  private static final long MIN_GROWTH = 16L << 20;

  /// Forced collections take at most one part in this many of a core.
  private static final int DUTY_DIVISOR = 200;

  /// Above this much live data, pauses are long, so the heap may double between them.
  private static final long LARGE = 128L << 20;

  private final HeapPressure.Heap heap;
  private final LongSupplier nanos;
  private final LongSupplier cpuNanos;
  private final long atStart;
  private long notBefore;

  /// @param cpuNanos the CPU time of the process, all of which a serial collection has to itself
  HeapTrimmer(HeapPressure.Heap heap, LongSupplier nanos, LongSupplier cpuNanos) {
    this.cpuNanos = cpuNanos;
    this.heap = heap;
    this.nanos = nanos;
    atStart = heap.used();
    notBefore = nanos.getAsLong();
  }

  /// Does nothing under other collectors, which clean the old generation concurrently.
  static Runnable ofThisProcess() {
    return ManagementFactory.getMemoryPoolMXBeans().stream()
        .filter(pool -> pool.getName().equals("Tenured Gen"))
        .findFirst()
        .<Runnable>map(pool ->
            new HeapTrimmer(
                HeapPressure.heap(pool),
                System::nanoTime,
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class)
                    ::getProcessCpuTime))
        .orElse(() -> {});
  }

  /// Collects garbage if enough may have accumulated.
  @Override
  public void run() {
    long start = nanos.getAsLong();
    long live = heap.live() > 0 ? heap.live() : atStart;
    long growth = live > LARGE ? live : Math.max(MIN_GROWTH, live / 4);
    if (start - notBefore >= 0 && heap.used() >= live + growth) {
      long cpuBefore = cpuNanos.getAsLong();
      live = heap.collected();
      Duration pause = Duration.ofNanos(nanos.getAsLong() - start);
      // A collection that had to wait for the CPU must not postpone the next for minutes.
      notBefore =
          start + DUTY_DIVISOR * Math.min(pause.toNanos(), cpuNanos.getAsLong() - cpuBefore);
      if (live > LARGE && pause.compareTo(LONG_PAUSE) > 0) {
        LOG.atWarn()
            .addKeyValue("pause_ms", pause.toMillis())
            .addKeyValue("live", MemoryPool.size(live))
            .log(
                "A full garbage collection paused the member. With a heap of 2 GiB"
                    + " or more, its next start will use G1, which pauses less;"
                    + " otherwise add -XX:+UseG1GC to TOCSIN_JAVA_OPTS");
      }
    }
  }
}
