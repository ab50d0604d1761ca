package tocsin.jepsen.oracle;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import tocsin.jepsen.check.Verdict;
import tocsin.jepsen.oracle.Evidence.Incident;
import tocsin.jepsen.oracle.Evidence.Notification;
import tocsin.jepsen.oracle.Evidence.Series;

/// Checks that the cluster notified the oracle's incidents, that no `for` timer was reset, and that
/// every member ended with the oracle's samples, recorded series and `ALERTS`.
final class OracleChecker {
  /// Fewer notified incidents prove nothing.
  static final int ENOUGH = 20;

  /// The programs may add up floats in different orders.
  private static final double ROUNDING = 1e-9;

  private OracleChecker() {}

  static Verdict check(Evidence evidence) {
    var tally = new IncidentChecker.Tally();
    Stream.concat(
            evidence.incidents().stream().map(Incident::alert),
            evidence.notifications().stream().map(Notification::alert))
        .distinct()
        .forEach(alert -> new IncidentChecker(evidence, alert, tally).check());
    var findings = new ArrayList<>(evidence.errors());
    findings.addAll(tally.findings);
    evidence
        .timers()
        .forEach((alert, starts) -> {
          if (Set.copyOf(starts).size() > 1) {
            findings.add("timer reset: " + alert + " " + starts);
          }
        });
    evidence.settle().values().stream()
        .max(Duration::compareTo)
        .filter(settle -> settle.compareTo(Timing.MAX_SETTLE) > 0)
        .ifPresent(settle -> findings.add("settle above its limit: " + settle));
    if (evidence.disturbances().isEmpty() && evidence.rewinds() > 0) {
      findings.add("rewinds without a fault: " + evidence.rewinds());
    }
    evidence
        .stored()
        .forEach((member, series) -> compare(evidence.expected(), member, series, findings));
    var measures = measures(evidence, tally);
    if (!evidence.errors().isEmpty()) {
      return new Verdict("oracle", Verdict.Result.UNKNOWN, findings, measures);
    }
    long seen =
        evidence.expected().values().isEmpty() || evidence.timers().isEmpty()
            ? 0
            : tally.calmDelays.size() + tally.disturbedDelays.size();
    return Verdict.of("oracle", seen, ENOUGH, findings, measures);
  }

  private static void compare(Series expected, String member, Series stored, List<String> into) {
    var names = new TreeSet<>(expected.values().keySet());
    names.addAll(stored.values().keySet());
    for (String name : names) {
      SortedMap<Instant, Double> want =
          expected.values().getOrDefault(name, Collections.emptySortedMap());
      SortedMap<Instant, Double> got =
          stored.values().getOrDefault(name, Collections.emptySortedMap());
      var times = new TreeSet<>(want.keySet());
      times.addAll(got.keySet());
      times.removeIf(time ->
          want.containsKey(time)
              && got.containsKey(time)
              && isClose(want.get(time), got.get(time)));
      if (!times.isEmpty()) {
        Instant first = times.first();
        into.add(
            "differs: %s on %s, %d times from %s (%s instead of %s) to %s"
                .formatted(
                    name,
                    member,
                    times.size(),
                    first,
                    got.containsKey(first) ? got.get(first) : "nothing",
                    want.containsKey(first) ? want.get(first) : "nothing",
                    times.last()));
      }
    }
  }

  private static boolean isClose(double want, double got) {
    return Double.compare(want, got) == 0 || Math.abs(want - got) <= ROUNDING * Math.abs(want);
  }

  private static SequencedMap<String, Long> measures(
      Evidence evidence, IncidentChecker.Tally tally) {
    var measures = new LinkedHashMap<String, Long>();
    measures.put("faults and lags", (long) evidence.disturbances().size());
    measures.put("incidents", (long) evidence.incidents().size());
    measures.put("notified", (long) tally.calmDelays.size() + tally.disturbedDelays.size());
    measures.put("continued an open incident", tally.merged);
    measures.put("overtaken by a later incident", tally.overtaken);
    measures.put("inhibited", tally.inhibited);
    measures.put("fired on missing samples", tally.withdrawn);
    measures.put("fired on an old value", tally.onOldValue);
    measures.put("repeated by a crash or partition", tally.repeated);
    measures.put(
        "values compared on each member",
        evidence.expected().values().values().stream().mapToLong(Map::size).sum());
    summarize(measures, "settle", evidence.settle().values());
    summarize(measures, "page delay", tally.calmDelays);
    summarize(measures, "page delay beyond settle", tally.delaysBeyondSettle);
    summarize(measures, "resolution delay", tally.calmResolutionDelays);
    summarize(measures, "page delay under faults", tally.disturbedDelays);
    return measures;
  }

  private static void summarize(Map<String, Long> into, String name, Collection<Duration> all) {
    List<Duration> sorted = all.stream().sorted().toList();
    if (!sorted.isEmpty()) {
      into.put("median " + name + " ms", sorted.get(sorted.size() / 2).toMillis());
      into.put("longest " + name + " ms", sorted.getLast().toMillis());
    }
  }
}
