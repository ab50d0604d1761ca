package tocsin.server.rulecheck;

import static tocsin.server.explain.LiveData.print;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tocsin.labels.Labels;
import tocsin.promql.ast.Aggregator;
import tocsin.promql.ast.Expr;
import tocsin.promql.ast.Operator;
import tocsin.promql.ast.ValueType;
import tocsin.server.explain.Expressions;
import tocsin.server.rulecheck.Estimate.Presence;
import tocsin.yaml.Diagnostic;

/// Works out from the inside of an expression which values it can have, and when it has any.
///
/// @param recorded the estimates for recorded metrics
/// @param neverTrue receives the reason why a part of the expression can have no result
record Estimator(Map<String, Estimate> recorded, Consumer<Diagnostic> neverTrue) {
  /// These are 0 or 1.
  private static final Set<String> FLAGS = Set.of("up", "probe_success");

  /// These say where a series comes from, and nothing about a state.
  private static final Set<String> ORIGIN_LABELS =
      Set.of(Labels.METRIC_NAME, "job", "instance", "cluster", "namespace", "env");

  private static final Map<String, Bounds> CALENDAR =
      Map.of(
          "minute", new Bounds(0, 59),
          "hour", new Bounds(0, 23),
          "day_of_week", new Bounds(0, 6),
          "day_of_month", new Bounds(1, 31),
          "day_of_year", new Bounds(1, 366),
          "days_in_month", new Bounds(28, 31),
          "month", new Bounds(1, 12));

  Estimate of(Expr expr) {
    return switch (expr) {
      case Expr.NumberLiteral number -> new Estimate(Bounds.of(number.value()), Presence.ALWAYS);
      case Expr.StringLiteral _ -> new Estimate(Bounds.ANY, Presence.ALWAYS);
      case Expr.VectorSelector selector -> selector(selector);
      case Expr.MatrixSelector range -> selector(range.selector());
      case Expr.Parenthesized group -> of(group.inner());
      case Expr.Subquery query -> of(query.inner()).atMost(Presence.WITH_INPUT);
      case Expr.Unary unary -> {
        Estimate inner = of(unary.inner());
        yield unary.minus() ? inner.with(Bounds.of(0).apply(Operator.SUB, inner.bounds())) : inner;
      }
      case Expr.Aggregate aggregate -> aggregate(aggregate);
      case Expr.Call call -> call(call);
      case Expr.Binary binary when cannotMatch(binary) ->
          never(binary, KnownLabels.conflict(binary).orElseThrow());
      case Expr.Binary binary when binary.operator().isSet() -> set(binary);
      case Expr.Binary binary when binary.matching().fills() ->
          new Estimate(Bounds.ANY, Presence.CONDITIONAL);
      case Expr.Binary binary when binary.operator().isComparison() -> comparison(binary);
      case Expr.Binary binary -> arithmetic(binary);
    };
  }

  private static boolean cannotMatch(Expr.Binary binary) {
    return binary.operator() != Operator.OR
        && binary.operator() != Operator.UNLESS
        && !binary.matching().fills()
        && KnownLabels.conflict(binary).isPresent();
  }

  static boolean readsSeries(Expr expr) {
    return metrics(expr).findAny().isPresent();
  }

  /// The metric of each selector; empty for one that names none.
  static Stream<String> metrics(Expr expr) {
    return Unfiltered.parts(expr).stream()
        .flatMap(part -> Expressions.selector(part).stream())
        .map(selector -> Expressions.metric(selector).orElse(""));
  }

  private Estimate selector(Expr.VectorSelector selector) {
    String metric = Expressions.metric(selector).orElse("");
    Estimate known = recorded.get(metric);
    if (known != null) {
      return known;
    }
    if (FLAGS.contains(metric)) {
      return new Estimate(Bounds.FRACTION, Presence.WITH_INPUT);
    }
    if (ExpressionCheck.ALERT_METRICS.contains(metric)) {
      return new Estimate(Bounds.ANY, Presence.CONDITIONAL);
    }
    boolean selectsState =
        metric.endsWith("_info")
            || selector.matchers().stream().anyMatch(each -> !ORIGIN_LABELS.contains(each.name()));
    return new Estimate(Bounds.ANY, selectsState ? Presence.SELECTED : Presence.WITH_INPUT);
  }

  private Estimate aggregate(Expr.Aggregate aggregate) {
    Estimate input = of(aggregate.operand());
    return switch (aggregate.aggregator()) {
      case COUNT, COUNT_VALUES -> input.with(Bounds.COUNT);
      case GROUP -> input.with(Bounds.of(1));
      case SUM -> input.with(input.bounds().summed());
      case STDDEV, STDVAR -> input.with(Bounds.NOT_NEGATIVE);
      case QUANTILE -> input.with(Bounds.ANY);
      case AVG, MIN, MAX -> input.with(input.bounds());
      case TOPK, BOTTOMK, LIMITK, LIMIT_RATIO -> input.atMost(Presence.WITH_INPUT);
    };
  }

