package tocsin.promql.window;

import tocsin.promql.histogram.Histograms;

/// Detects counter resets from decreasing values and start timestamps.
final class Counters {
  private Counters() {}

  /// Whether the start timestamp at `index` implies a reset since the previous sample.
  static boolean restarted(Window window, int index) {
    long started = window.startTimestamp(index);
    long time = window.times[index];
    long previous = window.times[index - 1];
    if (started == 0 || started >= time || started < previous) {
      return false;
    }
    if (started > previous) {
      return true;
    }
    long previousBegun = window.startTimestamp(index - 1);
    return previousBegun <= previous && previousBegun != 0 && previousBegun != previous;
  }

  static boolean isFloatReset(Window window, int index, boolean starts) {
    return window.values[index] < window.values[index - 1] || (starts && restarted(window, index));
  }

  static boolean isHistogramReset(Window window, int index) {
    return restarted(window, index)
        || Histograms.isReset(window.histogramAt(index), window.histogramAt(index - 1));
  }

  /// Warns if a start timestamp overlaps the previous sample.
  static void checkOverlaps(Window window) {
    if (!window.hasStartTimestamps()) {
      return;
    }
    for (int i = window.from + 1; i < window.to; i++) {
      long started = window.startTimestamp(i);
      boolean overlaps =
          started != 0 && started < window.times[i - 1] && started != window.startTimestamp(i - 1);
      if (overlaps) {
        window
            .notes()
            .warnCounted(
                "sample has start time that overlaps with previous sample"
                    + " timestamp for metric "
                    + tocsin.labels.Quoting.quote(
                        window.labels().get(tocsin.labels.Labels.METRIC_NAME)));
        return;
      }
    }
  }
}
