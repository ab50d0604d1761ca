package tocsin.promql.eval;

import java.util.List;
import org.jspecify.annotations.Nullable;
import tocsin.labels.Labels;
import tocsin.labels.Quoting;
import tocsin.promql.histogram.ClassicHistogram;
import tocsin.promql.histogram.NativeHistograms;
import tocsin.promql.value.FloatHistogram;

/// Computes a number from each classic or native histogram at each step.
final class HistogramCall {
  /// The cost of sorting one bucket, in samples.
  private static final long BUCKET = 5;

  private final boolean delayed;
  private final int position;
  private final Relabel.Cache names;
  private @Nullable HistogramGroups groups;

  HistogramCall(boolean delayed, int position) {
    this.delayed = delayed;
    this.position = position;
    Relabel.Rule unnamed = Relabel.unnamed(delayed);
    this.names =
        new Relabel.Cache((labels, drops) ->
            unnamed.name(labels.without(List.of(HistogramGroups.BUCKET)), drops));
  }

  interface Statistic {
    double ofClassic(ClassicHistogram histogram, int step, String metric);

    double ofNative(FloatHistogram histogram, int step, NativeHistograms.Remarks remarks);
  }

  /// The annotation suffix that names the metric, if the row has a name.
  private String metric(Labels labels) {
    String name = labels.get(Labels.METRIC_NAME);
    return name.isEmpty() ? "" : " for metric name " + Quoting.quote(name);
  }

  Vector ask(Run run, Vector input, String function, Statistic question) {
    HistogramGroups found = groups;
    if (found == null || !found.areOf(input.shape())) {
      found = new HistogramGroups(input.shape(), run.budget());
      groups = found;
    }
    int steps = input.steps();
    double[] out = Vector.none(run.budget().room(found.count(), steps));
    var asking = new Evaluation(run, input, found, function, question);
    asking.checkBounds();
    for (int group = 0; group < found.count(); group++) {
      asking.of(group, out);
    }
    var answers = new Vector(found.shape(), steps, out);
    return names.apply(run, run.held(answers), !delayed);
  }

  private final class Evaluation {
    private final Run run;
    private final Vector input;
    private final HistogramGroups found;
    private final String function;
    private final Statistic question;
    private final int steps;
    private final ClassicHistogram classic = new ClassicHistogram();

    private Evaluation(
        Run run, Vector input, HistogramGroups found, String function, Statistic question) {
      this.run = run;
      this.input = input;
      this.found = found;
      this.function = function;
      this.question = question;
      this.steps = input.steps();
    }

    private void checkBounds() {
      for (int row = 0; row < input.rows(); row++) {
        for (int i = row * steps; found.isMalformed(row) && i < (row + 1) * steps; i++) {
          if (input.isFloat(i)) {
            warnMalformed(row);
            break;
          }
        }
      }
    }

    private void warnMalformed(int row) {
      Labels labels = input.shape().labels(row);
      run.notes()
          .warn(
              "bucket label \"le\" is missing or has a malformed value of "
                  + Quoting.quote(labels.get(HistogramGroups.BUCKET))
                  + metric(labels),
              position);
    }

    /// Processes one group at a time, because its samples are adjacent in memory.
    private void of(int group, double[] out) {
      int[] buckets = found.buckets(group);
      int whole = found.nativeRow(group);
      String metric = metric(found.shape().labels(group));
      run.budget().work(BUCKET * (buckets.length + 1) * steps);
      for (int step = 0; step < steps; step++) {
        classic.clear();
        for (int row : buckets) {
          int index = row * steps + step;
          if (input.isFloat(index)) {
            classic.add(found.bound(row), input.values()[index]);
          }
        }
        int index = whole * steps + step;
        FloatHistogram histogram =
            whole >= 0 && input.isHistogram(index) ? input.histogram(index) : null;
        if (histogram != null || classic.size() > 0) {
          out[group * steps + step] = answer(histogram, step, metric);
        }
      }
    }

    private double answer(@Nullable FloatHistogram histogram, int step, String metric) {
      if (histogram == null) {
        return question.ofClassic(classic, step, metric);
      }
      if (classic.size() == 0) {
        return question.ofNative(histogram, step, remarks(metric));
      }
      run.notes().warn("vector contains a mix of classic and native histograms" + metric, position);
      return Vector.NONE;
    }

    private NativeHistograms.Remarks remarks(String metric) {
      return new NativeHistograms.Remarks() {
        @Override
        public void resultIsNaN() {
          say("input to " + function + " has NaN observations, result is NaN");
        }

        @Override
        public void skewedHigher() {
          say("input to " + function + " has NaN observations, result is skewed higher");
        }

        @Override
        public void excluded() {
          say(
              "input to histogram_fraction has NaN observations, which are excluded"
                  + " from all fractions");
        }

        private void say(String message) {
          run.notes().info(message + metric, position);
        }
      };
    }
  }
}
