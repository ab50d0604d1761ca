package tocsin.promql.window;

import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tocsin.promql.histogram.Histograms;
import tocsin.promql.value.FloatHistogram;
import tocsin.promql.value.SampleBuffer;

/// Consecutive stretches of one series, as columns. A stretch is a sample together with the omitted
/// samples before it, for which a [Summary] keeps what its function needs.
final class Stretches {
  private static final int OBJECT_BYTES = 112;
  private static final int HISTOGRAM_BYTES = 192;

  private final int width;

  long[] times;
  double[] values;

  /// The number of samples in each stretch.
  int[] counts;

  /// `width` numbers for each stretch.
  double[] sums;

  /// Null in a series of floats.
  private @Nullable FloatHistogram @Nullable [] histograms;

  /// The stretches in use are `[first, end)`.
  int first;

  int end;

  Stretches(int capacity, int width, boolean ofHistograms) {
    this.width = width;
    times = new long[capacity];
    values = new double[capacity];
    counts = new int[capacity];
    sums = new double[capacity * width];
    histograms = ofHistograms ? new FloatHistogram[capacity] : null;
  }

  int size() {
    return end - first;
  }

  int capacity() {
    return times.length;
  }

  boolean holdsHistograms() {
    return histograms != null;
  }

  FloatHistogram histogram(int index) {
    return Objects.requireNonNull(Objects.requireNonNull(histograms)[index]);
  }

  void replace(int index, FloatHistogram histogram) {
    Objects.requireNonNull(histograms)[index] = histogram;
  }

  /// The number of samples in all stretches.
  int samples() {
    int samples = 0;
    for (int i = first; i < end; i++) {
      samples += counts[i];
    }
    return samples;
  }

  /// Appends a stretch of one sample, whose sums the caller sets.
  void add(SampleBuffer samples, int index) {
    makeRoom();
    times[end] = samples.timestamp(index);
    values[end] = samples.value(index);
    counts[end] = 1;
    if (histograms != null) {
      histograms[end] = samples.histogram(index);
    }
    end++;
  }

  /// Appends a copy of a stretch, which may be one of this object's.
  void add(Stretches from, int index) {
    makeRoom();
    times[end] = from.times[index];
    values[end] = from.values[index];
    counts[end] = from.counts[index];
    for (int i = 0; i < width; i++) {
      sums[end * width + i] = from.sums[index * width + i];
    }
    if (histograms != null) {
      histograms[end] = from.histogram(index);
    }
    end++;
  }

  /// Replaces the last two stretches with the last, whose sums already cover both.
  void joinLastTwo() {
    int last = end - 1;
    counts[last] += counts[last - 1];
    end -= 2;
    add(this, last);
  }

  private void makeRoom() {
    if (end == times.length) {
      times = Arrays.copyOf(times, 2 * end);
      values = Arrays.copyOf(values, 2 * end);
      counts = Arrays.copyOf(counts, 2 * end);
      sums = Arrays.copyOf(sums, 2 * end * width);
      histograms = histograms == null ? null : Arrays.copyOf(histograms, 2 * end);
    }
  }

  /// Appends the last sample of each stretch to a buffer.
  void copyTo(SampleBuffer into) {
    for (int i = first; i < end; i++) {
      if (histograms == null) {
        into.add(times[i], values[i]);
      } else {
        into.add(times[i], histogram(i));
      }
    }
  }

  /// An estimate, which takes all histograms to be as large as the last.
  long bytes() {
    long each = Long.BYTES + Integer.BYTES + Double.BYTES * (1L + width);
    if (histograms != null && size() > 0) {
      each += HISTOGRAM_BYTES + 2L * Double.BYTES * Histograms.samples(histogram(end - 1));
    }
    return OBJECT_BYTES + each * capacity();
  }
}