  private Estimate call(Expr.Call call) {
    String name = call.function().name();
    if (name.equals("vector")) {
      Bounds value = of(call.argument(0)).bounds();
      return new Estimate(
          value,
          Presence.ALWAYS,
          Estimate.NO_REASON,
          Optional.of(value).filter(Bounds::isConstant));
    }
    if (call.type() == ValueType.SCALAR) {
      return new Estimate(Bounds.ANY, Presence.ALWAYS);
    }
    if (name.equals("histogram_quantile")) {
      Optional<Expr> sum = KnownLabels.withoutBuckets(call.argument(1));
      if (sum.isPresent()) {
        return never(
            call,
            new Diagnostic(
                print(sum.get()) + " drops the label le", "keep it, as with sum by (le)"));
      }
    }
    Estimate argument =
        series(call).map(this::of).orElse(new Estimate(Bounds.ANY, Presence.ALWAYS));
    if (Expressions.isAbsence(call)) {
      if (argument.presence() != Presence.ALWAYS) {
        return new Estimate(Bounds.of(1), Presence.CONDITIONAL);
      }
      return never(call, Diagnostic.of(print(call.argument(0)) + " always has a result"));
    }
    Estimate input = argument.atMost(Presence.WITH_INPUT);
    Bounds bounds = input.bounds();
    return switch (name) {
      case "label_replace", "label_join", "sort", "sort_desc" -> input;
      case "last_over_time", "first_over_time", "min_over_time", "max_over_time" -> input;
      case "avg_over_time" -> input.measured();
      case "sum_over_time" -> input.with(bounds.summed()).measured();
      case "count_over_time" -> input.with(Bounds.COUNT);
      case "present_over_time" -> input.with(Bounds.of(1));
      case "rate", "irate", "increase", "changes", "resets", "abs" ->
          input.with(Bounds.NOT_NEGATIVE).measured();
      case "clamp_min" -> input.with(bounds.corners(of(call.argument(1)).bounds(), Math::max));
      case "clamp_max" -> input.with(bounds.corners(of(call.argument(1)).bounds(), Math::min));
      case "clamp" ->
          input.with(
              bounds
                  .corners(of(call.argument(1)).bounds(), Math::max)
                  .corners(of(call.argument(2)).bounds(), Math::min));
      default -> input.with(CALENDAR.getOrDefault(name, Bounds.ANY)).measured();
    };
  }

  /// The argument whose series a function works on.
  static Optional<Expr> series(Expr.Call call) {
    return call.arguments().stream()
        .filter(each -> each.type() == ValueType.VECTOR || each.type() == ValueType.MATRIX)
        .findFirst();
  }

  private Estimate set(Expr.Binary binary) {
    Estimate left = of(binary.left());
    Estimate right = of(binary.right());
    if (binary.operator() == Operator.OR) {
      return or(binary, left, right);
    }
    if (binary.operator() == Operator.UNLESS) {
      return left.atMost(Presence.CONDITIONAL);
    }
    if (!binary.matching().written()
        && !left.bounds().may(Operator.EQL, right.bounds())
        && print(measured(binary.left())).equals(print(measured(binary.right())))) {
      return never(binary, Diagnostic.of("no value meets both conditions"));
    }
    return left.atMost(right.presence()).atMost(Presence.CONDITIONAL);
  }

  private static Expr measured(Expr expr) {
    return Expr.bare(expr) instanceof Expr.Binary filter && Threshold.isFilter(filter)
        ? measured(Threshold.of(filter).measured())
        : expr;
  }

  private static Estimate or(Expr.Binary binary, Estimate left, Estimate right) {
    Estimate both = left.union(right);
    if (right.presence() != Presence.ALWAYS) {
      return both;
    }
    String fallback = "or " + print(binary.right());
    // A series without labels replaces only another series without labels.
    if (right.fixed().isPresent() && !binary.matching().written() && hasLabels(binary.left())) {
      return new Estimate(
          both.bounds(),
          Presence.ALWAYS,
          Diagnostic.of(
              "%s adds a series to every result, also while %s has series, because their labels differ"
                  .formatted(fallback, print(binary.left()))),
          right.fixed());
    }
    return both.because(
        Diagnostic.of(fallback + " gives it a result at all times, and any result is an alert"));
  }

