package tocsin.promql.eval;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tocsin.labels.Labels;
import tocsin.promql.value.FloatHistogram;
import tocsin.promql.value.SampleBuffer;

/// The results of a subquery's inner expression, kept between evaluations. Steps are numbered by
/// their time divided by the step, and each row is a ring of them.
final class SubquerySteps {
  private static final int ROW_BYTES = 256;
  private static final Comparator<Row> ORDER =
      Comparator.<Row, Labels>comparing(row -> row.key.labels())
          .thenComparing(row -> row.key.drops());

  private final long step;
  private final int capacity;
  private final Map<Shape.Row, Row> byKey = new HashMap<>();
  private List<Row> rows = List.of();
  private Shape shape = Shape.EMPTY;
  private boolean rowsChanged;
  private long histogramBytes;
  private long inputSeries;

  /// The newest step that may have read a sample.
  private long lastWithInput = Long.MIN_VALUE;

  /// The steps in `[first, last]` are known.
  private long first;

  private long last = -1;

  private final class Row {
    private final Shape.Row key;
    private final double[] values = Vector.none(capacity);
    private @Nullable FloatHistogram @Nullable [] histograms;
    private int present;

    Row(Shape.Row key) {
      this.key = key;
    }

    void set(int cell, double value, @Nullable FloatHistogram histogram) {
      present += (Vector.isNone(values[cell]) ? 0 : -1) + (Vector.isNone(value) ? 0 : 1);
      values[cell] = value;
      if (histograms == null && histogram != null) {
        histograms = new FloatHistogram[capacity];
      }
      if (histograms != null) {
        histogramBytes += bytes(histogram) - bytes(histograms[cell]);
        histograms[cell] = histogram;
      }
    }
  }

  /// @param capacity the most steps that a window has
  SubquerySteps(long step, int capacity) {
    this.step = step;
    this.capacity = capacity;
  }

  /// Moves to a grid, and evaluates the steps that are new or may have changed.
  ///
  /// @return the time from which results may differ from those of the last call
  long update(Run run, VectorNode inner, Grid grid, long changedFrom) {
    long from = Math.floorDiv(grid.start(), step);
    long to = from + grid.steps() - 1;
    long keptFrom = Math.max(first, from);
    long keptTo = Math.min(Math.min(last, to), Math.ceilDiv(changedFrom, step) - 1);
    if (changedFrom <= keptFrom * step || keptTo < keptFrom) {
      keptFrom = from;
      keptTo = from - 1;
    }
    clear(run, first, Math.min(last, keptFrom - 1));
    clear(run, Math.max(first, keptTo + 1), last);
    long seriesBefore = run.budget().selectedSeries();
    evaluate(run, inner, from, keptFrom - 1);
    evaluate(run, inner, keptTo + 1, to);
    account(run.budget(), run.budget().selectedSeries() - seriesBefore);
    first = from;
    last = to;
    rowsChanged |= byKey.values().removeIf(row -> row.present == 0);
    if (rowsChanged) {
      sortRows(run);
    }
    return keptTo < keptFrom ? Long.MIN_VALUE : (keptTo + 1) * step;
  }

  /// Reports the input of the kept steps too. Otherwise the plan would seem to have lost its series
  /// and be rebuilt, and the rule would seem to have no data.
  private void account(Budget budget, long selected) {
    inputSeries = Math.max(inputSeries, selected);
    budget.select((int) (inputSeries - selected));
    budget.reuse(lastWithInput >= first ? 1 : 0);
  }

  private void clear(Run run, long from, long to) {
    for (int i = 0; from <= to && i < rows.size(); i++) {
      run.budget().work(to - from + 1);
      for (long each = from; each <= to; each++) {
        rows.get(i).set(Math.floorMod(each, capacity), Vector.NONE, null);
      }
    }
  }

  private void evaluate(Run run, VectorNode inner, long from, long to) {
    if (from > to) {
      return;
    }
    Grid grid = Grid.between(from * step, to * step, step);
    run.budget().room(1, grid.steps());
    long readBefore = run.budget().stats().samplesRead();
    Vector vector = inner.vector(run, grid);
    if (run.budget().stats().samplesRead() > readBefore) {
      lastWithInput = Math.max(lastWithInput, to);
    }
    run.budget().compareLabels(vector.rows());
    for (int i = 0; i < vector.rows(); i++) {
      if (vector.isEmptyRow(i)) {
        continue;
      }
      Row row = row(vector.shape().row(i), run.budget());
      run.budget().work(grid.steps());
      for (int j = 0, index = i * grid.steps(); j < grid.steps(); j++, index++) {
        if (vector.has(index)) {
          int cell = Math.floorMod(from + j, capacity);
          row.set(cell, vector.values()[index], vector.histogram(index));
        }
      }
    }
  }

  private Row row(Shape.Row key, Budget budget) {
    Row row = byKey.get(key);
    if (row == null) {
      budget.allocate(rowBytes());
      row = new Row(key);
      byKey.put(key, row);
      rowsChanged = true;
    }
    return row;
  }

  private void sortRows(Run run) {
    rows = byKey.values().stream().sorted(run.budget().counting(ORDER)).toList();
    var builder = new Shape.Builder();
    rows.forEach(row -> builder.add(row.key.labels(), row.key.drops()));
    shape = builder.build();
    rowsChanged = false;
  }

  Shape shape() {
    return shape;
  }

  /// Appends the results of a row in a range to a buffer.
  void read(int index, long fromExclusive, long toInclusive, SampleBuffer into) {
    Row row = rows.get(index);
    long to = Math.min(last, Math.floorDiv(toInclusive, step));
    for (long i = Math.max(first, Math.floorDiv(fromExclusive, step) + 1); i <= to; i++) {
      int cell = Math.floorMod(i, capacity);
      FloatHistogram histogram = row.histograms == null ? null : row.histograms[cell];
      Subquery.add(into, i * step, row.values[cell], histogram);
    }
  }

  long bytes() {
    return rows.size() * rowBytes() + histogramBytes;
  }

  private long rowBytes() {
    return ROW_BYTES + (long) capacity * Double.BYTES;
  }

  private static long bytes(@Nullable FloatHistogram histogram) {
    return histogram == null ? 0 : 2L * Double.BYTES * MemoryCost.of(histogram);
  }
}
