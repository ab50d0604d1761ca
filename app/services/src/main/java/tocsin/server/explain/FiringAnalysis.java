package tocsin.server.explain;

import static tocsin.pipeline.DeliveryStatus.time;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import tocsin.labels.Labels;
import tocsin.promql.ast.Expr;
import tocsin.promql.ast.Operator;
import tocsin.promql.ast.ValueType;
import tocsin.rules.group.SourceGroups;
import tocsin.server.explain.RuleSource.Value;
import tocsin.server.explain.path.PathLine;
import tocsin.server.explain.path.ShortForms;
import tocsin.server.explain.path.Stage;

/// Finds out why an expression has a result, by evaluating its operands from the outside in.
record FiringAnalysis(LiveData data) {
  private static final int MAX_QUERIES = 24;

  /// A sample that is older than this when it is read is worth a mention.
  private static final Duration OLD = Duration.ofMinutes(2);

  /// The conditions that hold for one series of the result, and the exceptions that do not. Empty
  /// without a result.
  List<PathLine> findings(Expr expr) {
    return data.values(expr).stream()
        .map(Value::labels)
        .sorted()
        .limit(1)
        .flatMap(series -> Stream.concat(of(expr, series), droppedLabels(expr, series).stream()))
        .distinct()
        .toList();
  }

  private Stream<PathLine> of(Expr expr, Labels series) {
    if (data.queries() >= MAX_QUERIES) {
      return Stream.empty();
    }
    return switch (Expr.bare(expr)) {
      case Expr.Binary binary when binary.operator() == Operator.UNLESS ->
          Stream.concat(of(binary.left(), series), Stream.of(exception(binary, series)));
      case Expr.Binary binary when binary.operator() == Operator.OR ->
          of(value(binary.left(), series).isPresent() ? binary.left() : binary.right(), series);
      case Expr.Binary binary when binary.operator().isSet() ->
          Stream.concat(
              of(binary.left(), series), of(binary.right(), JoinAnalysis.key(binary, series)));
      case Expr.Binary binary when binary.operator().isComparison() && !binary.bool() ->
          comparison(binary, series).stream();
      case Expr.Call call when Expressions.isAbsence(call) ->
          Stream.of(
              Stage.RULE.triggered("The rule fires on absence, and " + whyEmpty(call.argument(0))));
      default ->
          value(expr, series)
              .map(found ->
                  Stage.RULE.triggered(
                      "Any result fires, whatever its value, and " + describe(expr, found, 0)))
              .stream();
    };
  }

  /// The labels that routes, silences and inhibitions cannot use, because an aggregation removes
  /// them.
  private Optional<PathLine> droppedLabels(Expr expr, Labels series) {
    return Expressions.parts(expr)
        .filter(Expr.Aggregate.class::isInstance)
        .findFirst()
        .flatMap(aggregate ->
            Expressions.selectors(aggregate)
                .findFirst()
                .flatMap(input -> value(input, series))
                .map(input ->
                    new TreeSet<>(
                        input
                            .labels()
                            .filter(name -> !series.has(name) && !name.equals(Labels.METRIC_NAME))
                            .toMap()
                            .keySet()))
                .filter(names -> !names.isEmpty())
                .map(names ->
                    Stage.RULE.decided(
                        "The aggregation "
                            + ShortForms.cut(LiveData.print(aggregate))
                            + " drops these labels of its input: "
                            + ShortForms.cut(String.join(", ", names)))));
  }

  private String whyEmpty(Expr expr) {
    return new ConditionAnalysis(data, (_, seen) -> seen).cause(expr).text();
  }

  /// The element of a result whose labels agree with a series.
  private Optional<Value> value(Expr expr, Labels series) {
    Labels wanted = series.without(Set.of(Labels.METRIC_NAME));
    return data.values(expr).stream()
        .filter(each -> SourceGroups.mayHold(wanted, each.labels()))
        .min(Comparator.comparing(Value::labels));
  }

  private Optional<PathLine> comparison(Expr.Binary binary, Labels series) {
    boolean reversed = binary.left().type() == ValueType.SCALAR;
    Expr measured = reversed ? binary.right() : binary.left();
    return value(measured, series)
        .flatMap(found ->
            value(
                    reversed ? binary.left() : binary.right(),
                    JoinAnalysis.key(binary, found.labels()))
                .map(limit ->
                    Stage.RULE.triggered(
                        "The condition is true: %s, and the threshold is %s %s%s"
                            .formatted(
                                describe(measured, found, limit.value()),
                                (reversed
                                        ? ConditionAnalysis.mirrored(binary.operator())
                                        : binary.operator())
                                    .symbol(),
                                ConditionAnalysis.number(limit.value(), found.value()),
                                input(measured, found.labels())))));
  }

  private static String describe(Expr expr, Value found, double threshold) {
    Labels series = found.labels().without(Set.of(Labels.METRIC_NAME));
    return LiveData.print(expr)
        + " is "
        + ConditionAnalysis.number(found.value(), threshold)
        + (series.isEmpty() ? "" : " for " + series);
  }

  /// Says so if the value comes from an old sample, or from a window whose newest sample has
  /// another.
  private String input(Expr measured, Labels series) {
    if (Expr.bare(measured) instanceof Expr.Call call
        && call.function().name().endsWith("_over_time")) {
      return Expressions.selector(call.arguments().getLast())
          .flatMap(selector -> value(selector, series))
          .map(newest ->
              "; the newest sample in the window is " + ConditionAnalysis.number(newest.value(), 0))
          .orElse("");
    }
    return Expressions.selector(measured)
        .flatMap(selector -> Expressions.parse("timestamp(" + LiveData.print(selector) + ")"))
        .flatMap(query -> value(query, series))
        .map(found -> Instant.ofEpochSecond((long) found.value()))
        .filter(at -> at.plus(OLD).isBefore(data.now()))
        .map(at -> "; that sample is from " + time(at) + ", and counts until the lookback ends")
        .orElse("");
  }

  private PathLine exception(Expr.Binary unless, Labels series) {
    List<Value> right = data.unfiltered(unless.right());
    return Stage.RULE.missed(
        "The exception unless %s did not apply, because %s"
            .formatted(
                LiveData.print(unless.right()),
                right.isEmpty()
                    ? whyEmpty(unless.right())
                    : new JoinAnalysis(unless, List.of(new Value(series, 0)), right).difference()));
  }
}
