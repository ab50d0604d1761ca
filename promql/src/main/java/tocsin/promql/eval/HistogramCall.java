package tocsin.promql.eval;

import org.jspecify.annotations.Nullable;

import tocsin.labels.Labels;
import tocsin.labels.Quoting;
import tocsin.promql.histogram.ClassicHistogram;
import tocsin.promql.histogram.NativeHistograms;
import tocsin.promql.value.FloatHistogram;

import java.util.List;

/// A function that asks each histogram, classic or native, for a number at each step.
final class HistogramCall {
    /// A bucket is sorted among the others.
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

    /// What is asked.
    interface Question {
        double ofClassic(ClassicHistogram histogram, int step, String metric);

        double ofNative(FloatHistogram histogram, int step, NativeHistograms.Remarks remarks);
    }

    /// The words that name the metric of a row, when its name is still there.
    private String metric(Labels labels) {
        String name = labels.get(Labels.METRIC_NAME);
        return name.isEmpty() ? "" : " for metric name " + Quoting.quote(name);
    }

    Vector ask(Run run, Vector input, String function, Question question) {
        HistogramGroups found = groups;
        if (found == null || !found.areOf(input.shape())) {
            found = new HistogramGroups(input.shape(), run.budget());
            groups = found;
        }
        int steps = input.steps();
        double[] out = Vector.none(run.budget().room(found.count(), steps));
        var asking = new Asking(run, input, found, function, question);
        asking.checkBounds();
        for (int group = 0; group < found.count(); group++) {
            asking.of(group, out);
        }
        var answers = new Vector(found.shape(), steps, out);
        return names.apply(run, run.held(answers), !delayed);
    }

    /// One evaluation.
    private final class Asking {
        private final Run run;
        private final Vector input;
        private final HistogramGroups found;
        private final String function;
        private final Question question;
        private final int steps;
        private final ClassicHistogram classic = new ClassicHistogram();

        private Asking(
                Run run, Vector input, HistogramGroups found, String function, Question question) {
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

        /// The buckets of a group lie side by side in time, so that a group is done with before the
        /// next.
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
            run.notes()
                    .warn(
                            "vector contains a mix of classic and native histograms" + metric,
                            position);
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
