package tocsin.rules.evaluation;

import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tocsin.loop.EventLoop;

/// Runs the blocking steps of rules off the loop, and what follows each on it.
///
/// The copies of a group are due together, and each has little to do, so a thread for each step
/// would cost more than the step. They share a task instead. If that takes longer than [#MAX_WAIT],
/// its results so far are used and more threads join it, so a slow source hardly delays another.
/// Confined to the rules loop.
public final class RuleTasks {
  /// Raising it lets a slow step delay others for longer; lowering it starts more threads.
  private static final Duration MAX_WAIT = Duration.ofMillis(50);

  private final EventLoop loop;
  private final Executor io;
  private @Nullable Batch collecting;

  RuleTasks(EventLoop loop, Executor io) {
    this.loop = loop;
    this.io = io;
  }

  /// @param isOfCopy whether the rule runs for one source
  /// @param step returns what is to run on the loop afterwards
  void run(boolean isOfCopy, Supplier<Runnable> step) {
    if (!isOfCopy) {
      io.execute(() -> loop.executeUnbounded(step.get()));
      return;
    }
    Batch batch = collecting;
    if (batch == null) {
      batch = new Batch();
      collecting = batch;
      loop.executeUnbounded(batch::start);
    }
    batch.waiting.add(step);
  }

  private final class Batch {
    private final Queue<Supplier<Runnable>> waiting = new ConcurrentLinkedQueue<>();
    private final Queue<Runnable> results = new ConcurrentLinkedQueue<>();
    private EventLoop.@Nullable Timer timer;
    private int workers;

    void start() {
      collecting = null;
      check();
    }

    /// Doubles the workers while steps are waiting.
    private void check() {
      timer = loop.after(MAX_WAIT, this::check);
      for (int more = Math.min(Math.max(1, workers), waiting.size()); more > 0; more--) {
        workers++;
        io.execute(this::work);
      }
      deliver();
    }

    private void work() {
      try {
        for (var step = waiting.poll(); step != null; step = waiting.poll()) {
          results.add(step.get());
        }
      } finally {
        loop.executeUnbounded(this::workerEnded);
      }
    }

    private void workerEnded() {
      workers--;
      if (workers == 0 && waiting.isEmpty() && timer != null) {
        timer.cancel();
      }
      deliver();
    }

    /// Each is a task of its own, so that one that fails takes no other with it.
    private void deliver() {
      for (var result = results.poll(); result != null; result = results.poll()) {
        loop.executeUnbounded(result);
      }
    }
  }
}
