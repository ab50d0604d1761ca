package tocsin.simulation;

import java.lang.reflect.Constructor;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletableFuture.AsynchronousCompletionTask;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import tocsin.loop.BlockingScheduler;
import tocsin.loop.EventLoop;

/// Runs the blocking code of one process in virtual time.
///
/// Each task gets a virtual thread whose scheduler is the process's loop. So a thread runs only as
/// a task of that loop, until it blocks, and threads take turns in an order that the seed decides.
/// Futures and locks work as they are; a wait for a length of time must use [#await]. A crash drops
/// the loop's tasks, which ends every thread where it waits.
///
/// The JDK does not offer other schedulers publicly, so this needs the JVM options in this module's
/// POM. A lock that is shared with a thread outside the simulation would end a wait at a real time,
/// and fails the run. So only one simulation may run at a time in a JVM.
final class SimThreads implements BlockingScheduler {
  private static final Constructor<?> BUILDER;

  static {
    try {
      BUILDER =
          Class.forName("java.lang.ThreadBuilders$VirtualThreadBuilder")
              .getDeclaredConstructor(Executor.class);
      BUILDER.setAccessible(true);

    } catch (ReflectiveOperationException e) {
      throw new LinkageError("this JDK's virtual threads cannot be given a scheduler", e);
    }
  }

  /// The threads of all processes in a simulation take turns on one carrier.
  private static final ThreadLocal<Boolean> SIMULATED = ThreadLocal.withInitial(() -> false);

  private final EventLoop loop;
  private final Thread carrier = Thread.currentThread();
  private volatile @Nullable Throwable failure;

  /// Call this on the thread that runs the loop.
  SimThreads(EventLoop loop) {
    this.loop = loop;
  }

  @Override
  public void execute(Runnable work) {
    new Task(work).thread.start();
  }

  /// One thread, and its scheduler.
  private final class Task implements Executor {
    private final Thread thread;
    private volatile boolean running;
    private volatile boolean resumed;

    Task(Runnable work) {
      try {
        thread =
            ((Thread.Builder) BUILDER.newInstance(this))
                .uncaughtExceptionHandler((_, e) -> failure = e)
                .unstarted(() -> {
                  SIMULATED.set(true);
                  work.run();
                });
      } catch (ReflectiveOperationException e) {
        throw new LinkageError("creating a virtual thread failed", e);
      }
    }

    @Override
    public void execute(Runnable continuation) {
      if (running) {
        resumed = true;
      } else if (carrier.equals(Thread.currentThread()) || SIMULATED.get()) {
        loop.execute(() -> run(continuation));
      } else {
        failure = new IllegalStateException("woken from outside by " + Thread.currentThread());
      }
    }

    /// A yield, a contended monitor and a parallel computation depend on real time, so they must
    /// not end the turn.
    @SuppressWarnings("ThreadPriorityCheck") // Yielding only leaves the core to that work.
    private void run(Runnable continuation) {
      running = true;
      do {
        resumed = false;
        continuation.run();
        while (!resumed && waitsForTheRealWorld()) {
          Thread.yield();
        }
      } while (resumed);
      running = false;
      checkFailure();
    }

    private boolean waitsForTheRealWorld() {
      Thread.State state = thread.getState();
      // A wait for a CompletableFuture is a ForkJoinTask too.
      Object blocker = LockSupport.getBlocker(thread);
      return state == Thread.State.BLOCKED
          || state == Thread.State.RUNNABLE
          || (blocker instanceof ForkJoinTask<?>
              && !(blocker instanceof AsynchronousCompletionTask));
    }
  }

  /// Throws if a thread has failed.
  void checkFailure() {
    if (failure != null) {
      throw new IllegalStateException("a simulated thread failed", failure);
    }
  }

  @Override
  public long monotonicNanos() {
    return loop.monotonicNanos();
  }

  @Override
  public boolean await(CompletableFuture<?> event, Duration timeout) {
    if (!event.isDone() && timeout.isPositive()) {
      var woken = new CompletableFuture<Boolean>();
      EventLoop.Timer timer = loop.after(timeout, () -> woken.complete(false));
      var _ = event.whenComplete((_, _) -> woken.complete(true));
      woken.join();
      timer.cancel();
    }
    return event.isDone();
  }

  /// Does nothing, because the threads of a simulated process die with it.
  @Override
  public void close() {}
}
