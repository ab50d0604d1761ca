package tocsin.promql.eval;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tocsin.promql.HiddenLabels;
import tocsin.promql.ast.Expr;
import tocsin.promql.ast.Operator;
import tocsin.promql.ast.ValueType;
import tocsin.promql.source.ConstantLabels;
import tocsin.promql.source.SeriesSource;
import tocsin.promql.window.RangeFunction;

/// Compiles an expression to nodes. Identical subexpressions share a node.
///
/// Each replica of an HA pair has its own series for a loopback target. Where those would count
/// twice, or one could make up for the other, the standby's are left out. That is decided before
/// any filter, so the result is that of the elected replica, whatever the values are.
final class Compiler {
  private final SeriesSource source;
  private final PlanCaches caches;
  private final ConstantLabels constant;
  private final EngineOptions options;
  private final EngineMetrics metrics;
  private final @Nullable Sharing sharing;
  private final Map<String, Integer> occurrences;
  private final Map<String, VectorNode> shared = new HashMap<>();
  private final List<CachedSelector> selections = new ArrayList<>();
  private boolean findsResets;
  private boolean skipsStandby;

  Compiler(
      PlanCaches caches,
      ConstantLabels constant,
      EngineOptions options,
      EngineMetrics metrics,
      @Nullable Sharing sharing,
      Expr expr) {
    this.caches = caches;
    this.constant = constant;
    this.source = caches.source();
    this.options = options;
    this.metrics = metrics;
    this.sharing = sharing;
    this.occurrences = SubexpressionCache.count(expr);
  }

  EngineOptions options() {
    return options;
  }

  boolean delayed() {
    return options.delayedNameRemoval();
  }

  SeriesSource source() {
    return source;
  }

  /// The labels that selectors match but results lack.
  List<String> hidden() {
    return source instanceof HiddenLabels view ? view.hidden() : List.of();
  }

  /// The labels that joins and groupings ignore.
  ConstantLabels constant() {
    return constant;
  }

  PlanCaches caches() {
    return caches;
  }

  /// The selections created so far. The caller closes them.
  List<CachedSelector> selections() {
    return selections;
  }

  private CachedSelector cached(Expr.VectorSelector selector) {
    var cached = new CachedSelector(source, selector.matchers(), findsResets);
    selections.add(cached);
    return cached;
  }

  VectorNode vector(Expr given) {
    Expr expr = Expr.bare(given);
    if (skipsStandby && WithoutStandby.appliesTo(expr)) {
      return new WithoutStandby(skippingStandby(false, () -> vector(expr)));
    }
    String text = SubexpressionCache.key(expr);
    String key = findsResets + " " + skipsStandby + text;
    if (occurrences.getOrDefault(text, 0) < 2) {
      return common(expr, key);
    }
    VectorNode found = shared.get(key);
    if (found == null) {
      found = SubexpressionCache.shared(common(expr, key));
      shared.put(key, found);
    }
    return found;
  }

  /// Compiles a vector. With `onlyTotals`, only the count and sum of histograms are used.
  VectorNode vector(Expr expr, boolean onlyTotals) {
    boolean before = findsResets;
    findsResets = onlyTotals;
    VectorNode node = vector(expr);
    findsResets = before;
    return node;
  }

  /// Compiles an operand without the own hosts of standby replicas.
  <T> T withoutStandby(Supplier<T> operand) {
    return skippingStandby(true, operand);
  }

  private <T> T skippingStandby(boolean skips, Supplier<T> operand) {
    boolean before = skipsStandby;
    skipsStandby = skips;
    T node = operand.get();
    skipsStandby = before;
    return node;
  }

  /// Shares the result with other queries that contain the same expression.
  private VectorNode common(Expr expr, String key) {
    VectorNode node = wrapped(expr);
    if (sharing == null || !sharing.isShared(expr)) {
      return node;
    }
    List<CachedSelector> read = selections;
    VectorNode verified =
        (run, grid) -> {
          Vector result = node.vector(run, grid);
          read.forEach(each -> each.verify(run));
          return result;
        };
    // Each rule has its own constant labels.
    return sharing.share(key + constant.all(), verified, metrics);
  }

  private VectorNode wrapped(Expr expr) {
    VectorNode node = plainVector(expr);
    return Invariance.pays(expr) ? SubexpressionCache.invariant(node) : node;
  }

  private VectorNode plainVector(Expr expr) {
    return switch (expr) {
      case Expr.VectorSelector selector -> selector(selector, InstantSelector.Takes.VALUE);
      case Expr.Call call -> new Calls(this).vector(call);
      case Expr.Aggregate aggregate -> aggregate(aggregate);
      case Expr.Binary binary -> binary(binary);
      case Expr.Unary unary ->
          unary.minus()
              ? Elementwise.negated(vector(unary.inner()), delayed())
              : vector(unary.inner());
      case Expr.Parenthesized inner -> vector(inner.inner());
      case Expr.NumberLiteral _ -> throw misplaced(expr);
      case Expr.StringLiteral _ -> throw misplaced(expr);
      case Expr.MatrixSelector _ -> throw misplaced(expr);
      case Expr.Subquery _ -> throw misplaced(expr);
    };
  }