  /// Whether every series has labels besides its name. A recorded series may have none.
  private static boolean hasLabels(Expr expr) {
    return switch (Expr.bare(expr)) {
      case Expr.VectorSelector selector ->
          selector.matchers().stream()
                  .anyMatch(each -> !each.name().equals(Labels.METRIC_NAME) && !each.matches(""))
              || Expressions.metric(selector).filter(name -> !name.contains(":")).isPresent();
      case Expr.MatrixSelector range -> hasLabels(range.selector());
      case Expr.Aggregate sum -> !sum.grouping().without() && !sum.grouping().labels().isEmpty();
      case Expr.Call call ->
          series(call)
                  .filter(Expr.MatrixSelector.class::isInstance)
                  .filter(Estimator::hasLabels)
                  .isPresent()
              && !Expressions.isAbsence(call);
      case Expr.Binary binary ->
          binary.operator() != Operator.OR
              && !binary.matching().written()
              && (hasLabels(binary.left()) || hasLabels(binary.right()));
      default -> false;
    };
  }

  private Estimate comparison(Expr.Binary binary) {
    var threshold = Threshold.of(binary);
    Operator operator = threshold.operator();
    Estimate value = of(threshold.measured());
    Estimate limit = of(threshold.limit());
    Estimate paired = paired(binary, value, limit);
    if (binary.bool()) {
      return paired
          .with(Bounds.FRACTION)
          .measured()
          .because(
              new Diagnostic(
                  print(binary) + " gives 0 instead of no result while it is false",
                  "remove bool"));
    }
    if (paired.presence() == Presence.NEVER) {
      return paired;
    }
    if (Ratios.asksForOvercommitment(threshold.measured(), value.bounds(), limit.bounds())) {
      return paired.with(Bounds.ANY).atMost(Presence.CONDITIONAL);
    }
    if (!value.bounds().may(operator, limit.bounds())) {
      // Comparing two constants is a way to turn a rule off.
      return value.fixed().isPresent() && !readsSeries(binary)
          ? paired.atMost(Presence.NEVER)
          : never(
              binary, new Diagnostic(range(threshold, value, limit), advice(threshold.measured())));
    }
    Estimate passing = paired.with(value.bounds().passing(operator, limit.bounds()));
    if (value.fixed().filter(fixed -> fixed.must(operator, limit.bounds())).isPresent()) {
      return passing;
    }
    // With zero included, `count(x) > 0` counts as the question whether x exists.
    if (value.bounds().union(Bounds.of(0)).must(operator, limit.bounds())) {
      return passing
          .measured()
          .because(
              Diagnostic.of(
                  print(binary) + " is always true, because " + range(threshold, value, limit)));
    }
    return passing.atMost(Presence.CONDITIONAL);
  }

  private static String range(Threshold threshold, Estimate value, Estimate limit) {
    String text = print(threshold.measured()) + " is " + value.bounds().text();
    return threshold.limit().type() == ValueType.SCALAR
        ? text
        : text + " and " + print(threshold.limit()) + " is " + limit.bounds().text();
  }

  private static String advice(Expr measured) {
    return switch (measured) {
      case Expr.Aggregate count when count.aggregator() == Aggregator.COUNT ->
          "it has no result without series, so use absent";
      case Expr.Call call when call.function().name().equals("count_over_time") ->
          "it has no result without samples, so use absent_over_time";
      case Expr.Call call when Expressions.isAbsence(call) ->
          "it has no result while the series exist, so leave out the comparison";
      case Expr.Binary ratio when Ratios.isFraction(ratio) -> "multiply it by 100 for a percentage";
      default -> "";
    };
  }

  private Estimate arithmetic(Expr.Binary binary) {
    Operator operator = binary.operator();
    Estimate left = of(binary.left());
    Estimate right = of(binary.right());
    Bounds bounds =
        Ratios.isFraction(binary) ? Bounds.FRACTION : left.bounds().apply(operator, right.bounds());
    // Multiplying by a vector is the usual way to filter by labels.
    if (operator != Operator.MUL) {
      left = left.measured();
      right = right.measured();
    }
    Estimate paired = paired(binary, left, right);
    Bounds factor = right.bounds();
    return new Estimate(
        bounds,
        paired.presence(),
        paired.why(),
        binary.right().type() == ValueType.SCALAR
            ? left.fixed().map(fixed -> fixed.apply(operator, factor)).filter(Bounds::isConstant)
            : Optional.empty());
  }

  /// The presence of a result that needs both sides.
  private static Estimate paired(Expr.Binary binary, Estimate one, Estimate other) {
    boolean joins =
        binary.left().type() == ValueType.VECTOR && binary.right().type() == ValueType.VECTOR;
    return one.atMost(other.presence())
        .atMost(joins ? Presence.WITH_INPUT : Presence.ALWAYS)
        .because(one.why().equals(Estimate.NO_REASON) ? other.why() : one.why());
  }

  private Estimate never(Expr condition, Diagnostic why) {
    neverTrue.accept(why.after(print(condition) + " is never true, because "));
    return new Estimate(Bounds.ANY, Presence.NEVER);
  }
}
