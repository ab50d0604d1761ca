package tocsin.server.wiring;

import io.prometheus.metrics.model.registry.PrometheusRegistry;

import tocsin.loop.EventLoop;
import tocsin.loop.LoopThread;
import tocsin.memory.MemoryBudget;
import tocsin.rules.AlertSink;
import tocsin.server.lifecycle.Lifecycle;
import tocsin.storage.local.LocalStore;

import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

/// Watches the heap and the memory budget on a thread of its own.
final class MemoryPart {
    private static final Duration INTERVAL = Duration.ofMillis(500);
    private static final int LOOP_LIMIT = 16;

    private final MemoryBudget budget;
    private final OverloadMonitor monitor;
    private final EventLoop loop;
    private final BooleanSupplier heapIsFull = HeapPressure.ofThisProcess();
    private final Runnable collectGarbage = HeapTrimmer.ofThisProcess();

    MemoryPart(MemoryBudget budget, String member, AlertSink alerts, Lifecycle lifecycle) {
        this.budget = budget;
        monitor = new OverloadMonitor(budget, member, alerts);
        loop = lifecycle.opened("memory loop", new LoopThread("memory", LOOP_LIMIT));
    }

    void start(LocalStore store, PrometheusRegistry registry) {
        monitor.register(registry);
        if (store.unloadedBytes() > 0) {
            monitor.storeIsPartial(store.unloadedBytes());
        }
        loop.execute(this::tick);
    }

    private void tick() {
        loop.after(INTERVAL, this::tick);
        collectGarbage.run();
        budget.setHeapFull(heapIsFull.getAsBoolean());
        monitor.check(loop.now());
    }

    MemoryBudget budget() {
        return budget;
    }

    List<String> problems() {
        return monitor.problems();
    }
}
