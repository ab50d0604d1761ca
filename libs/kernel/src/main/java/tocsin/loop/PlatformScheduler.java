package tocsin.loop;

import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// A [BlockingScheduler] on daemon threads and the system's clock.
final class PlatformScheduler implements BlockingScheduler {
    private final ExecutorService threads;

    PlatformScheduler(String threadNamePrefix) {
        threads =
                Executors.newCachedThreadPool(
                        Thread.ofPlatform().daemon().name(threadNamePrefix, 0).factory());
    }

    @Override
    public void execute(Runnable task) {
        threads.execute(task);
    }

    @Override
    public long monotonicNanos() {
        return System.nanoTime();
    }

    @Override
    public boolean await(CompletableFuture<?> event, Duration timeout) throws InterruptedException {
        if (!timeout.isPositive()) {
            return event.isDone();
        }
        try {
            event.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
            return true;
        } catch (ExecutionException | CancellationException | TimeoutException e) {
            return event.isDone();
        }
    }

    @Override
    public void close() {
        threads.close();
    }
}
