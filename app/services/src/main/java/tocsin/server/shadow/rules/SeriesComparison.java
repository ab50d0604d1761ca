package tocsin.server.shadow.rules;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.promql.ast.Printer;
import tocsin.server.shadow.rules.Cause.Reason;
import tocsin.server.shadow.rules.ComparisonResult.Result;
import tocsin.server.shadow.rules.ComparisonResult.Subject;

/// Compares what a server has recorded with Tocsin's result for the same time.
///
/// Tocsin's stored series cannot be used: they have other timestamps, may include the copies that
/// the server sends, and do not exist for a shared storage. So the rule is evaluated at the time of
/// the server's newest settled sample. Before a difference is reported, the server evaluates its
/// rule again for that time, because it may have run during a scrape, and other rules may record
/// the same metric.
final class SeriesComparison {
  private static final Logger LOG = LoggerFactory.getLogger(SeriesComparison.class);

  /// Sums depend on the order of their terms, and VictoriaMetrics rounds what it stores.
  private static final double PRECISION = 1e-9;

  private static final Duration SLACK = Duration.ofMinutes(1);

  /// The differing series of a rule that are diagnosed. They mostly have one cause.
  private static final int MAX_DIAGNOSED = 3;

  private final RulePair rule;
  private final RulePair.Ours ours;
  private final Round round;
  private final LabelComparison labels;
  private final List<ComparisonResult> differences = new ArrayList<>();
  private final Set<Labels> matching = new HashSet<>();

  private SeriesComparison(RulePair rule, Round round) {
    this.rule = rule;
    this.ours = rule.ours().orElseThrow();
    this.round = round;
    this.labels = round.labels(rule);
  }

  /// @param matching the number of series that are equal
  record Outcome(int matching, List<ComparisonResult> differences) {}

  private record Difference(Labels labels, Result result, String observed, Optional<Cause> cause) {}

  static Outcome of(RulePair rule, Round round) throws IOException {
    var comparison = new SeriesComparison(rule, round);
    for (RulePair.Theirs theirs : rule.theirs()) {
      comparison.compare(theirs);
    }
    return new Outcome(comparison.matching.size(), comparison.differences);
  }

  static boolean isClose(double one, double other) {
    return Double.compare(one, other) == 0
        || (Double.isFinite(one - other)
            && Math.abs(one - other) <= PRECISION * Math.max(Math.abs(one), Math.abs(other)));
  }

  private void compare(RulePair.Theirs theirs) throws IOException {
    Server server = theirs.server();
    round.requireSamples(ours, server);
    List<Series> stored = server.storage().query(recent(theirs.rule()), round.settled());
    long newest =
        stored.stream()
            .mapToLong(series -> series.points().lastKey())
            .max()
            .orElse(round.settled().toEpochMilli());
    Instant at = Instant.ofEpochMilli(newest);
    List<Series> result =
        round.local().storageOf(ours.group().spec()).query(ours.expression(), at).stream()
            .filter(series -> isFor(server, series.labels()))
            .toList();
    Map<Labels, Double> own =
        recorded(result, ours.labels(), round.labelling(ours, server), server);
    Map<Labels, Double> other =
        recorded(
            stored.stream().filter(series -> series.points().lastKey() == newest).toList(),
            Labels.EMPTY,
            server.labelling(),
            server);
    if (other.isEmpty() || !differences(own, other).isEmpty()) {
      other = evaluateAgain(theirs, own, at);
    }
    List<Difference> found = differences(own, other);
    var equal = new HashSet<>(other.keySet());
    found.forEach(difference -> equal.remove(difference.labels()));
    matching.addAll(equal);
    explain(found, theirs, at);
  }

  /// Tocsin keeps the samples of one replica of an HA pair, which need not be the first.
  private Map<Labels, Double> evaluateAgain(
      RulePair.Theirs theirs, Map<Labels, Double> own, Instant at) throws IOException {
    Map<Labels, Double> first = evaluate(theirs.server().storage(), theirs, at);
    if (differences(own, first).isEmpty()) {
      return first;
    }
    for (Series.Source replica : theirs.server().otherReplicas()) {
      try {
        Map<Labels, Double> other = evaluate(replica, theirs, at);
        if (differences(own, other).isEmpty()) {
          return other;
        }
      } catch (IOException e) {
        LOG.atDebug().addKeyValue("err", e.getMessage()).log("Querying a replica failed");
      }
    }
    return first;
  }

