package tocsin.metering;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/// Keeps one computation, such as a template, from delaying others. It reports its steps to
/// [#spend].
///
/// Virtual threads are not preempted. So a computation that outlasts its first slice waits for one
/// of its owner's few turns, and then yields after every slice, which counts towards the owner's
/// [CpuShares]. An event loop cannot wait, so work on it gets a fixed number of steps instead.
/// Confined to one thread.
public final class Pacing {
  /// About two milliseconds.
  private static final long SLICE_STEPS = 20_000;

  private static final int TURNS = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
  private static final ScopedValue<Pacing> CURRENT = ScopedValue.newInstance();
  private static final Map<String, Turns> OWNERS = new ConcurrentHashMap<>();

  private final @Nullable String owner;
  private long stepsLeft;
  private long sliceStart;
  private @Nullable Semaphore turn;

  /// @param users the computations that have a turn or wait for one
  private record Turns(Semaphore free, int users) {
    Turns plus(int more) {
      return new Turns(free, users + more);
    }
  }

  private Pacing(@Nullable String owner, long steps) {
    this.owner = owner;
    this.stepsLeft = steps;
  }

  /// Runs work that may wait for other long work of the same owner.
  public static <T, X extends Throwable> T inTurns(String owner, ScopedValue.CallableOp<T, X> work)
      throws X {
    if (CURRENT.isBound() || !Thread.currentThread().isVirtual()) {
      return work.call();
    }
    var pacing = new Pacing(owner, SLICE_STEPS);
    try {
      return ScopedValue.where(CURRENT, pacing).call(work);
    } finally {
      if (pacing.turn != null) {
        pacing.turn.release();
        OWNERS.computeIfPresent(owner, (_, turns) -> turns.users() == 1 ? null : turns.plus(-1));
      }
    }
  }

  /// Runs work that never waits, and may take this many steps in all.
  public static <T, X extends Throwable> T within(long steps, ScopedValue.CallableOp<T, X> work)
      throws X {
    return ScopedValue.where(CURRENT, new Pacing(null, steps)).call(work);
  }

  /// Counts steps of the current thread's work, and returns whether it may go on.
  public static boolean spend(long steps) {
    return !CURRENT.isBound() || CURRENT.get().take(steps);
  }

  @SuppressWarnings("ThreadPriorityCheck") // Yielding a virtual thread has a defined effect.
  private boolean take(long steps) {
    stepsLeft -= steps;
    if (stepsLeft < 0 && owner != null) {
      if (turn == null) {
        turn =
            OWNERS
                .merge(owner, new Turns(new Semaphore(TURNS, true), 1), (turns, _) -> turns.plus(1))
                .free();
        turn.acquireUninterruptibly();
      } else {
        CpuShares.PROCESS.charge(owner, System.nanoTime() - sliceStart);
      }
      Thread.yield();
      sliceStart = System.nanoTime();
      stepsLeft = SLICE_STEPS;
    }
    return stepsLeft >= 0;
  }
}
