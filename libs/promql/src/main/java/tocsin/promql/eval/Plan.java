package tocsin.promql.eval;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import tocsin.labels.Labels;
import tocsin.memory.MemoryLease;
import tocsin.promql.ast.Expr;
import tocsin.promql.eval.Result.Point;
import tocsin.promql.eval.Result.Sample;
import tocsin.promql.eval.Result.Series;
import tocsin.promql.eval.Result.Value;
import tocsin.promql.parse.ParseException;
import tocsin.promql.source.ConstantLabels;
import tocsin.promql.value.SampleBuffer;
import tocsin.promql.window.ExtendedRanges;

/// Compiled nodes of one expression, with what they have derived from labels. Serves one evaluation
/// at a time.
final class Plan implements AutoCloseable {
  /// The objects of one series in a result.
  private static final long RESULT_BYTES = 64;

  /// Rules that share a subexpression take turns at computing it. A plan keeps its series for this
  /// many evaluations in a row in which another rule does.
  private static final int MAX_UNUSED_EVALUATIONS = 10;

  private final MemoryLease retained;
  private final PlanCaches caches;
  private final ConstantLabels constant;
  private long peakSeries;
  private int unusedEvaluations;
  private final Expr expr;
  private final Root root;
  private final List<CachedSelector> selections;
  private final Relabel.Cache cleanup =
      new Relabel.Cache((labels, drops) ->
          new Relabel.Named(drops ? Relabel.withoutMetadata(labels) : labels, false));

  private sealed interface Root {
    record OfVector(VectorNode node) implements Root {}

    record OfScalar(ScalarNode node) implements Root {}

    record OfRange(RangeNode node) implements Root {}

    record OfText(String text) implements Root {}
  }

  Plan(Expr expr, Compiler compiler, MemoryLease retained) {
    this.retained = retained;
    this.caches = compiler.caches();
    this.constant = compiler.constant();
    this.expr = expr;
    this.root =
        switch (expr.type()) {
          case VECTOR -> new Root.OfVector(compiler.vector(expr));
          case SCALAR -> new Root.OfScalar(compiler.scalar(expr));
          case MATRIX -> new Root.OfRange(compiler.range(expr));
          case STRING ->
              new Root.OfText(
                  Expr.bare(expr) instanceof Expr.StringLiteral(var text, _) ? text : "");
        };
    this.selections = compiler.selections();
  }

  /// Whether it was compiled for these constant labels.
  boolean isFor(ConstantLabels constantLabels) {
    return constant.readsLike(constantLabels);
  }

  /// Reserves what an evaluation left in the plan, and returns whether to keep it. A plan whose
  /// input has halved is rebuilt to release memory.
  boolean retain(Budget budget) {
    caches.repeat();
    long held = 0;
    for (CachedSelector selection : selections) {
      held += selection.shape().size();
    }
    peakSeries = Math.max(peakSeries, held);
    unusedEvaluations = 2 * budget.selectedSeries() >= held ? 0 : unusedEvaluations + 1;
    return 2 * held >= peakSeries
        && unusedEvaluations <= MAX_UNUSED_EVALUATIONS
        && !retained.shouldYield()
        && retained.tryGrow(Math.max(0, budget.planBytes() - retained.size()));
  }

  /// Returns the result of an evaluation, unless it may have missed samples.
  Value verified(Run run, Value result) {
    selections.forEach(each -> each.verify(run));
    return result;
  }

  Value instant(Run run) {
    long at = run.query().start();
    return switch (root) {
      case Root.OfVector(var node) -> samples(run, cleaned(run, node.vector(run, run.query())), at);
      case Root.OfScalar(var node) -> new Value.Scalar(at, node.scalar(run, run.query())[0]);
      case Root.OfText(var text) -> new Value.Text(at, text);
      case Root.OfRange(var node) -> matrix(run, node);
    };
  }

  Value range(Run run) {
    Grid grid = run.query();
    return switch (root) {
      case Root.OfVector(AggregateNode node) when node.countsValues() ->
          sorted(run, node.valuesCounted(run, grid));
      case Root.OfVector(var node) -> series(run, cleaned(run, node.vector(run, grid)), grid);
      case Root.OfScalar(var node) -> {
        double[] values = node.scalar(run, grid);
        run.budget().hold(values.length);
        yield series(run, new Vector(Shape.of(Labels.EMPTY), grid.steps(), values), grid);
      }
      case Root.OfText _, Root.OfRange _ -> throw ParseException.inRange(expr.type());
    };
  }

  /// Drops the metric names whose removal was delayed.
  private Vector cleaned(Run run, Vector vector) {
    Vector clean = cleanup.apply(run, vector, false);
    return clean.order() == null && vector.order() != null && clean.rows() == vector.rows()
        ? clean.inOrder(vector.order())
        : clean;
  }

  private static Value samples(Run run, Vector vector, long at) {
    var samples = new ArrayList<Sample>();
    int[] order = vector.order();
    int count = order == null ? vector.rows() : order.length;
    for (int i = 0; i < count; i++) {
      run.budget().cell(i);
      int row = order == null ? i : order[i];
      if (vector.has(row)) {
        run.budget().allocate(RESULT_BYTES);
        samples.add(
            new Sample(
                vector.shape().labels(row), at, vector.values()[row], vector.histogram(row)));
      }
    }
    return new Value.Vector(samples);
  }

  private static Value series(Run run, Vector vector, Grid grid) {
    var all = new ArrayList<Series>();
    long[] times = new long[grid.steps()];
    for (int i = 0; i < times.length; i++) {
      times[i] = grid.at(i);
    }
    for (int row = 0; row < vector.rows(); row++) {
      run.budget().work(times.length);
      Points points = Points.row(vector, row, times);
      run.budget().allocate(RESULT_BYTES + points.bytesBeside(vector.values()));
      if (!points.isEmpty()) {
        all.add(new Series(vector.shape().labels(row), points));
      }
    }
    return sorted(run, all);
  }

  private static Value sorted(Run run, List<Series> series) {
    series.sort(run.budget().counting(Comparator.comparing(Series::labels)));
    return new Value.Matrix(series);
  }

  private static Value matrix(Run run, RangeNode node) {
    RangeNode.Ranges ranges = node.ranges(run, run.query());
    RangeNode.Place place = ranges.place();
    long end = place.end(0);
    long start = end - place.range();
    var all = new ArrayList<Series>();
    for (int row = 0; row < ranges.shape().size(); row++) {
      SampleBuffer samples = ranges.read(row);
      Points points =
          switch (node.extension()) {
            case NONE -> Points.range(samples, start, end);
            case ANCHORED -> edges(samples, start, end, false);
            case SMOOTHED -> edges(samples, start, end, true);
          };
      run.budget().hold(points.size());
      run.budget()
          .allocate(
              RESULT_BYTES
                  + points.bytesBeside(samples.values())
                  - (long) points.size() * Double.BYTES);
      if (!points.isEmpty()) {
        boolean drops = ranges.shape().drops(row);
        Labels labels = ranges.shape().labels(row);
        all.add(new Series(drops ? Relabel.withoutMetadata(labels) : labels, points));
      }
    }
    return sorted(run, all);
  }

  private static Points edges(SampleBuffer samples, long start, long end, boolean smoothed) {
    return Points.of(
        ExtendedRanges.points(samples, start, end, smoothed).stream()
            .map(edge -> new Point(edge.time(), edge.value(), null))
            .toList());
  }

  @Override
  public void close() {
    selections.forEach(CachedSelector::close);
    caches.close();
    retained.close();
  }
}
