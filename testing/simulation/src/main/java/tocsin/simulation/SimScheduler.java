package tocsin.simulation;

import tocsin.loop.BlockingScheduler;
import tocsin.loop.EventLoop;
import tocsin.testkit.SimLoop;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;

/// Runs blocking code in virtual time. Each task has a thread, but runs only while the loop waits
/// for it, so tasks take turns in an order that the seed decides.
final class SimScheduler implements BlockingScheduler {
    private final SimLoop loop;
    private final Semaphore loopsTurn = new Semaphore(0);
    private final Set<Task> tasks = new LinkedHashSet<>();
    private final Set<RuntimeException> failures = new LinkedHashSet<>();
    private Task running = new Task();
    private boolean closed;

    private static final class Task {
        final Semaphore turn = new Semaphore(0);

        /// Counts the task's turns, so that a wake-up for an earlier wait does nothing.
        long turns;
    }

    SimScheduler(SimLoop loop) {
        this.loop = loop;
    }

    @Override
    public long monotonicNanos() {
        return loop.monotonicNanos();
    }

    @Override
    public void execute(Runnable work) {
        loop.execute(() -> {
            if (!closed) {
                var task = new Task();
                tasks.add(task);
                Thread.startVirtualThread(() -> run(task, work));
                resume(task, 0);
            }
        });
    }

    private void run(Task task, Runnable work) {
        task.turn.acquireUninterruptibly();
        try {
            work.run();
        } catch (RuntimeException | Error e) {
            failures.add(new IllegalStateException("a simulated task failed", e));
        } finally {
            tasks.remove(task);
            loopsTurn.release();
        }
    }

    private void resume(Task task, long turn) {
        if (task.turns != turn) {
            return;
        }
        task.turns++;
        running = task;
        task.turn.release();
        loopsTurn.acquireUninterruptibly();
        if (!failures.isEmpty()) {
            throw failures.iterator().next();
        }
    }

    @Override
    public boolean await(CompletableFuture<?> event, Duration timeout) throws InterruptedException {
        if (!closed && !event.isDone() && timeout.isPositive()) {
            Task task = running;
            long turn = task.turns;
            EventLoop.Timer timer = loop.after(timeout, () -> resume(task, turn));
            var _ = event.whenComplete((_, _) -> loop.execute(() -> resume(task, turn)));
            loopsTurn.release();
            task.turn.acquireUninterruptibly();
            timer.cancel();
        }
        if (closed) {
            throw new InterruptedException("the member has crashed");
        }
        return event.isDone();
    }

    /// Ends every task where it waits, as a crash does. Call it on the loop.
    @Override
    public void close() {
        closed = true;
        List.copyOf(tasks).forEach(task -> resume(task, task.turns));
    }
}
