package tocsin.rules.promql;

import tocsin.promql.value.SampleBuffer;
import tocsin.promql.value.StaleMarker;

import java.util.Arrays;
import java.util.stream.IntStream;

/// Tells from the timestamps of a series whether samples are missing. Times are in milliseconds.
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

    private SeriesLag() {}

    /// The newest gap of a series. A stale marker shows that no sample is missing, and one sample
    /// gives no interval.
    ///
    /// @param samples at least one, and none after `at`
    static Gap lastGap(SampleBuffer samples, long at) {
        int last = samples.size() - 1;
        if (last == 0) {
            return Gap.NONE;
        }
        long interval = interval(samples);
        long age = at - samples.timestamp(last);
        if (!StaleMarker.is(samples.value(last)) && age > interval) {
            return new Gap(age, at + 1);
        }
        for (int i = last; i > 0; i--) {
            long gap = samples.timestamp(i) - samples.timestamp(i - 1);
            if (gap > interval + interval / 2 && !StaleMarker.is(samples.value(i - 1))) {
                return new Gap(gap, samples.timestamp(i));
            }
        }
        return Gap.NONE;
    }

    /// The lower quartile of the times between the samples, or the part of it that divides them
    /// all. Most samples are then missing, as on one side of a partition.
    private static long interval(SampleBuffer samples) {
        long[] gaps =
                IntStream.range(1, samples.size())
                        .mapToLong(i -> samples.timestamp(i) - samples.timestamp(i - 1))
                        .sorted()
                        .toArray();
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
