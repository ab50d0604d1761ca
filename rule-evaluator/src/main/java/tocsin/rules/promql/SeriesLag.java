package tocsin.rules.promql;

import tocsin.promql.value.SampleBuffer;
import tocsin.promql.value.StaleMarker;

import java.util.stream.IntStream;

/// Tells from the timestamps of a series whether samples are missing. Times are in milliseconds.
final class SeriesLag {
    private SeriesLag() {}

    /// The length of a gap at the end of a series, or of one that ended after `windowStart`. It is
    /// 0 if there is none; a stale marker shows that no sample is missing.
    ///
    /// @param samples at least one, and none after `at`
    /// @param recent only later samples give the usual interval. So a rewind judges the same
    ///   samples as the first evaluation did, however many older ones it has read
    static long of(SampleBuffer samples, long recent, long windowStart, long at) {
        int last = samples.size() - 1;
        long interval = interval(samples, recent);
        long age = at - samples.timestamp(last);
        // Beyond 110% of the interval, `rate()` stops extrapolating to the end of its range.
        if (!StaleMarker.is(samples.value(last)) && age > interval + interval / 10) {
            return age;
        }
        for (int i = last; i > 0 && samples.timestamp(i) > windowStart; i--) {
            long gap = samples.timestamp(i) - samples.timestamp(i - 1);
            if (gap > interval + interval / 2 && !StaleMarker.is(samples.value(i - 1))) {
                return gap;
            }
        }
        return 0;
    }

    /// The lower median of the times between the samples after `recent`; 0 for fewer than two.
    private static long interval(SampleBuffer samples, long recent) {
        long[] gaps =
                IntStream.range(1, samples.size())
                        .filter(i -> samples.timestamp(i - 1) > recent)
                        .mapToLong(i -> samples.timestamp(i) - samples.timestamp(i - 1))
                        .sorted()
                        .toArray();
        return gaps.length == 0 ? 0 : gaps[(gaps.length - 1) / 2];
    }
}
