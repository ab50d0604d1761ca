package tocsin.promql.window;

import java.util.function.Supplier;
import tocsin.labels.Labels;
import tocsin.promql.value.SampleBuffer;

/// One evaluation of a range function at one time, for one series after another.
public final class Evaluation {
  private static final int INITIAL_CAPACITY = 64;

  final String name;
  final long at;
  final long start;
  final long end;

  /// How many seconds `predict_linear` looks ahead.
  final double ahead;

  final Window window;
  private final RangeFunction function;
  private final SampleBuffer kept = new SampleBuffer();
  private final Stretches[] drafts = new Stretches[2];
  private Supplier<Labels> labels = () -> Labels.EMPTY;

  /// The time of the evaluation, and its window `(start, end]`.
  public record Times(long at, long start, long end) {}

  /// Begins an evaluation.
  ///
  /// @param function scans a window, and leaves a histogram result in it
  public Evaluation(String name, RangeFunction function, double ahead, Window window, Times times) {
    this.name = name;
    this.function = function;
    this.ahead = ahead;
    this.window = window;
    this.at = times.at();
    this.start = times.start();
    this.end = times.end();
  }

  /// Switches to another series.
  public void open(Supplier<Labels> series) {
    labels = series;
  }

  Labels labels() {
    return labels.get();
  }

  /// Scans all samples of the window.
  public double scan(SampleBuffer samples) {
    return scan(samples, 0);
  }

  /// Scans the samples that were not omitted.
  double scan(Stretches all) {
    kept.clear();
    all.copyTo(kept);
    return scan(kept, all.samples() - all.size());
  }

  private double scan(SampleBuffer samples, int omitted) {
    if (samples.size() == 0) {
      return RangeFunction.NONE;
    }
    window.open(samples, labels);
    window.move(0, at, start, end);
    window.see(0, samples.size(), omitted);
    return function.apply(window);
  }

  /// Empty stretches, which are valid until the next call.
  Stretches draft(Summary summary, boolean ofHistograms) {
    int kind = ofHistograms ? 1 : 0;
    if (drafts[kind] == null) {
      drafts[kind] = new Stretches(INITIAL_CAPACITY, summary.width(), ofHistograms);
    }
    drafts[kind].end = 0;
    return drafts[kind];
  }
}
