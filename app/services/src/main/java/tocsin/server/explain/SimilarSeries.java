package tocsin.server.explain;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import tocsin.labels.Labels;
import tocsin.promql.ast.Expr;
import tocsin.reason.Reason;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.group.SourceGroups;
import tocsin.server.explain.RuleSource.Value;
import tocsin.server.explain.path.ShortForms;
import tocsin.server.explain.path.SimilarNames;

/// Finds the series that a selector nearly matches: those of another source, or with a similar
/// name.
record SimilarSeries(RuleSource source, RuleGroupSpec group, Instant at) {
  /// A shorter part of a name would select too many series.
  private static final int MIN_PART = 3;

  /// Adds them to what the group's own queries have shown.
  Cause explain(Expr.VectorSelector selector, Cause seen) {
    if (seen.reason() != Reason.SERIES_MISSING && seen.reason() != Reason.LABEL_MISMATCH) {
      return seen;
    }
    Labels own = SourceGroups.sourceOf(group);
    Cause cause =
        own.isEmpty()
            ? seen
            : new Cause(seen.reason(), "in the source " + own + ", " + seen.text());
    return beyondSource(selector, own, seen)
        .or(() ->
            seen.reason() == Reason.SERIES_MISSING
                ? Expressions.metric(selector).flatMap(this::similarNames).map(cause::and)
                : Optional.empty())
        .orElse(cause);
  }

  private Optional<Cause> beyondSource(Expr.VectorSelector selector, Labels own, Cause seen) {
    String plain = LiveData.plain(selector.name(), selector.matchers());
    if (own.isEmpty() || !ofGroup().probe(plain).orElse(List.of()).isEmpty()) {
      return Optional.empty();
    }
    Set<String> names = new TreeSet<>(own.toMap().keySet());
    return new LiveData(text -> source.queryBeyondScope(group, text, at), List.of())
        .probe(plain).orElse(List.of()).stream()
            .map(Value::labels)
            .min(
                Comparator.comparing((Labels each) -> !SourceGroups.mayHold(own, each))
                    .thenComparing(Comparator.naturalOrder()))
            .map(series -> {
              String start = "the series " + ShortForms.cut(series.toString()) + " is live, but ";
              if (series.retain(names).size() < names.size()) {
                return new Cause(
                    Reason.OUTSIDE_SCOPE,
                    start
                        + "belongs to no source, because it lacks a label"
                        + " of evaluation.per_source ("
                        + String.join(", ", names)
                        + ")");
              }
              return selector.matchers().stream()
                  .filter(each -> names.contains(each.name()) && !each.matches(""))
                  .findFirst()
                  .map(hidden ->
                      new Cause(
                          Reason.LABEL_MISMATCH,
                          start
                              + "evaluation.per_source hides the"
                              + " label "
                              + hidden.name()
                              + " from rules, as Prometheus does its"
                              + " external_labels, so "
                              + hidden
                              + " matches nothing"))
                  .orElseGet(() ->
                      new Cause(
                          seen.reason(),
                          start
                              + "evaluation.per_source runs the rule"
                              + " for each source by itself, and the"
                              + " source "
                              + own
                              + " has no "
                              + plain));
            });
  }

  private LiveData ofGroup() {
    return new LiveData(text -> source.query(group, text, at), List.of());
  }

  /// One mistake leaves half of a name intact.
  private Optional<String> similarNames(String metric) {
    int half = metric.length() / 2;
    if (half < MIN_PART || !metric.matches("[\\w:]+")) {
      return Optional.empty();
    }
    Set<String> known =
        ofGroup()
            .probe(
                "group by (__name__) ({__name__=~\"%s.*|.*%s\"})"
                    .formatted(metric.substring(0, half), metric.substring(half)))
            .orElse(List.of())
            .stream()
            .map(each -> each.labels().get(Labels.METRIC_NAME))
            .collect(Collectors.toSet());
    return SimilarNames.find(metric, known).stream()
        .findFirst()
        .map(name -> "the metric " + name + " has a similar name");
  }
}
