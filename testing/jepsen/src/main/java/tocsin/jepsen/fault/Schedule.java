package tocsin.jepsen.fault;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/// The faults of a run and their times, generated from its seed.
public record Schedule(List<Step> steps) {
  /// Concurrent faults, and the pause after them.
  public record Step(List<Fault> faults, Duration lasts, Duration calm) {
    /// Copies the faults.
    public Step {
      faults = List.copyOf(faults);
    }
  }

  /// Copies the steps.
  public Schedule {
    steps = List.copyOf(steps);
  }

  /// Fills `length` with faults of four to nine seconds, and pauses of four to eight. If they may
  /// be combined, every second step has two.
  public static Schedule draw(
      RandomGenerator random, List<Fault> faults, Duration length, boolean combined) {
    var steps = new ArrayList<Step>();
    Duration filled = Duration.ZERO;
    while (!faults.isEmpty() && filled.compareTo(length) < 0) {
      var step =
          new Step(
              some(random, faults, combined),
              Duration.ofMillis(random.nextLong(4_000, 9_000)),
              Duration.ofMillis(random.nextLong(4_000, 8_000)));
      steps.add(step);
      filled = filled.plus(step.lasts()).plus(step.calm());
    }
    return new Schedule(steps);
  }

  private static List<Fault> some(RandomGenerator random, List<Fault> faults, boolean combined) {
    Fault first = faults.get(random.nextInt(faults.size()));
    if (!combined || !first.combines() || random.nextBoolean()) {
      return List.of(first);
    }
    Fault second = faults.get(random.nextInt(faults.size()));
    return second.combines() && second != first ? List.of(first, second) : List.of(first);
  }
}
