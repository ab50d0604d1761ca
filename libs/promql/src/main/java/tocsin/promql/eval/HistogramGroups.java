package tocsin.promql.eval;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tocsin.labels.Labels;
import tocsin.promql.maths.GoNumber;

/// Which rows are buckets of one classic histogram, by their labels but `le`, and which row may be
/// the native histogram of the same labels. Found once for a shape.
final class HistogramGroups {
  static final String BUCKET = "le";

  private final Shape input;
  private final double[] bounds;
  private final boolean[] malformed;
  private final Shape shape;
  private final int[][] buckets;
  private final int[] natives;

  private static final class Finding {
    private final Shape.Builder keys = new Shape.Builder();
    private final Map<Labels, Integer> places = new HashMap<>();

    private int place(Labels key, boolean drops) {
      Integer place = places.putIfAbsent(key, keys.size());
      return place == null ? keys.add(key, drops) : place;
    }
  }

  HistogramGroups(Shape input, Budget budget) {
    this.input = input;
    int size = input.size();
    int[] ofBucket = new int[size];
    int[] ofNative = new int[size];
    bounds = new double[size];
    malformed = new boolean[size];
    budget.reserveLabels(size);
    var finding = new Finding();
    for (int row = 0; row < size; row++) {
      budget.compareLabels(1);
      Labels labels = input.labels(row);
      Double bound = GoNumber.parse(labels.get(BUCKET));
      malformed[row] = bound == null || bound.isNaN();
      bounds[row] = bound == null ? Double.NaN : bound;
      ofBucket[row] = finding.place(labels.without(List.of(BUCKET)), input.drops(row));
      ofNative[row] = finding.place(labels, input.drops(row));
    }
    shape = finding.keys.build();
    natives = new int[shape.size()];
    Arrays.fill(natives, -1);
    for (int row = 0; row < size; row++) {
      natives[ofNative[row]] = row;
    }
    buckets = sorted(ofBucket);
  }

  /// Sorts the buckets of each group by bound, stably.
  private int[][] sorted(int[] groups) {
    List<List<Integer>> rows = new ArrayList<>();
    for (int group = 0; group < shape.size(); group++) {
      rows.add(new ArrayList<>());
    }
    for (int row = 0; row < groups.length; row++) {
      if (!malformed[row]) {
        rows.get(groups[row]).add(row);
      }
    }
    int[][] sorted = new int[rows.size()][];
    for (int group = 0; group < sorted.length; group++) {
      List<Integer> of = rows.get(group);
      of.sort(Comparator.comparingDouble(row -> bounds[row]));
      sorted[group] = of.stream().mapToInt(Integer::intValue).toArray();
    }
    return sorted;
  }

  boolean areOf(@Nullable Shape other) {
    return input == other;
  }

  int count() {
    return shape.size();
  }

  /// The rows that are buckets of a group, by their bounds.
  int[] buckets(int group) {
    return buckets[group];
  }

  /// The row that is the native histogram of a group where it holds histograms; below zero when
  /// there is none.
  int nativeRow(int group) {
    return natives[group];
  }

  double bound(int row) {
    return bounds[row];
  }

  boolean isMalformed(int row) {
    return malformed[row];
  }

  /// The labels of each group, `le` of native histograms included.
  Shape shape() {
    return shape;
  }
}
