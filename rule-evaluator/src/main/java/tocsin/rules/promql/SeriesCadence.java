package tocsin.rules.promql;

import tocsin.labels.Labels;
import tocsin.promql.source.SeriesSource.Series;
import tocsin.promql.source.SourceException;
import tocsin.promql.value.SampleBuffer;
import tocsin.promql.value.StaleMarker;

import java.time.Duration;
import java.util.Arrays;

/// Follows how often one series gets a sample, to tell when the next one is overdue.
final class SeriesCadence {
    /// The interval is estimated from this many gaps between samples, or from at least two.
    private static final int GAPS = 8;

    private static final long ESTIMATE_LIFETIME_MILLIS = Duration.ofMinutes(10).toMillis();

    /// How much longer an estimate lasts while the series is on time.
    private static final long PUNCTUAL_EXTENSION_MILLIS = Duration.ofMinutes(50).toMillis();

    /// A series counts as streaming once this many evaluations have found a new sample. Nothing
    /// waits for series that were imported once.
    private static final int STREAMING_AFTER = 3;

    enum State {
        /// Ended by a stale marker, or without a sample within the tolerance.
        GONE,
        /// Exceeded the tolerance since the previous evaluation.
        EXPIRED,
        ON_TIME,
        /// A sample is missing, for no longer than the grace period.
        OVERDUE,
        LATE
    }

    private final Labels labels;
    private State state = State.GONE;
    private long newest = Long.MIN_VALUE;
    private long lastOnTime = Long.MIN_VALUE;
    private long estimateAfter = Long.MIN_VALUE;

    /// In milliseconds; 0 while unknown.
    private long interval;

    private boolean regular;
    private byte arrivals;

    SeriesCadence(Labels labels) {
        this.labels = labels;
    }

    Labels labels() {
        return labels;
    }

    State state() {
        return state;
    }

    long newest() {
        return newest;
    }

    long interval() {
        return interval;
    }

    /// Beyond 110% of the interval, `rate()` stops extrapolating to the end of its range.
    static boolean isOverdue(long age, long interval) {
        return interval > 0 && age > interval + interval / 10;
    }

    /// Continues a wait that began on another member or before a reload.
    void assumeStreaming() {
        arrivals = STREAMING_AFTER;
    }

    boolean isStreaming() {
        return regular && arrivals == STREAMING_AFTER;
    }

    boolean isLive() {
        return state != State.GONE && state != State.EXPIRED;
    }

    boolean isBehind() {
        return state != State.GONE && state != State.ON_TIME;
    }

    boolean isAwaited() {
        return state == State.LATE && isStreaming();
    }

    /// The last time for which no sample is missing, or which has been evaluated already.
    long completeThrough() {
        return Math.max(lastOnTime, newest + interval - 1);
    }

    /// Classifies the series at a time. All times are in milliseconds.
    void update(Series series, long at, long tolerance, long grace, SampleBuffer buffer)
            throws SourceException {
        // The common case needs only the series' time range, and decodes no sample.
        if (isStreaming()
                && at < estimateAfter + PUNCTUAL_EXTENSION_MILLIS
                && series.mayHold(at - interval, Long.MAX_VALUE)) {
            state = State.ON_TIME;
            lastOnTime = at;
            return;
        }
        buffer.clear();
        series.last(at - tolerance, at, buffer);
        if (buffer.size() == 0 || StaleMarker.is(buffer.value(0))) {
            state = buffer.size() == 0 && state == State.LATE ? State.EXPIRED : State.GONE;
            return;
        }
        if (buffer.timestamp(0) != newest) {
            newest = buffer.timestamp(0);
            arrivals = (byte) Math.min(STREAMING_AFTER, arrivals + 1);
            if (newest > estimateAfter) {
                estimate(series, buffer);
            }
        }
        if (isOverdue(at - newest - grace, interval)) {
            state = State.LATE;
        } else {
            state = isOverdue(at - newest, interval) ? State.OVERDUE : State.ON_TIME;
            lastOnTime = at;
        }
    }

    /// Uses quartiles, so that one outage or one extra sample does not change the result.
    private void estimate(Series series, SampleBuffer buffer) throws SourceException {
        buffer.clear();
        series.read(newest - ESTIMATE_LIFETIME_MILLIS, newest, buffer);
        int count = Math.min(GAPS, buffer.size() - 1);
        if (count < 2) {
            interval = 0;
            return;
        }
        long[] gaps = new long[count];
        int last = buffer.size() - 1;
        Arrays.setAll(gaps, i -> buffer.timestamp(last - i) - buffer.timestamp(last - i - 1));
        Arrays.sort(gaps);
        interval = gaps[count - 1 - count / 4];
        regular = count >= GAPS / 2 && 2 * interval <= 3 * gaps[count / 4];
        if (count == GAPS) {
            estimateAfter = newest + (regular ? ESTIMATE_LIFETIME_MILLIS : GAPS * interval);
        }
    }
}
