package tocsin.promql.eval;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tocsin.labels.LabelNames;
import tocsin.labels.Labels;
import tocsin.labels.Quoting;
import tocsin.promql.ast.Expr;
import tocsin.promql.ast.Printer;
import tocsin.promql.histogram.HistogramText;
import tocsin.promql.value.FloatHistogram;

/// `count_values`: a row for each value of each group.
final class CountValues {
  /// The cost of one lookup, in samples.
  private static final long WORK = 5;

  /// The text of a value, its lookup entry and its result series.
  private static final long VALUE_BYTES = 256;

  private final Vector input;
  private final Grouping grouping;
  private final Budget budget;
  private final String label;

  CountValues(Vector input, Grouping grouping, Budget budget, Expr.Aggregate node) {
    this.input = input;
    this.grouping = grouping;
    this.budget = budget;
    this.label =
        node.parameter()
            .map(Expr::bare)
            .map(each -> each instanceof Expr.StringLiteral(var text, _) ? text : "")
            .orElse("");
    if (!LabelNames.isUtf8(label)) {
      throw new QueryException("invalid label name " + Quoting.quote(label));
    }
  }

  /// Rows of the result, one for each value of each group, in the order in which they are met.
  private final class Rows {
    private final Map<Labels, Integer> places = new LinkedHashMap<>();
    private final List<Map<Long, Integer>> floats = new ArrayList<>();
    private final boolean inColumns;

    /// @param inColumns whether each row reserves memory for all steps
    private Rows(boolean inColumns) {
      this.inColumns = inColumns;
      for (int group = 0; group < grouping.groups(); group++) {
        floats.add(new HashMap<>());
      }
    }

    /// Caches by float value, to avoid building labels again.
    private int of(int group, int index) {
      if (input.histogram(index) != null) {
        return named(group, index);
      }
      long bits = Double.doubleToRawLongBits(input.values()[index]);
      Integer known = floats.get(group).get(bits);
      if (known != null) {
        return known;
      }
      int place = named(group, index);
      floats.get(group).put(bits, place);
      return place;
    }

    private int named(int group, int index) {
      Labels labels = grouping.output().labels(group).with(label, text(index));
      budget.labels(1);
      budget.allocate(VALUE_BYTES);
      Integer place = places.putIfAbsent(labels, places.size());
      if (place != null) {
        return place;
      }
      // There may be as many columns as samples.
      budget.room(places.size(), inColumns ? input.steps() : 1);
      return places.size() - 1;
    }

    /// The row of each sample; -1 where there is none.
    private int[] ofSamples() {
      int steps = input.steps();
      budget.allocate(2L * Integer.BYTES * input.values().length);
      int[] found = new int[input.values().length];
      for (int row = 0; row < input.rows(); row++) {
        int group = grouping.of()[row];
        budget.work(WORK * steps);
        for (int i = row * steps; i < (row + 1) * steps; i++) {
          found[i] = input.has(i) ? of(group, i) : -1;
        }
      }
      return found;
    }
  }

  /// The series of the result, in no order.
  List<Result.Series> series(Grid grid) {
    var rows = new Rows(false);
    int[] places = rows.ofSamples();
    int[] starts = starts(places, rows.places.size());
    int size = starts[rows.places.size()];
    budget.hold(size);
    budget.allocate((long) size * Long.BYTES);
    long[] times = new long[size];
    double[] counts = new double[size];
    int[] next = starts.clone();
    inOrderOfTime(
        places,
        (place, step, isNew) -> {
          if (isNew) {
            times[next[place]] = grid.at(step);
            next[place]++;
          }
          counts[next[place] - 1]++;
        });
    var series = new ArrayList<Result.Series>(rows.places.size());
    rows.places.forEach((labels, place) ->
        series.add(
            new Result.Series(
                labels,
                Points.of(times, counts, starts[place], starts[place + 1] - starts[place]))));
    return series;
  }

  /// The start offset of each row's samples, followed by the total.
  private int[] starts(int[] places, int rows) {
    int[] starts = new int[rows + 1];
    inOrderOfTime(places, (place, _, isNew) -> starts[place + 1] += isNew ? 1 : 0);
    for (int i = 1; i <= rows; i++) {
      starts[i] += starts[i - 1];
    }
    return starts;
  }

  private interface Visitor {
    /// @param isNew whether it is the first sample of its row at the step
    void visit(int place, int step, boolean isNew);
  }

  private void inOrderOfTime(int[] places, Visitor visitor) {
    int[] lastStep = new int[places.length];
    Arrays.fill(lastStep, -1);
    for (int step = 0; step < input.steps(); step++) {
      budget.work(input.rows());
      for (int i = step; i < places.length; i += input.steps()) {
        int place = places[i];
        if (place >= 0) {
          visitor.visit(place, step, lastStep[place] != step);
          lastStep[place] = step;
        }
      }
    }
  }

  Vector count() {
    int steps = input.steps();
    var rows = new Rows(true);
    int[] places = rows.ofSamples();
    double[] counts = Vector.none(budget.room(rows.places.size(), steps));
    for (int i = 0; i < places.length; i++) {
      budget.cell(i);
      if (places[i] >= 0) {
        int cell = places[i] * steps + i % steps;
        counts[cell] = Vector.isNone(counts[cell]) ? 1 : counts[cell] + 1;
      }
    }
    return new Vector(Shape.of(List.copyOf(rows.places.keySet())), steps, counts);
  }

  private String text(int index) {
    FloatHistogram histogram = input.histogram(index);
    return histogram == null
        ? Printer.number(input.values()[index])
        : HistogramText.text(histogram);
  }
}
