package tocsin.server.wiring;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.lang.management.MemoryNotificationInfo;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.util.Optional;
import java.util.function.LongSupplier;

import javax.management.Notification;
import javax.management.NotificationEmitter;
import javax.management.NotificationListener;

/// Has the old generation of the heap collected once large answers have left as much in it as is in
/// use. The serial collector itself would rather take all that `-Xmx` allows, a quarter of the
/// machine. What grows for other reasons, as the index of samples does, stays, and is not worth the
/// pause.
final class OldGeneration implements NotificationListener {
    /// Below this it is not worth a pause either.
    private static final long LEAST_BYTES = 96L << 20;

    private static final int BYTES_PER_SAMPLE = 16;

    private final MemoryPoolMXBean pool;
    private final LongSupplier samplesHeld;
    private long heldBefore;
    private long wanted = LEAST_BYTES;

    private OldGeneration(MemoryPoolMXBean pool, LongSupplier samplesHeld) {
        this.pool = pool;
        this.samplesHeld = samplesHeld;
    }

    /// Watches it for as long as the program runs, if the collector has one.
    ///
    /// @param samplesHeld by all queries so far
    static void watch(LongSupplier samplesHeld) {
        Optional<MemoryPoolMXBean> tenured =
                ManagementFactory.getMemoryPoolMXBeans().stream()
                        .filter(pool -> pool.getType() == MemoryType.HEAP)
                        .filter(MemoryPoolMXBean::isUsageThresholdSupported)
                        .findFirst();
        MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
        if (tenured.isPresent() && memory instanceof NotificationEmitter emitter) {
            var watch = new OldGeneration(tenured.get(), samplesHeld);
            watch.await(watch.used() + LEAST_BYTES);
            emitter.addNotificationListener(watch, null, null);
        }
    }

    private long used() {
        return pool.getUsage().getUsed();
    }

    private void await(long use) {
        long most = pool.getUsage().getMax();
        pool.setUsageThreshold(most < 0 ? use : Math.min(use, most / 10 * 9));
    }

    @Override
    public void handleNotification(Notification notification, Object handback) {
        if (!notification.getType().equals(MemoryNotificationInfo.MEMORY_THRESHOLD_EXCEEDED)) {
            return;
        }
        long held = samplesHeld.getAsLong();
        if ((held - heldBefore) * BYTES_PER_SAMPLE >= wanted) {
            System.gc();
            wanted = Math.max(used(), LEAST_BYTES);
        }
        heldBefore = held;
        await(used() + wanted);
    }
}
