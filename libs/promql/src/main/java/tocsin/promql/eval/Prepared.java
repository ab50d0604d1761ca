package tocsin.promql.eval;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tocsin.labels.Labels;
import tocsin.promql.QueryTargets;
import tocsin.promql.SourceSeries;
import tocsin.promql.ast.Expr;
import tocsin.promql.ast.Printer;
import tocsin.promql.source.ConstantLabels;
import tocsin.promql.source.SourceException;

/// A compiled query for repeated evaluation. It caches selections, groups and join tables until the
/// set of series changes. Thread-safe; concurrent evaluations use separate caches.
public final class Prepared implements AutoCloseable {
  private final Engine engine;
  private final String text;
  private final Expr expr;
  private final @Nullable Sharing sharing;
  private final @Nullable QueryTargets targets;
  private final AtomicReference<@Nullable Plan> idle = new AtomicReference<>();
  private final AtomicBoolean closed = new AtomicBoolean();

  Prepared(Engine engine, String text, Expr expr, @Nullable Sharing sharing) {
    this.engine = engine;
    this.text = text;
    this.expr = expr;
    this.sharing = sharing;
    this.targets = engine.targetsOf(expr);
  }

  /// The query as it was written.
  public String text() {
    return text;
  }

  /// The parsed query.
  public Expr expr() {
    return expr;
  }

  /// The query as the language's printer writes it.
  public String canonical() {
    return Printer.print(
        engine.source() instanceof SourceSeries source ? source.overAllSeries(expr) : expr);
  }

  /// The labels that its joins and groupings ignore at a time. Blocks.
  ///
  /// @throws SourceException if the storage fails
  public ConstantLabels constantLabels(long atMillis) throws SourceException {
    if (targets == null) {
      return ConstantLabels.NONE;
    }
    try {
      return targets.at(atMillis);
    } finally {
      if (closed.get()) {
        targets.close();
      }
    }
  }

  /// Those of them that its alerts get. Blocks.
  ///
  /// @throws SourceException if the storage fails
  public Labels inheritedLabels(long atMillis) throws SourceException {
    return targets == null
        ? Labels.EMPTY
        : targets.inherited(constantLabels(atMillis).external(), atMillis);
  }

  /// Evaluates at an instant.
  ///
  /// @throws QueryException if evaluation fails
  public Result instant(long atMillis, Engine.QueryOptions queryOptions) {
    return engine.instant(this, atMillis, queryOptions);
  }

  /// Evaluates a range, including both ends.
  ///
  /// @throws QueryException if evaluation fails
  public Result range(
      long startMillis, long endMillis, long stepMillis, Engine.QueryOptions queryOptions) {
    if (stepMillis <= 0 || endMillis < startMillis) {
      throw new QueryException(
          "a range query needs a positive step and an end that is not before its start");
    }
    return engine.range(this, QueryRange.range(startMillis, endMillis, stepMillis), queryOptions);
  }

  /// Lends the plan to one evaluation.
  <T> T with(Budget budget, ConstantLabels constant, Function<Plan, T> evaluation) {
    Plan plan = idle.getAndSet(null);
    if (plan != null && !plan.isFor(constant)) {
      plan.close();
      plan = null;
    }
    if (plan == null) {
      plan = engine.plan(expr, constant, sharing);
    }
    boolean keep = false;
    try {
      T result = evaluation.apply(plan);
      keep = plan.retain(budget);
      return result;
    } finally {
      if (!keep || !idle.compareAndSet(null, plan)) {
        plan.close();
      } else if (closed.get()) {
        closeIdle();
      }
    }
  }

  private void closeIdle() {
    Plan plan = idle.getAndSet(null);
    if (plan != null) {
      plan.close();
    }
  }

  @Override
  public void close() {
    closed.set(true);
    closeIdle();
    if (targets != null) {
      targets.close();
    }
  }
}
