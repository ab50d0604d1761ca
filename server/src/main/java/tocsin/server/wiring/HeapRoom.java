package tocsin.server.wiring;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/// Whether the heap is too full for new alerts. They share most of what they say, so that their
/// texts do not add up to what they take; only the collector of garbage knows that, and the old
/// generation is collected for it when so much is in use that it may be alerts.
///
/// Used by one thread at a time.
final class HeapRoom implements BooleanSupplier {
    /// The rest is for pages, queries, and what is being received.
    private static final double MOST = 0.85;

    /// A look takes more than half a microsecond, and new alerts come by the hundred thousand.
    private static final Duration LOOK = Duration.ofMillis(10);

    /// When it is looked again whether a full heap has room: soon, for it may have been a query
    /// that is over; then twice as late each time, for each look collects garbage, which stops
    /// everything for up to some seconds.
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(5);

    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(1);

    private final Heap heap;
    private final LongSupplier nanos;
    private final long most;
    private long mark;
    private boolean full;
    private Duration pause = FIRST_PAUSE;
    private long nextLook;

    /// The part of the heap where what lasts ends up.
    interface Heap {
        long size();

        /// Garbage included.
        long used();

        /// What is in use once garbage is collected.
        long collected();
    }

    HeapRoom(Heap heap, LongSupplier nanos) {
        this.heap = heap;
        this.nanos = nanos;
        most = (long) (MOST * heap.size());
        mark = most;
        nextLook = nanos.getAsLong();
    }

    /// Of the heap that this runs in; never full when its collector has no old generation.
    static BooleanSupplier ofThisProcess() {
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP)
                .filter(MemoryPoolMXBean::isCollectionUsageThresholdSupported)
                .filter(MemoryPoolMXBean::isUsageThresholdSupported)
                .filter(pool -> pool.getUsage().getMax() > 0)
                .findFirst()
                .<BooleanSupplier>map(pool -> new HeapRoom(heap(pool), System::nanoTime))
                .orElse(() -> false);
    }

    private static Heap heap(MemoryPoolMXBean pool) {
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
                return pool.getCollectionUsage().getUsed();
            }
        };
    }

    @Override
    public boolean getAsBoolean() {
        long now = nanos.getAsLong();
        if (now - nextLook >= 0) {
            look();
            nextLook = now + (full ? pause : LOOK).toNanos();
            pause = full ? longer(pause) : FIRST_PAUSE;
        }
        return full;
    }

    private static Duration longer(Duration pause) {
        Duration twice = pause.multipliedBy(2);
        return twice.compareTo(LONGEST_PAUSE) < 0 ? twice : LONGEST_PAUSE;
    }

    /// With some garbage there always is, collections would follow each other where there is just
    /// room: the next comes when half of what was left is taken.
    private void look() {
        if (heap.used() < mark) {
            full = false;
            return;
        }
        long left = heap.collected();
        full = left >= most;
        mark = full ? most : Math.max(most, (left + heap.size()) / 2);
    }
}
