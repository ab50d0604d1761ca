package tocsin.promql.eval;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import tocsin.promql.value.FloatHistogram;
import tocsin.promql.value.SampleBuffer;

/// Samples in one array, indexed by `row * steps + step`. A missing sample is [#NONE], and a
/// histogram has the value 0. Immutable once returned.
///
/// @param order the row order of an instant result, or null for the stored order
record Vector(
    Shape shape,
    int steps,
    double[] values,
    @Nullable FloatHistogram @Nullable [] histograms,
    int @Nullable [] order) {

  /// No sample.
  static final double NONE = SampleBuffer.NO_VALUE;

  private static final long NONE_BITS = Double.doubleToRawLongBits(NONE);

  Vector(Shape shape, int steps, double[] values) {
    this(shape, steps, values, null, null);
  }

  static Vector empty(int steps) {
    return new Vector(Shape.EMPTY, steps, new double[0]);
  }

  static boolean isNone(double value) {
    return Double.doubleToRawLongBits(value) == NONE_BITS;
  }

  static double[] none(int size) {
    double[] values = new double[size];
    Arrays.fill(values, NONE);
    return values;
  }

  int rows() {
    return shape.size();
  }

  boolean has(int index) {
    return !isNone(values[index]);
  }

  @Nullable FloatHistogram histogram(int index) {
    return histograms == null ? null : histograms[index];
  }

  boolean isFloat(int index) {
    return !isNone(values[index]) && (histograms == null || histograms[index] == null);
  }

  boolean isHistogram(int index) {
    return histograms != null && !isNone(values[index]) && histograms[index] != null;
  }

  boolean isEmptyRow(int row) {
    for (int i = row * steps; i < (row + 1) * steps; i++) {
      if (!isNone(values[i])) {
        return false;
      }
    }
    return true;
  }

  /// Which steps have any sample.
  boolean[] present(Budget budget) {
    boolean[] present = new boolean[steps];
    for (int row = 0; row < rows(); row++) {
      budget.work(steps);
      for (int i = 0; i < steps; i++) {
        present[i] |= !isNone(values[row * steps + i]);
      }
    }
    return present;
  }

  Vector with(Shape newShape) {
    return new Vector(newShape, steps, values, histograms, order);
  }

  Vector with(double[] newValues, @Nullable FloatHistogram @Nullable [] newHistograms) {
    return new Vector(shape, steps, newValues, newHistograms, order);
  }

  Vector inOrder(int[] newOrder) {
    return new Vector(shape, steps, values, histograms, newOrder);
  }
}
