package tocsin.promql.eval;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import tocsin.labels.Labels;
import tocsin.promql.source.SeriesSource.Series;

/// The labels of a vector's rows. **The same instance means the same rows**, so groups, join tables
/// and relabelings are cached by identity until the set of series changes.
final class Shape {
  static final Shape EMPTY = new Shape(new Labels[0], new boolean[0]);

  private final IntFunction<Labels> labels;
  private final boolean[] drops;

  /// @param drops rows that lose their metric name at the end of the query
  Shape(Labels[] labels, boolean[] drops) {
    this(row -> labels[row], drops);
  }

  private Shape(IntFunction<Labels> labels, boolean[] drops) {
    this.labels = labels;
    this.drops = drops;
  }

  /// Asks the series each time, because those of a view derive their labels.
  static Shape of(Series[] series) {
    return new Shape(row -> series[row].labels(), new boolean[series.length]);
  }

  static Shape of(List<Labels> labels) {
    return new Shape(labels.toArray(Labels[]::new), new boolean[labels.size()]);
  }

  static Shape of(Labels labels) {
    return of(List.of(labels));
  }

  int size() {
    return drops.length;
  }

  Labels labels(int row) {
    return labels.apply(row);
  }

  Supplier<Labels> lazyLabels(int row) {
    return () -> labels(row);
  }

  boolean drops(int row) {
    return drops[row];
  }

  /// Identifies a row across shapes.
  record Row(Labels labels, boolean drops) {}

  Row row(int row) {
    return new Row(labels(row), drops[row]);
  }

  static final class Builder {
    private final List<Labels> labels = new ArrayList<>();
    private final List<Boolean> drops = new ArrayList<>();

    int add(Labels row, boolean drop) {
      labels.add(row);
      drops.add(drop);
      return labels.size() - 1;
    }

    int size() {
      return labels.size();
    }

    Shape build() {
      boolean[] flags = new boolean[drops.size()];
      for (int i = 0; i < flags.length; i++) {
        flags[i] = drops.get(i);
      }
      return new Shape(labels.toArray(Labels[]::new), flags);
    }
  }
}
