package tocsin.server.explain;

import static tocsin.server.explain.LiveData.print;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tocsin.labels.Labels;
import tocsin.promql.ast.Aggregator;
import tocsin.promql.ast.Expr;
import tocsin.server.explain.RuleSource.Value;
import tocsin.server.explain.path.PathLine;
import tocsin.server.explain.path.ShortForms;
import tocsin.server.explain.path.Stage;

/// Finds the one part of an expression that keeps it from having a result, by evaluating it without
/// that part.
///
/// @param fixedLabel the label of the rule's scope, whose matcher is never left out
record ExpressionVariants(LiveData data, Expr whole, String fixedLabel) {
  private static final int MAX_TRIED = 8;
  private static final int MAX_SHOWN = 2;

  /// @param change completes "It would fire"
  /// @param counts whether a result is one that only this change gives
  private record Variant(Expr part, String replacement, String change, Predicate<Labels> counts) {}

  List<PathLine> nearMisses() {
    return Expressions.parts(whole)
        .flatMap(this::variants)
        .limit(MAX_TRIED)
        .flatMap(each ->
            data
                .probe(print(whole).replace(print(each.part), each.replacement))
                .orElse(List.of())
                .stream()
                .filter(found -> each.counts.test(found.labels()))
                .min(Comparator.comparing(Value::labels))
                .map(found ->
                    Stage.RULE.missed(
                        "The condition would be true %s: for %s, the value is %s"
                            .formatted(
                                each.change,
                                ShortForms.cut(
                                    found.labels().without(Set.of(Labels.METRIC_NAME)).toString()),
                                ConditionAnalysis.number(found.value(), 0))))
                .stream())
        .distinct()
        .limit(MAX_SHOWN)
        .toList();
  }

  private Stream<Variant> variants(Expr part) {
    return switch (part) {
      case Expr.Aggregate aggregate
          when aggregate.aggregator() != Aggregator.COUNT
              && aggregate.aggregator() != Aggregator.GROUP ->
          Stream.of(
              new Variant(
                  part,
                  "(" + print(aggregate.operand()) + ")",
                  "for a single series, which " + ShortForms.cut(print(part)) + " hides",
                  _ -> true));
      case Expr.Call call
          when Set.of("avg_over_time", "min_over_time", "max_over_time", "quantile_over_time")
              .contains(call.function().name()) ->
          Stream.of(
              new Variant(
                  part,
                  "last_over_time(" + print(call.arguments().getLast()) + ")",
                  "for the newest sample, which " + ShortForms.cut(print(part)) + " hides",
                  _ -> true));
      case Expr.VectorSelector selector -> withoutMatchers(selector);
      case Expr.MatrixSelector range -> withoutMatchers(range.selector());
      default -> Stream.empty();
    };
  }

  private Stream<Variant> withoutMatchers(Expr.VectorSelector selector) {
    var plain =
        new Expr.VectorSelector(
            selector.name(), selector.matchers(), Expr.Modifiers.NONE, Expr.Extension.NONE, 0);
    return selector.matchers().stream()
        .filter(each -> !each.name().equals(Labels.METRIC_NAME) && !each.name().equals(fixedLabel))
        .map(omitted ->
            new Variant(
                plain,
                LiveData.plain(
                    selector.name(),
                    selector.matchers().stream().filter(each -> !each.equals(omitted)).toList()),
                "without the matcher " + ShortForms.cut(omitted.toString()),
                series ->
                    !omitted.matches(series)
                        && (series.has(omitted.name()) || series.has(Labels.METRIC_NAME))));
  }
}
