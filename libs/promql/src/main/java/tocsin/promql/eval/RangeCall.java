package tocsin.promql.eval;

import org.jspecify.annotations.Nullable;
import tocsin.promql.value.FloatHistogram;
import tocsin.promql.value.SampleBuffer;
import tocsin.promql.window.CondensedWindow;
import tocsin.promql.window.Evaluation;
import tocsin.promql.window.RangeFunction;
import tocsin.promql.window.Window;

/// A range function. Each series is read once, and a window slides over its samples. A rule keeps
/// its long windows between evaluations instead.
final class RangeCall implements VectorNode {
  private final RangeNode argument;
  private final Function function;
  private final int position;
  private final EngineOptions options;
  private final boolean keepsName;
  private final boolean counts;
  private final Relabel.Cache unnamed;
  private final String name;
  private final @Nullable KeptWindows kept;
  private @Nullable CounterNames counterNames;

  /// Binds the scalar arguments for one evaluation.
  interface Function {
    RangeFunction of(Run run, Grid grid);

    /// How many seconds the function looks ahead at the first step.
    default double ahead(Run run, Grid grid) {
      return 0;
    }
  }

  RangeCall(
      String name,
      RangeNode argument,
      Function function,
      int position,
      EngineOptions options,
      PlanCaches caches) {
    this.name = name;
    this.kept = CondensedWindow.supports(name) ? new KeptWindows(caches.lease()) : null;
    this.counts = name.equals("rate") || name.equals("increase");
    this.argument = argument;
    this.function = function;
    this.position = position;
    this.options = options;
    this.keepsName = name.equals("last_over_time") || name.equals("first_over_time");
    this.unnamed = new Relabel.Cache(Relabel.unnamed(options.delayedNameRemoval()));
  }

  @Override
  public Vector vector(Run run, Grid grid) {
    RangeFunction bound = function.of(run, grid);
    RangeNode.Ranges ranges = argument.ranges(run, grid);
    Shape shape = ranges.shape();
    var window = new Window(run.notes().at(position), options.startTimestamps());
    RangeNode.Updates updates = ranges.updates();
    Vector vector;
    if (kept == null || updates == null) {
      vector = run.held(scan(run, ranges, bound, window));
    } else {
      long end = ranges.place().end(0);
      var times = new Evaluation.Times(grid.start(), end - ranges.place().range(), end);
      var evaluation = new Evaluation(name, bound, function.ahead(run, grid), window, times);
      vector = run.held(kept.evaluate(run, ranges, updates, evaluation, window));
    }
    if (counts) {
      boolean typed = options.typeAndUnitLabels();
      counterNames = CounterNames.of(shape, counterNames, typed, run.budget());
      counterNames.remark(vector, run.notes(), position);
    }
    if (keepsName) {
      return vector;
    }
    return unnamed.apply(run, vector, false);
  }

  private static Vector scan(Run run, RangeNode.Ranges ranges, RangeFunction bound, Window window) {
    Shape shape = ranges.shape();
    int steps = ranges.place().grid().steps();
    double[] values = new double[run.budget().room(shape.size(), steps)];
    @Nullable FloatHistogram @Nullable [] histograms = null;
    for (int row = 0; row < shape.size(); row++) {
      SampleBuffer samples = ranges.read(row);
      window.open(samples, shape.lazyLabels(row));
      if (samples.hasHistograms() && histograms == null) {
        histograms = new FloatHistogram[values.length];
      }
      var target = new Target(bound, row, values, histograms);
      slide(run, ranges.place(), samples, window, target);
      run.budget().histograms(histograms, row, steps);
    }
    return new Vector(shape, steps, values, histograms, null);
  }

  private record Target(
      RangeFunction function,
      int row,
      double[] values,
      @Nullable FloatHistogram @Nullable [] histograms) {}

  private static void slide(
      Run run, RangeNode.Place place, SampleBuffer samples, Window window, Target target) {
    int steps = place.grid().steps();
    double[] values = target.values();
    RangeFunction function = target.function();
    int size = samples.size();
    long[] times = samples.timestamps();
    int index = target.row() * steps;
    int from = 0;
    int to = 0;
    for (int i = 0; i < steps; i++, index++) {
      long end = place.end(i);
      long start = end - place.range();
      while (to < size && times[to] <= end + place.after()) {
        to++;
      }
      while (from < to && times[from] <= start - place.before()) {
        from++;
      }
      if (from == to) {
        values[index] = Vector.NONE;
        continue;
      }
      window.move(i, place.grid().at(i), start, end);
      window.see(from, to);
      run.budget().look(to - from);
      values[index] = function.apply(window);
      if (target.histograms() != null) {
        target.histograms()[index] = window.takeHistogram();
      }
    }
  }
}