  private static IllegalStateException misplaced(Expr expr) {
    return new IllegalStateException("unexpected expression after type checking: " + expr);
  }

  VectorNode selector(Expr.VectorSelector selector, InstantSelector.Takes takes) {
    return selector.extension() == Expr.Extension.SMOOTHED
        ? new SmoothedSelector(selector, cached(selector))
        : new InstantSelector(selector, cached(selector), takes);
  }

  RangeNode range(Expr given) {
    Expr expr = Expr.bare(given);
    return switch (expr) {
      case Expr.MatrixSelector matrix ->
          new RangeSelector(matrix, cached(matrix.selector()), caches);
      case Expr.Subquery subquery ->
          new Subquery(
              subquery,
              vectorOrScalar(subquery.inner()),
              () -> options.subqueryStep().get().toMillis(),
              caches);
      default -> throw misplaced(expr);
    };
  }

  /// A vector, or a number as one.
  VectorNode vectorOrScalar(Expr expr) {
    return expr.type() == ValueType.SCALAR ? Scalars.asVector(scalar(expr)) : vector(expr);
  }

  ScalarNode scalar(Expr given) {
    Expr expr = Expr.bare(given);
    ScalarNode node = plainScalar(expr);
    return Invariance.pays(expr) ? SubexpressionCache.invariantNumber(node) : node;
  }

  private ScalarNode plainScalar(Expr expr) {
    return switch (expr) {
      case Expr.NumberLiteral number -> Scalars.constant(number.value());
      case Expr.Binary binary ->
          Joins.ofScalars(binary, scalar(binary.left()), scalar(binary.right()));
      case Expr.Unary unary -> signed(unary);
      case Expr.Call call -> {
        ScalarNode found = Scalars.call(call, this);
        if (found == null) {
          throw misplaced(expr);
        }
        yield found;
      }
      default -> throw misplaced(expr);
    };
  }

  private ScalarNode signed(Expr.Unary unary) {
    ScalarNode inner = scalar(unary.inner());
    if (!unary.minus()) {
      return inner;
    }
    return (run, grid) -> {
      double[] values = inner.scalar(run, grid).clone();
      for (int i = 0; i < values.length; i++) {
        values[i] = -values[i];
      }
      return values;
    };
  }

  private VectorNode aggregate(Expr.Aggregate aggregate) {
    Expr.Grouping grouping = aggregate.grouping();
    boolean dropsInstance = grouping.without() == grouping.labels().contains("instance");
    boolean skips =
        switch (aggregate.aggregator()) {
          case MIN, MAX, GROUP -> skipsStandby && !dropsInstance;
          default -> skipsStandby || (dropsInstance && !aggregate.aggregator().selects());
        };
    VectorNode operand = skippingStandby(skips, () -> vector(aggregate.operand()));
    Expr parameter = aggregate.parameter().orElse(null);
    boolean number = parameter != null && parameter.type() == ValueType.SCALAR;
    return new AggregateNode(
        aggregate, operand, number && parameter != null ? scalar(parameter) : null, constant.all());
  }

  private VectorNode binary(Expr.Binary binary) {
    boolean leftScalar = binary.left().type() == ValueType.SCALAR;
    boolean rightScalar = binary.right().type() == ValueType.SCALAR;
    if (leftScalar) {
      return new Joins.WithScalar(
          binary, vector(binary.right()), scalar(binary.left()), true, delayed());
    }
    if (rightScalar) {
      return new Joins.WithScalar(
          binary, vector(binary.left()), scalar(binary.right()), false, delayed());
    }
    Operator operator = binary.operator();
    // A sum or a difference compares the counter reset hints of its operands, which need buckets.
    boolean onlyTotals = findsResets && operator != Operator.ADD && operator != Operator.SUB;
    Expr.Matching matching = binary.matching();
    boolean dropsInstance = matching.on() != matching.labels().contains("instance");
    // A side that allows one series for each match takes the elected replica's. So does the side of
    // `unless` that removes results.
    boolean isSet = SetJoin.handles(operator);
    boolean oneLeft = !isSet && matching.cardinality() != Expr.Cardinality.MANY_TO_ONE;
    boolean oneRight =
        isSet
            ? operator == Operator.UNLESS
            : matching.cardinality() != Expr.Cardinality.ONE_TO_MANY;
    VectorNode left =
        skippingStandby(
            skipsStandby || (dropsInstance && oneLeft), () -> vector(binary.left(), onlyTotals));
    VectorNode right =
        skippingStandby(
            skipsStandby || (dropsInstance && oneRight), () -> vector(binary.right(), onlyTotals));
    if (isSet) {
      return new SetJoin(binary, left, right, constant.all());
    }
    return new Joins.OfVectors(binary, left, right, delayed(), constant.all());
  }

  /// Compiles a range function.
  VectorNode rangeCall(Expr.Call call, int argument, RangeCall.Function function) {
    return new RangeCall(
        call.function().name(),
        range(call.argument(argument)),
        function,
        call.argument(argument).position(),
        options,
        caches);
  }

  VectorNode rangeCall(Expr.Call call, RangeFunction function) {
    return rangeCall(call, 0, (_, _) -> function);
  }
}
