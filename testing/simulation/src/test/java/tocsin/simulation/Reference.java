package tocsin.simulation;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import tocsin.labels.Labels;
import tocsin.rules.Oracle;
import tocsin.rules.SampleSink.Sample;

/// The plain fold that a run is compared with.
///
/// A stall of at most two intervals is jitter, and the evaluations that it affects stand. Whether
/// one has missed a sample depends on its member's settle time and clock. So where a fault causes
/// jitter, this looks for a start of the evaluation at which the fold gives what the members have.
final class Reference {
  /// Two intervals, and the time for which a sender holds a batch.
  private static final Duration LONGEST_JITTER = Duration.ofSeconds(35);

  private final Function<NavigableMap<Instant, List<Sample>>, Oracle> fold;
  private final NavigableMap<Instant, List<Sample>> visible;
  private final Oracle oracle;

  /// A period in which evaluations can start before a whole scrape has arrived.
  ///
  /// @param leastSettle how long after its time an evaluation starts at the earliest
  record Jitter(Instant from, Instant to, Duration leastSettle) {}

  /// @param visible the samples by the earliest evaluation time that sees them
  Reference(
      Function<NavigableMap<Instant, List<Sample>>, Oracle> fold,
      NavigableMap<Instant, List<Sample>> visible) {
    this.fold = fold;
    this.visible = visible;
    this.oracle = fold.apply(visible);
  }

  Oracle oracle() {
    return oracle;
  }

  /// Returns this reference with the evaluations that jitter explains.
  ///
  /// @param accepted the senders' requests, oldest first
  /// @param records what the rules of each member have written
  Reference allowing(
      List<Jitter> periods,
      List<SimSender.Accepted> accepted,
      Collection<Map<Labels, NavigableMap<Long, Double>>> records,
      Instant end) {
    Instant at = firstDifference(records, end);
    Optional<Instant> earliestStart =
        periods.stream()
            .filter(period -> period.from().isBefore(at) && period.to().isAfter(at))
            .map(period -> at.plus(period.leastSettle()))
            .min(Comparator.naturalOrder());
    if (earliestStart.isEmpty()) {
      return this;
    }
    var missed = new HashSet<Sample>();
    for (SimSender.Accepted request : accepted.reversed()) {
      if (request.at().isBefore(earliestStart.get())) {
        break;
      }
      long oldest = request.at().minus(LONGEST_JITTER).toEpochMilli();
      List<Sample> late =
          request.samples().stream()
              .filter(sample -> sample.timestampMillis() <= at.toEpochMilli())
              .toList();
      if (late.stream().anyMatch(sample -> sample.timestampMillis() < oldest)) {
        break;
      }
      if (missed.addAll(late)) {
        Reference other = without(missed, at);
        if (other.firstDifference(records, end).isAfter(at)) {
          return other.allowing(periods, accepted, records, end);
        }
      }
    }
    return this;
  }

  private Instant firstDifference(
      Collection<Map<Labels, NavigableMap<Long, Double>>> records, Instant end) {
    return records.stream()
        .flatMap(stored -> oracle.differences(stored, end).stream())
        .map(Oracle.Difference::at)
        .min(Comparator.naturalOrder())
        .orElse(end);
  }

  /// The fold if no evaluation up to `at` sees these samples.
  private Reference without(Set<Sample> missed, Instant at) {
    var later = new TreeMap<Instant, List<Sample>>();
    visible.forEach((from, samples) ->
        samples.forEach(sample ->
            later
                .computeIfAbsent(
                    missed.contains(sample) ? at.plusMillis(1) : from, _ -> new ArrayList<>())
                .add(sample)));
    return new Reference(fold, later);
  }
}
