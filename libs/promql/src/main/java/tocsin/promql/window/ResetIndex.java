package tocsin.promql.window;

import java.util.Arrays;

/// Indexes the counter resets of a series, so that a sliding window scans each value once.
final class ResetIndex {
  private int[] at = new int[16];
  private int first;
  private int end;
  private int looked;
  private int lastFrom;

  void forget() {
    first = 0;
    end = 0;
    looked = 0;
    lastFrom = 0;
  }

  /// Adds the value before each reset in `[from, to)` to `sum`, in order.
  double add(double[] values, int from, int to, double sum) {
    if (from < lastFrom) {
      forget();
    }
    lastFrom = from;
    while (first < end && at[first] <= from) {
      first++;
    }
    look(values, Math.max(looked, from + 1), to);
    double total = sum;
    for (int i = first; i < end && at[i] < to; i++) {
      total += values[at[i] - 1];
    }
    return total;
  }

  private void look(double[] values, int from, int to) {
    for (int i = from; i < to; i++) {
      if (values[i] < values[i - 1]) {
        push(i);
      }
    }
    looked = Math.max(looked, to);
  }

  private void push(int index) {
    if (first == end) {
      first = 0;
      end = 0;
    }
    if (end == at.length) {
      at = Arrays.copyOf(at, 2 * end);
    }
    at[end++] = index;
  }
}
