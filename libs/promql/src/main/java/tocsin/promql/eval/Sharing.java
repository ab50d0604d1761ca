package tocsin.promql.eval;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tocsin.labels.Labels;
import tocsin.labels.MatchType;
import tocsin.promql.ast.Expr;
import tocsin.promql.ast.ValueType;

/// Caches the common subexpressions of a rule group for one timestamp.
///
/// Expressions that may read a metric recorded by the group are not shared, because a rule must see
/// the output of earlier rules.
public final class Sharing {
  /// Results with more values are not cached.
  private static final int MAX_VALUES = 1_000_000;

  private final Set<String> written;
  private final Map<String, Integer> occurrences = new HashMap<>();
  private final AtomicReference<Tick> last = new AtomicReference<>(new Tick(0, 0));

  /// Results of one instant, by expression.
  private record Tick(long at, long lookback, Map<String, Shared> results) {
    private Tick(long at, long lookback) {
      this(at, lookback, new ConcurrentHashMap<>());
    }

    private boolean isOf(Run run) {
      return at == run.query().start() && lookback == run.lookback();
    }
  }

  /// What these queries have in common.
  ///
  /// @param written names of metrics that their results are written under
  Sharing(Collection<Expr> queries, Set<String> written) {
    this.written = Set.copyOf(written);
    var seen = new HashSet<String>();
    queries.forEach(query -> count(query, seen));
  }

  /// Counts repeated expressions, without descending into one that was already seen.
  private void count(Expr given, Set<String> seen) {
    Expr expr = Expr.bare(given);
    if (isShareable(expr)) {
      String key = SubexpressionCache.key(expr);
      occurrences.merge(key, 1, Integer::sum);
      if (!seen.add(key)) {
        return;
      }
    }
    switch (expr) {
      case Expr.NumberLiteral _ -> {}
      case Expr.StringLiteral _ -> {}
      case Expr.VectorSelector _ -> {}
      case Expr.MatrixSelector _ -> {}
      // A subquery is evaluated at other timestamps.
      case Expr.Subquery _ -> {}
      case Expr.Call call -> call.arguments().forEach(each -> count(each, seen));
      case Expr.Aggregate aggregate -> {
        aggregate.parameter().ifPresent(each -> count(each, seen));
        count(aggregate.operand(), seen);
      }
      case Expr.Binary binary -> {
        count(binary.left(), seen);
        count(binary.right(), seen);
      }
      case Expr.Unary unary -> count(unary.inner(), seen);
      case Expr.Parenthesized inner -> count(inner.inner(), seen);
    }
  }

  private boolean isShareable(Expr expr) {
    return expr.type() == ValueType.VECTOR && readsForeign(expr);
  }

  private boolean readsForeign(Expr expr) {
    return switch (expr) {
      case Expr.NumberLiteral _ -> true;
      case Expr.StringLiteral _ -> true;
      case Expr.VectorSelector selector -> isForeign(selector);
      case Expr.MatrixSelector(var selector, var _) -> isForeign(selector);
      case Expr.Subquery subquery -> readsForeign(subquery.inner());
      case Expr.Call call ->
          !call.function().name().equals("info")
              && call.arguments().stream().allMatch(this::readsForeign);
      case Expr.Aggregate aggregate ->
          readsForeign(aggregate.operand())
              && aggregate.parameter().stream().allMatch(this::readsForeign);
      case Expr.Binary binary -> readsForeign(binary.left()) && readsForeign(binary.right());
      case Expr.Unary unary -> readsForeign(unary.inner());
      case Expr.Parenthesized inner -> readsForeign(inner.inner());
    };
  }

  private boolean isForeign(Expr.VectorSelector selector) {
    return selector.matchers().stream()
        .anyMatch(matcher ->
            matcher.name().equals(Labels.METRIC_NAME)
                && matcher.type() == MatchType.EQUAL
                && !written.contains(matcher.value()));
  }

  boolean isShared(Expr expr) {
    return occurrences.getOrDefault(SubexpressionCache.key(expr), 0) >= 2;
  }

  /// Wraps the node of a shared expression in a cache lookup.
  VectorNode share(String key, VectorNode node, EngineMetrics metrics) {
    return (run, grid) -> {
      if (!grid.equals(Grid.instant(run.query().start())) || run.query().steps() != 1) {
        return node.vector(run, grid);
      }
      return results(run)
          .computeIfAbsent(key, _ -> new Shared())
          .get(() -> node.vector(run, grid), metrics);
    };
  }

  /// The rules of a group start together, so each waits for the one that computes the result. Locks
  /// are taken from an expression towards its parts, which rules out a cycle.
  private static final class Shared {
    private final ReentrantLock lock = new ReentrantLock();
    private @Nullable Vector result;

    Vector get(Supplier<Vector> compute, EngineMetrics metrics) {
      lock.lock();
      try {
        if (result != null) {
          metrics.shared();
          return result;
        }
        Vector found = compute.get();
        result = found.values().length <= MAX_VALUES ? found : null;
        return found;
      } finally {
        lock.unlock();
      }
    }
  }

  private Map<String, Shared> results(Run run) {
    return last.updateAndGet(
            tick -> tick.isOf(run) ? tick : new Tick(run.query().start(), run.lookback()))
        .results();
  }
}
