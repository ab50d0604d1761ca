package tocsin.server.shadow.rules;

import static tocsin.server.explain.LiveData.print;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tocsin.labels.Labels;
import tocsin.promql.ast.Expr;
import tocsin.promql.ast.Printer;
import tocsin.server.rulecheck.Unfiltered;
import tocsin.server.shadow.rules.Cause.Reason;
import tocsin.server.shadow.rules.ComparisonResult.Result;

/// Finds an alerting rule that could fire only in the server, by evaluating it on both sides
/// without its thresholds. Series that only Tocsin has lose no alert, so they count only where they
/// change a value.
record QuietComparison(Round round, RulePair pair, RulePair.Theirs theirs) {
  private static final int MAX_PROBES = 8;

  /// Of a larger result, it is only compared whether there is one.
  private static final int MAX_SERIES = 2_000;

  private static final int MAX_SHOWN = 200;

  /// These change values a little or for a moment, and keep no rule from firing.
  private static final Set<Reason> IMPRECISE =
      Set.of(Reason.TIMING, Reason.OTHER_REPLICA, Reason.QUERY_ENGINE, Reason.LAG);

  /// A series of the server's result.
  ///
  /// @param ours empty if Tocsin's result lacks it
  private record Difference(Series theirs, Optional<Series> ours) {}

  Optional<ComparisonResult> find() throws IOException {
    RulePair.Ours ours = pair.ours().orElseThrow();
    if (Definitions.expression(ours, theirs).isPresent()) {
      return Optional.empty();
    }
    Optional<Cause> join = new BrokenJoins(round, ours, theirs.server(), round.settled()).find();
    if (join.isPresent()) {
      return finding(Result.DIFFERENT, join.get());
    }
    List<Expr> probes = Unfiltered.measurements(round.local().parse(ours.expression()));
    for (Expr probe : probes.stream().limit(MAX_PROBES).toList()) {
      Optional<ComparisonResult> found =
          compare(new RulePair.Ours(ours.group(), ours.rule(), print(probe)));
      if (found.isPresent()) {
        return found;
      }
    }
    return Optional.empty();
  }

  private Optional<ComparisonResult> compare(RulePair.Ours probe) throws IOException {
    String query = "topk(%d, %s)".formatted(MAX_SERIES + 1, probe.expression());
    Server server = theirs.server();
    List<Series> own;
    try {
      own = round.local().storageOf(probe.group().spec()).query(query, round.settled());
    } catch (IOException e) {
      // Without a condition that picks one series, a join may fail on both sides.
      if (evaluate(server.storage(), query).isEmpty()) {
        return Optional.empty();
      }
      throw e;
    }
    List<Difference> found = differences(own, server.storage().query(query, round.settled()));
    if (found.isEmpty()) {
      return Optional.empty();
    }
    // Tocsin keeps the samples of one replica of an HA pair, which need not be the first.
    for (Series.Source replica : server.otherReplicas()) {
      if (evaluate(replica, query)
          .filter(other -> !other.isEmpty() && differences(own, other).isEmpty())
          .isPresent()) {
        return Optional.empty();
      }
    }
    return explain(probe, found.getFirst(), own.isEmpty());
  }

  /// Empty if the query fails.
  private Optional<List<Series>> evaluate(Series.Source storage, String query) {
    try {
      return Optional.of(storage.query(query, round.settled()));
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  /// The series that Tocsin lacks come first.
  private List<Difference> differences(List<Series> own, List<Series> other) {
    if (!own.isEmpty() && Math.max(own.size(), other.size()) > MAX_SERIES) {
      return List.of();
    }
    Map<Labels, List<Series>> known = own.stream().collect(Collectors.groupingBy(this::key));
    var found = new ArrayList<Difference>();
    for (Series series : other) {
      List<Series> same = known.get(key(series));
      if (same == null) {
        found.addFirst(new Difference(series, Optional.empty()));
      } else if (same.stream()
          .noneMatch(each -> SeriesComparison.isClose(each.last(), series.last()))) {
        found.add(new Difference(series, Optional.of(same.getFirst())));
      }
    }
    return List.copyOf(found);
  }

  /// MetricsQL keeps the metric name in places where PromQL drops it.
  private Labels key(Series series) {
    return round.asInServer(theirs.server(), series.labels()).without(Set.of(Labels.METRIC_NAME));
  }

  private Optional<ComparisonResult> explain(
      RulePair.Ours probe, Difference difference, boolean hasNothing) {
    Labels labels = key(difference.theirs());
    Cause cause = round.diagnose(probe, theirs, round.labels(pair).core(labels), round.settled());
    Reason reason = cause.reason();
    boolean isVague = reason == Reason.TIMING || reason == Reason.OTHER_REPLICA;
    if (difference.ours().isPresent() ? IMPRECISE.contains(reason) : isVague && !hasNothing) {
      return Optional.empty();
    }
    // Recorded input is written at other times here. Its own rule is compared exactly.
    if (reason == Reason.UNKNOWN && difference.ours().isPresent() && round.readsRecorded(probe)) {
      return Optional.empty();
    }
    String text = probe.expression();
    String observed =
        "%s gives %s%s in the server, and %s in Tocsin."
            .formatted(
                text.length() > MAX_SHOWN ? "The expression" : text,
                Printer.number(difference.theirs().last()),
                labels.isEmpty() ? "" : " for " + labels,
                difference.ours().map(own -> Printer.number(own.last())).orElse("nothing"));
    return finding(
        isVague || reason == Reason.UNKNOWN ? Result.UNDECIDED : Result.DIFFERENT,
        cause.after("Without its thresholds, the rule differs: " + observed));
  }

  private Optional<ComparisonResult> finding(Result result, Cause cause) {
    return Optional.of(
        ComparisonResult.open(
            ComparisonResult.Subject.RULE, Labels.EMPTY, result, cause, round.now()));
  }
}
