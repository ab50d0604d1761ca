package tocsin.server.wiring;

import java.lang.management.ManagementFactory;
import java.util.function.LongSupplier;

/// Keeps resident memory close to the live data under the serial collector, which would otherwise
/// let garbage grow to the maximum heap size. One thread at a time.
final class HeapTrimmer implements Runnable {
    private static final long MIN_GROWTH = 16L << 20;

    /// Forced collections take at most one part in this many of the time.
    private static final int DUTY_DIVISOR = 200;

    /// Above this much live data, pauses are long, so the heap may double between them.
    private static final long LARGE = 128L << 20;

    private final HeapPressure.Heap heap;
    private final LongSupplier nanos;
    private long live;
    private long notBefore;

    HeapTrimmer(HeapPressure.Heap heap, LongSupplier nanos) {
        this.heap = heap;
        this.nanos = nanos;
        live = heap.used();
        notBefore = nanos.getAsLong();
    }

    /// Does nothing under other collectors, which clean the old generation concurrently.
    static Runnable ofThisProcess() {
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getName().equals("Tenured Gen"))
                .findFirst()
                .<Runnable>map(pool -> new HeapTrimmer(HeapPressure.heap(pool), System::nanoTime))
                .orElse(() -> {});
    }

    /// Collects garbage if enough may have accumulated.
    @Override
    public void run() {
        long start = nanos.getAsLong();
        long growth = live > LARGE ? live : Math.max(MIN_GROWTH, live / 4);
        if (start - notBefore >= 0 && heap.used() >= live + growth) {
            live = heap.collected();
            notBefore = start + DUTY_DIVISOR * (nanos.getAsLong() - start);
        }
    }
}
