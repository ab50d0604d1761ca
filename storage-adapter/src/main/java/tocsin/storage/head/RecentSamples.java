package tocsin.storage.head;

import org.jspecify.annotations.Nullable;
import tocsin.promql.value.SampleBuffer;

/// Caches the newest decoded floats of a series for rules, which read almost the same range at
/// every evaluation. It is discarded when unused. Guarded by the series' lock.
final class RecentSamples {
  /// Ranges that end up to this many milliseconds before the newest sample are cached. Rules lag by
  /// their settle time and query offset.
  static final long MAX_LAG = 120_000;

  /// Longer ranges are not worth the memory.
  private static final int MAX_COUNT = 128;

  /// The number of appends without a read after which the cache is discarded.
  private static final int UNREAD = 60;

  private static final long UNSET = Long.MAX_VALUE;
  private static final int LONGEST = Integer.MAX_VALUE / 2;
  private static final int[] NO_TIMES = {};
  private static final double[] NO_VALUES = {};

  /// A span that is known to hold too many samples.
  private long tooLong;

  private boolean awaited = true;
  private long span;

  /// All samples after this time are cached, with timestamps relative to it.
  private long after = UNSET;

  private int[] times = NO_TIMES;
  private double[] values = NO_VALUES;
  private int size;
  private int unread;

  private RecentSamples(long tooLong) {
    this.tooLong = tooLong;
  }

  /// Returns an empty cache for the caller to fill, or null if the span is known to be too long.
  ///
  /// @param before the previous cache, which was too short
  /// @param span how far the caller looks back
  static @Nullable RecentSamples awaited(@Nullable RecentSamples before, long span) {
    long tooLong = before == null ? LONGEST : before.tooLong;
    return span > 0 && span < tooLong ? new RecentSamples(tooLong) : null;
  }

  /// Caches the samples of `read` from index `from` on.
  void fill(long fromExclusive, long wanted, SampleBuffer read, int from) {
    awaited = false;
    int count = read.size() - from;
    if (count > MAX_COUNT || read.hasHistograms()) {
      tooLong = wanted;
      return;
    }
    span = wanted + wanted / 8;
    after = fromExclusive;
    size = count;
    times = new int[room(count)];
    values = new double[room(count)];
    for (int i = 0; i < count; i++) {
      times[i] = (int) (read.timestamp(from + i) - after);
      values[i] = read.value(from + i);
    }
  }

  private static int room(int size) {
    return size + (size >> 2) + 2;
  }

  /// Appends a sample.
  ///
  /// @return whether the cache is still worth keeping
  boolean add(long timestamp, long bits) {
    if (awaited || ++unread > UNREAD) {
      return false;
    }
    if (after == UNSET) {
      return true;
    }
    if (timestamp - after > LONGEST) {
      return false;
    }
    if (size == times.length) {
      makeRoom(timestamp - span);
    }
    times[size] = (int) (timestamp - after);
    values[size++] = Double.longBitsToDouble(bits);
    return true;
  }

  /// Evicts samples that are older than the longest span read.
  private void makeRoom(long oldest) {
    int shift = (int) Math.max(0, oldest - after);
    int first = 0;
    while (first < size && times[first] <= shift) {
      first++;
    }
    int left = size - first;
    boolean grows = room(left) > times.length;
    int[] laterTimes = grows ? new int[room(left)] : times;
    double[] laterValues = grows ? new double[room(left)] : values;
    for (int i = 0; i < left; i++) {
      laterTimes[i] = times[first + i] - shift;
      laterValues[i] = values[first + i];
    }
    after += shift;
    times = laterTimes;
    values = laterValues;
    size = left;
  }

  /// Appends the samples in a range to a buffer.
  ///
  /// @return false, with nothing appended, if the cache does not cover the range
  boolean read(long fromExclusive, long toInclusive, SampleBuffer into) {
    if (fromExclusive < after) {
      return false;
    }
    unread = 0;
    long first = fromExclusive - after;
    long last = toInclusive - after;
    int from = 0;
    int end = size;
    while (end > 0 && times[end - 1] > last) {
      end--;
    }
    while (from < end && times[from] <= first) {
      from++;
    }
    into.add(after, times, values, from, end);
    return true;
  }
}
