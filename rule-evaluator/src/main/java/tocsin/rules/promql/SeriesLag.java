package tocsin.rules.promql;

import java.util.Arrays;
import java.util.stream.IntStream;
import tocsin.labels.Labels;
import tocsin.promql.value.SampleBuffer;
import tocsin.promql.value.StaleMarker;
import tocsin.rules.group.Lateness;
import tocsin.rules.group.PushedExpression.InputSeries;
import tocsin.rules.time.RuleTiming;

/// Tells from the timestamps of a series whether samples are missing. Times are in milliseconds.
///
/// Scrapes are regular, so any longer gap shows a missing sample. cAdvisor's timestamps are not:
/// gaps of 11, 34 and 17 s are normal. Unless its gap is longer than jitter explains, such a series
/// only makes an alert wait for the first sample after its end.
final class SeriesLag {
  /// The usual gap is at most this many intervals. A smaller divisor is likely to be chance.
  private static final int MAX_MULTIPLE = 4;

  /// By how much of their interval the times of scrapes vary.
  private static final double PRECISION = 0.02;

  /// A time without samples.
  ///
  /// @param end the time of the next sample, or the earliest that it can have if it is overdue
  record Gap(long length, long end) {
    static final Gap NONE = new Gap(0, Long.MIN_VALUE / 2);
  }

  private final SampleBuffer samples;
  private final long interval;
  private final boolean regular;

  /// @param samples at least one
  SeriesLag(SampleBuffer samples) {
    this.samples = samples;
    long[] gaps =
        IntStream.range(1, samples.size())
            .mapToLong(i -> samples.timestamp(i) - samples.timestamp(i - 1))
            .sorted()
            .toArray();
    long usual = gaps.length == 0 ? 0 : interval(gaps);
    this.interval = usual;
    this.regular =
        2 * Arrays.stream(gaps).filter(gap -> isMultiple(gap, usual)).count() >= gaps.length;
  }

  /// What the samples up to `end` mean for a selector with an offset and a range.
  InputSeries describe(Labels labels, Lateness lateness, long end, long offset, long range) {
    Gap gap = lastGap(end);
    long newest = samples.timestamp(samples.size() - 1);
    boolean arriving = lateness == Lateness.BEHIND || (lateness == Lateness.JITTER && regular);
    boolean awaited = !hasEnded() && !regular && (lateness == Lateness.JITTER || isDue(end));
    return new InputSeries(
        labels,
        Math.max(gap.length(), awaited ? end - newest : 0),
        arriving ? Long.MAX_VALUE : gap.end() + offset + range,
        awaited ? newest + offset : Long.MAX_VALUE);
  }

  /// Whether the interval has passed since the newest sample.
  boolean isDue(long at) {
    return at - samples.timestamp(samples.size() - 1) > interval;
  }

  private boolean hasEnded() {
    return StaleMarker.is(samples.value(samples.size() - 1));
  }

  /// The newest gap of a series. A stale marker shows that no sample is missing, and one sample
  /// gives no interval.
  ///
  /// @param at not before the newest sample
  Gap lastGap(long at) {
    int last = samples.size() - 1;
    if (last == 0) {
      return Gap.NONE;
    }
    long jitter = regular ? 0 : RuleTiming.DEFAULT.rewinding().jitter().toMillis();
    long age = at - samples.timestamp(last);
    if (!hasEnded() && age > interval + jitter) {
      return new Gap(age, at + 1);
    }
    for (int i = last; i > 0; i--) {
      long gap = samples.timestamp(i) - samples.timestamp(i - 1);
      if (gap > interval + Math.max(interval / 2, jitter)
          && !StaleMarker.is(samples.value(i - 1))) {
        return new Gap(gap, samples.timestamp(i));
      }
    }
    return Gap.NONE;
  }

  /// The lower quartile of the sorted times between the samples, or the part of it that divides
  /// them all. Most samples are then missing, as on one side of a partition.
  private static long interval(long[] gaps) {
    long quartile = gaps[(gaps.length - 1) / 4];
    return IntStream.rangeClosed(1, MAX_MULTIPLE)
        .mapToLong(parts -> quartile / parts)
        .filter(part -> Arrays.stream(gaps).allMatch(gap -> isMultiple(gap, part)))
        .findFirst()
        .orElse(quartile);
  }

  private static boolean isMultiple(long gap, long interval) {
    double multiple = (double) gap / interval;
    return multiple > 0.5 && Math.abs(multiple - Math.rint(multiple)) < PRECISION;
  }
}
