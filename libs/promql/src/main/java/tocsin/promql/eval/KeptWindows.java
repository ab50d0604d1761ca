package tocsin.promql.eval;

import java.time.Duration;
import java.util.HashMap;
import org.jspecify.annotations.Nullable;
import tocsin.memory.MemoryLease;
import tocsin.promql.value.FloatHistogram;
import tocsin.promql.value.SampleBuffer;
import tocsin.promql.window.CondensedWindow;
import tocsin.promql.window.Evaluation;
import tocsin.promql.window.Window;

/// The condensed windows of one range function, by row. A series whose window is short, cannot be
/// condensed or does not fit into memory is scanned.
final class KeptWindows {
  /// The store has the newest samples decoded, and scanning this many is as cheap as a summary.
  private static final int FEW = 128;

  /// Longer windows reach into blocks, where even a few samples are expensive to read.
  private static final long LONG = Duration.ofHours(2).toMillis();

  private final MemoryLease memory;
  private Shape shape = Shape.EMPTY;
  private @Nullable CondensedWindow[] windows = {};
  private boolean isFull;

  KeptWindows(MemoryLease memory) {
    this.memory = memory;
  }

  /// Evaluates one step.
  ///
  /// @param window receives histogram results
  Vector evaluate(
      Run run,
      RangeNode.Ranges ranges,
      RangeNode.Updates updates,
      Evaluation evaluation,
      Window window) {
    follow(ranges.shape(), run.budget());
    double[] values = new double[run.budget().room(shape.size(), 1)];
    @Nullable FloatHistogram @Nullable [] histograms = null;
    isFull = false;
    long bytes = 0;
    for (int row = 0; row < values.length; row++) {
      evaluation.open(shape.lazyLabels(row));
      CondensedWindow kept = windows[row];
      if (kept != null && kept.move(evaluation, updates.changedFrom(), reader(updates, row))) {
        run.budget().reuse(kept.size());
        run.budget().look(kept.size());
        values[row] = kept.result(evaluation);
      } else {
        SampleBuffer samples = ranges.read(row);
        run.budget().look(samples.size());
        values[row] = evaluation.scan(samples);
        boolean pays = samples.size() > FEW || ranges.place().range() >= LONG;
        kept = pays ? condensed(samples, evaluation, bytes) : null;
        windows[row] = kept;
      }
      bytes += kept == null ? 0 : kept.bytes();
      FloatHistogram histogram = window.takeHistogram();
      if (histogram != null) {
        histograms = histograms == null ? new FloatHistogram[values.length] : histograms;
        histograms[row] = histogram;
        run.budget().histograms(histograms, row, 1);
      }
    }
    PlanCaches.resize(memory, bytes);
    return new Vector(shape, 1, values, histograms, null);
  }

  private static CondensedWindow.Reader reader(RangeNode.Updates updates, int row) {
    return (from, to) -> updates.read(row, from, to);
  }

  /// @param used the bytes of the earlier rows
  private @Nullable CondensedWindow condensed(
      SampleBuffer samples, Evaluation evaluation, long used) {
    CondensedWindow fresh = isFull ? null : CondensedWindow.of(samples, evaluation);
    if (fresh != null) {
      isFull = !memory.tryGrow(Math.max(0, used + fresh.bytes() - memory.size()));
    }
    return isFull ? null : fresh;
  }

  @SuppressWarnings("ReferenceEquality") // The same instance means the same rows.
  private void follow(Shape next, Budget budget) {
    if (next == shape) {
      return;
    }
    var known = new HashMap<Shape.Row, CondensedWindow>();
    for (int row = 0; row < windows.length; row++) {
      CondensedWindow kept = windows[row];
      if (kept != null) {
        known.put(shape.row(row), kept);
      }
    }
    shape = next;
    windows = new CondensedWindow[next.size()];
    budget.compareLabels(known.size());
    for (int row = 0; row < windows.length && !known.isEmpty(); row++) {
      windows[row] = known.remove(next.row(row));
    }
  }
}
