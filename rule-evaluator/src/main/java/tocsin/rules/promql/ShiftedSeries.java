package tocsin.rules.promql;

import tocsin.labels.Labels;
import tocsin.promql.source.SeriesSource.Series;
import tocsin.promql.source.SourceException;
import tocsin.promql.value.SampleBuffer;
import tocsin.promql.value.StaleMarker;

/// An overdue series, moved forward by the whole intervals that it has missed. Range functions then
/// give the value that they had when it was last on time. All times are in milliseconds.
///
/// @param at the evaluation time; samples after it cannot be overdue
record ShiftedSeries(Series series, long interval, long at, long tolerance) implements Series {
    @Override
    public Labels labels() {
        return series.labels();
    }

    @Override
    public void read(long fromExclusive, long toInclusive, SampleBuffer into)
            throws SourceException {
        long shift = shift(Math.min(at, toInclusive), into);
        int first = into.size();
        series.readAgain(fromExclusive - shift, toInclusive - shift, into);
        long[] timestamps = into.timestamps();
        for (int i = first; i < into.size(); i++) {
            timestamps[i] += shift;
        }
    }

    /// Keeps the sample's real timestamp, for `timestamp()`.
    @Override
    public void last(long fromExclusive, long toInclusive, SampleBuffer into)
            throws SourceException {
        series.last(Math.min(fromExclusive, at - tolerance), toInclusive, into);
    }

    private long shift(long end, SampleBuffer output) throws SourceException {
        SampleBuffer newest = output.size() == 0 ? output : new SampleBuffer();
        series.last(at - tolerance, end, newest);
        long age =
                newest.size() == 0 || StaleMarker.is(newest.value(0))
                        ? 0
                        : end - newest.timestamp(0);
        newest.clear();
        return SeriesCadence.isOverdue(age, interval) ? age - age % interval : 0;
    }
}
