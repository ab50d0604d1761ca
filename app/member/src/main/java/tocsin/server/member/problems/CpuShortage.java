package tocsin.server.member.problems;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Supplier;
import tocsin.loop.EventLoop;
import tocsin.problem.Detector;
import tocsin.problem.Problem;
import tocsin.problem.ProblemKind;

/// Finds that this member is short of CPU, because a timer keeps running late. That shows a
/// container's limit and a busy machine alike. A single pause is not enough. It runs on the
/// pipeline's loop, because the other detectors wait for loops that may be far behind.
final class CpuShortage implements Detector {
  /// Linux enforces a limit by stopping the process for the rest of each 100 ms. A late timer runs
  /// as such a period begins, so after a whole second the next one would be punctual.
  private static final Duration INTERVAL = Duration.ofMillis(1_050);

  private static final Duration LATE = Duration.ofMillis(30);

  /// How many of the last 32 timers must be late.
  private static final int LATE_TIMERS = 12;

  /// A timer that is seconds late also counts for those that it kept from running, up to this.
  private static final int MAX_WEIGHT = 4;

  private static final Duration LISTED_FOR = Duration.ofMinutes(5);

  private final EventLoop loop;
  private final Supplier<OptionalInt> limit;

  /// One bit for each recent timer, set if it was late.
  private int history;

  private OptionalLong lastSeenNanos = OptionalLong.empty();

  /// @param limit the CPU limit in millicores, if there is one
  CpuShortage(EventLoop loop, Supplier<OptionalInt> limit) {
    this.loop = loop;
    this.limit = limit;
    loop.executeUnbounded(this::measure);
  }

  private void measure() {
    long dueNanos = loop.monotonicNanos() + INTERVAL.toNanos();
    loop.after(
        INTERVAL,
        () -> {
          long now = loop.monotonicNanos();
          Duration late = Duration.ofNanos(now - dueNanos);
          for (long i = Math.min(1 + late.dividedBy(INTERVAL), MAX_WEIGHT); i > 0; i--) {
            history = history << 1 | (late.compareTo(LATE) > 0 ? 1 : 0);
          }
          if (Integer.bitCount(history) >= LATE_TIMERS) {
            lastSeenNanos = OptionalLong.of(now);
          }
          measure();
        });
  }

  @Override
  public List<Problem> find(Instant now) {
    if (lastSeenNanos.isEmpty()
        || loop.monotonicNanos() - lastSeenNanos.getAsLong() > LISTED_FOR.toNanos()) {
      return List.of();
    }
    String summary = "This member has recently been short of CPU, which delays pages";
    OptionalInt millicores = limit.get();
    if (millicores.isEmpty()) {
      return List.of(
          Problem.quiet(
              ProblemKind.CPU_SHORTAGE,
              summary,
              "Give it a higher CPU request, or move it to a less busy machine."));
    }
    return List.of(
        Problem.quiet(
            ProblemKind.CPU_SHORTAGE,
            summary + ". Its limit is " + millicores.getAsInt() + " millicores",
            "Raise or remove the CPU limit, and check the CPU request."));
  }
}
