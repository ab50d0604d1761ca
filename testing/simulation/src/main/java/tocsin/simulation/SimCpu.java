package tocsin.simulation;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import tocsin.loop.EventLoop;

/// The CPU of one process. Tasks normally take no time. While it is slowed down, each takes a fixed
/// time, and the threads that have work take turns, as they do under a fair scheduler.
final class SimCpu {
  private final EventLoop process;
  private final InstantSource clock;

  /// The queues that have a task, in the order of their turns.
  private final ArrayDeque<ArrayDeque<Runnable>> runnable = new ArrayDeque<>();

  private Duration taskTime = Duration.ZERO;
  private boolean busy;

  SimCpu(EventLoop process, InstantSource clock) {
    this.process = process;
    this.clock = clock;
  }

  void taskTime(Duration each) {
    taskTime = each;
  }

  /// Starts a loop with a thread of its own.
  EventLoop loop() {
    return new Loop();
  }

  private void run(ArrayDeque<Runnable> queue, Runnable task) {
    if (taskTime.isZero() && !busy) {
      task.run();
      return;
    }
    if (queue.isEmpty()) {
      runnable.add(queue);
    }
    queue.add(task);
    if (!busy) {
      busy = true;
      process.after(taskTime, this::runNext);
    }
  }

  private void runNext() {
    ArrayDeque<Runnable> queue = runnable.remove();
    Runnable task = queue.remove();
    if (!queue.isEmpty()) {
      runnable.add(queue);
    }
    task.run();
    busy = !runnable.isEmpty();
    if (busy) {
      process.after(taskTime, this::runNext);
    }
  }

  /// As in `LoopThread`, timers and tasks do not wait for each other's whole backlog.
  private final class Loop implements EventLoop {
    private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
    private final ArrayDeque<Runnable> dueTimers = new ArrayDeque<>();

    @Override
    public Instant now() {
      return clock.instant();
    }

    @Override
    public long monotonicNanos() {
      return process.monotonicNanos();
    }

    @Override
    public void execute(Runnable task) {
      process.execute(() -> run(tasks, task));
    }

    @Override
    public Timer after(Duration delay, Runnable task) {
      var timer = new Cancellable(task);
      timer.pending = process.after(delay, () -> run(dueTimers, timer));
      return timer;
    }
  }

  /// A timer that can still be cancelled while it waits for the CPU.
  private static final class Cancellable implements EventLoop.Timer, Runnable {
    private Runnable task;
    private EventLoop.Timer pending = () -> {};

    Cancellable(Runnable task) {
      this.task = task;
    }

    @Override
    public void run() {
      task.run();
    }

    @Override
    public void cancel() {
      pending.cancel();
      task = () -> {};
    }
  }
}