  private Map<Labels, Double> evaluate(Series.Source storage, RulePair.Theirs theirs, Instant at)
      throws IOException {
    Server server = theirs.server();
    return recorded(
        storage.query(theirs.rule().expression(), at),
        theirs.rule().labels(),
        server.labelling(),
        server);
  }

  private String recent(Server.Rule theirs) {
    var matchers = new StringJoiner(",", "{", "}");
    theirs
        .labels()
        .with(Labels.METRIC_NAME, theirs.name().rule())
        .forEachLabel((name, value) -> matchers.add(Matcher.equal(name, value).toString()));
    return matchers + "[" + Cause.text(rule.interval().multipliedBy(2).plus(SLACK)) + "]";
  }

  /// Results from the samples of another followed server are compared with that one.
  private boolean isFor(Server server, Labels result) {
    return Round.mayComeFrom(server, result)
        || rule.theirs().stream().noneMatch(theirs -> Round.mayComeFrom(theirs.server(), result));
  }

  /// The values by the labels with which the series leave their engine.
  private Map<Labels, Double> recorded(
      List<Series> result, Labels ofRule, Labelling engine, Server server) {
    var ignored = new HashSet<>(round.config().ignoredLabels());
    ignored.addAll(server.labelling().replicaLabels());
    var values = new TreeMap<Labels, Double>();
    for (Series series : result) {
      var all = series.labels().toBuilder();
      ofRule.forEachLabel(all::set);
      all.set(Labels.METRIC_NAME, rule.name().rule());
      values.put(engine.withExternal(all.build()).without(ignored), series.last());
    }
    return values;
  }

  private List<Difference> differences(Map<Labels, Double> own, Map<Labels, Double> other) {
    var surplus = new LinkedHashMap<Labels, List<Labels>>();
    for (Labels series : own.keySet()) {
      if (!other.containsKey(series)) {
        surplus.computeIfAbsent(labels.core(series), _ -> new ArrayList<>()).add(series);
      }
    }
    var found = new ArrayList<Difference>();
    other.forEach((series, value) -> {
      Double same = own.get(series);
      List<Labels> similar = surplus.getOrDefault(labels.core(series), List.of());
      if (same != null) {
        if (!isClose(same, value)) {
          String observed =
              "Its value is %s in Tocsin, and %s in the server."
                  .formatted(Printer.number(same), Printer.number(value));
          found.add(new Difference(series, Result.DIFFERENT, observed, Optional.empty()));
        }
      } else if (similar.isEmpty()) {
        found.add(
            new Difference(
                series, Result.MISSING, "Only the server records it.", Optional.empty()));
      } else {
        found.add(
            new Difference(
                series,
                Result.DIFFERENT,
                "",
                Optional.of(labels.explain(similar.removeFirst(), series))));
      }
    });
    surplus
        .values()
        .forEach(rest ->
            rest.forEach(series ->
                found.add(
                    new Difference(
                        series, Result.EXTRA, "Only Tocsin records it.", Optional.empty()))));
    return found;
  }

  private void explain(List<Difference> found, RulePair.Theirs theirs, Instant at) {
    Optional<Cause> ofRule = Definitions.expression(ours, theirs);
    var causes = new ArrayList<Cause>();
    for (Difference difference : found) {
      Cause cause =
          difference
              .cause()
              .or(() -> ofRule)
              .orElseGet(() -> diagnose(difference, theirs, at, causes));
      // Recorded input is written at other times here. Its own rule is compared exactly.
      if (cause.reason() == Reason.TIMING) {
        matching.add(difference.labels());
      } else {
        differences.add(
            ComparisonResult.open(
                Subject.SERIES,
                difference.labels(),
                difference.result(),
                cause.after(difference.observed()),
                round.now()));
      }
    }
  }

  private Cause diagnose(
      Difference difference, RulePair.Theirs theirs, Instant at, List<Cause> earlier) {
    if (earlier.size() >= MAX_DIAGNOSED) {
      Cause first = earlier.getFirst();
      return earlier.stream().allMatch(cause -> cause.reason() == first.reason())
          ? first.after("It was not examined, but for other series of this rule:")
          : Round.NOT_EXAMINED;
    }
    Cause cause = round.diagnose(ours, theirs, labels.core(difference.labels()), at);
    earlier.add(cause);
    return cause;
  }
}
