package tocsin.promql.eval;

import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;
import tocsin.promql.value.FloatHistogram;

/// Functions that apply to each sample independently.
final class Elementwise {
  private Elementwise() {}

  /// The new value of a sample at a step, [Vector#NONE] for none.
  interface Of {
    double value(double value, int step);
  }

  /// Binds the scalar arguments for one evaluation.
  interface Bound {
    Of of(Run run, Grid grid);
  }

  /// A function of floats, which loses the name and skips histograms.
  static VectorNode floats(VectorNode argument, Bound function, boolean delayed) {
    var unnamed = new Relabel.Cache(Relabel.unnamed(delayed));
    return (run, grid) -> {
      Vector input = argument.vector(run, grid);
      run.budget().room(input.rows(), input.steps());
      Of bound = function.of(run, grid);
      double[] values = input.values();
      double[] out = new double[values.length];
      int steps = input.steps();
      for (int i = 0; i < out.length; i++) {
        run.budget().cell(i);
        out[i] =
            input.isFloat(i) ? bound.value(values[i], steps == 1 ? 0 : i % steps) : Vector.NONE;
      }
      Vector result = run.held(input.with(out, null));
      return unnamed.apply(run, result, false);
    };
  }

  /// A function of native histograms that gives floats.
  static VectorNode histograms(
      VectorNode argument, ToDoubleFunction<FloatHistogram> function, boolean delayed) {
    Relabel.Rule rule =
        delayed
            ? Relabel.unnamed(true)
            : (labels, _) ->
                new Relabel.Named(labels.with(tocsin.labels.Labels.METRIC_NAME, ""), false);
    var unnamed = new Relabel.Cache(rule);
    return (run, grid) -> {
      Vector input = argument.vector(run, grid);
      run.budget().room(input.rows(), input.steps());
      double[] out = Vector.none(input.values().length);
      for (int i = 0; i < out.length; i++) {
        run.budget().cell(i);
        FloatHistogram histogram = input.histogram(i);
        if (input.has(i) && histogram != null) {
          out[i] = function.applyAsDouble(histogram);
        }
      }
      Vector result = run.held(input.with(out, null));
      return unnamed.apply(run, result, false);
    };
  }

  /// `timestamp` of anything but a selector is the evaluation time.
  static VectorNode evaluationTime(VectorNode argument, boolean delayed) {
    var unnamed = new Relabel.Cache(Relabel.unnamed(delayed));
    return (run, grid) -> {
      Vector input = argument.vector(run, grid);
      run.budget().room(input.rows(), input.steps());
      double[] out = Vector.none(input.values().length);
      for (int i = 0; i < out.length; i++) {
        run.budget().cell(i);
        if (input.has(i)) {
          out[i] = grid.at(i % input.steps()) / 1e3;
        }
      }
      Vector result = run.held(input.with(out, null));
      return unnamed.apply(run, result, false);
    };
  }

  /// Unary minus.
  static VectorNode negated(VectorNode argument, boolean delayed) {
    var unnamed = new Relabel.Cache(Relabel.unnamed(delayed));
    return (run, grid) -> {
      Vector input = argument.vector(run, grid);
      run.budget().room(input.rows(), input.steps());
      double[] out = new double[input.values().length];
      @Nullable FloatHistogram @Nullable [] histograms =
          input.histograms() == null ? null : new FloatHistogram[out.length];
      for (int i = 0; i < out.length; i++) {
        run.budget().cell(i);
        FloatHistogram histogram = input.histogram(i);
        if (!input.has(i)) {
          out[i] = Vector.NONE;
        } else if (histogram != null && histograms != null) {
          histograms[i] = new tocsin.promql.histogram.Tally(histogram).multiply(-1).compact();
        } else {
          out[i] = -input.values()[i];
        }
      }
      Vector result = run.held(input.with(out, histograms));
      return unnamed.apply(run, result, false);
    };
  }
}
