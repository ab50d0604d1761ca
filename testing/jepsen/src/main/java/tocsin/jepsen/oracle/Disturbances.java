package tocsin.jepsen.oracle;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import tocsin.jepsen.oracle.Evidence.Disturbance;

/// Says what the faults of a run excuse, and until when.
final class Disturbances {
  /// A crash can repeat a notification that was sent this shortly before or after it.
  private static final Duration UNLOGGED = Duration.ofSeconds(2);

  /// Members drop a silent one after 15 s at most, and then wait up to 3 s for its state.
  private static final Duration FAILOVER = Duration.ofSeconds(18);

  private final List<Disturbance> all;
  private final Duration recovery;

  Disturbances(List<Disturbance> all, Timing timing) {
    this.all = all.stream().sorted(Comparator.comparing(Disturbance::from)).toList();
    this.recovery = timing.recovery();
  }

  /// When something must have happened that is due between `from` and `deadline` without faults.
  Instant extend(Instant from, Instant deadline) {
    Instant extended = deadline;
    for (Disturbance each : all) {
      Instant recovered = each.to().plus(recovery);
      if (each.fault().delays() && each.from().isBefore(extended)) {
        if (recovered.isAfter(from) && recovered.isAfter(extended)) {
          extended = recovered;
        }
      }
    }
    return extended;
  }

  /// When the hold of an alert that left the result at `since` ends. If members were down or cut
  /// off meanwhile, their senders get the whole tolerance from the end of that fault.
  Instant holdEnd(Instant since, Duration tolerance) {
    Instant end = since.plus(tolerance);
    for (Disturbance each : all) {
      boolean blind = each.fault() == SampleFault.DOWNTIME || each.fault() == SampleFault.CUT_OFF;
      if (blind && each.from().isBefore(end) && each.to().isAfter(since)) {
        end = each.to().plus(tolerance);
      }
    }
    return end;
  }

  /// Until when the next incident may continue a held one. If the hold runs out while its group has
  /// no owner, it ends only after that failover.
  Instant joinsUntil(Instant since, Duration tolerance) {
    Instant end = holdEnd(since, tolerance);
    boolean failsOver =
        all.stream()
            .filter(each -> each.fault().crashes() || each.fault().partitions())
            .anyMatch(each -> each.from().isBefore(end) && each.from().plus(FAILOVER).isAfter(end));
    return failsOver ? end.plus(FAILOVER) : end;
  }

  /// Whether nothing can have delayed what was due between two times.
  boolean isCalm(Instant from, Instant to) {
    return !overlaps(SampleFault::delays, from, to);
  }

  /// Whether the evaluation for a time may have lacked samples. It can start `settle` later.
  boolean lackedSamples(Instant time) {
    return overlaps(SampleFault::withholdsSamples, time, time.plus(Timing.MAX_SETTLE));
  }

  /// Whether no sender had reached any member for a minute.
  boolean hadNoSender(Instant time) {
    return overlaps(SampleFault.SENDER_LAG::equals, time, time.minusSeconds(60));
  }

  boolean wasPartitioned(Instant time) {
    return overlaps(SampleFault::partitions, time, time.plus(Timing.MAX_SETTLE));
  }

  /// Whether a notification may have been repeated, because its sender's peers never heard of it.
  boolean allowsRepeat(Instant first) {
    return overlaps(SampleFault::partitions, first, first.plus(UNLOGGED))
        || all.stream()
            .filter(each -> each.fault().crashes())
            .anyMatch(each -> Duration.between(first, each.from()).abs().compareTo(UNLOGGED) < 0);
  }

  private boolean overlaps(Predicate<SampleFault> kind, Instant from, Instant to) {
    return all.stream()
        .anyMatch(each ->
            kind.test(each.fault())
                && !each.from().isAfter(to)
                && each.to().plus(recovery).isAfter(from));
  }
}
