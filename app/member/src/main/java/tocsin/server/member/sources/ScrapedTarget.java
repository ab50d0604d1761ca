package tocsin.server.member.sources;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import tocsin.labels.Labels;
import tocsin.promql.WithoutOwnSeries;
import tocsin.promql.source.SeriesSource;
import tocsin.promql.source.SourceException;
import tocsin.promql.value.SampleBuffer;
import tocsin.promql.value.StaleMarker;
import tocsin.storage.ha.SharedRequests;

/// What the last samples of an `up` say. Times are in epoch milliseconds.
///
/// @param last the time of its last sample
/// @param interval the time before that since the previous one; 0 if there is none
/// @param hasEnded whether its last sample is a stale marker
record ScrapedTarget(
    SeriesSource.Series series, Labels labels, long last, long interval, boolean hasEnded) {
  private static final long MAX_INTERVAL = Duration.ofHours(1).toMillis();

  /// The targets with a sample in a range, without the members themselves. Blocks.
  static List<ScrapedTarget> read(SeriesSource.Selector up, long from, long to)
      throws SourceException {
    var found = new ArrayList<ScrapedTarget>();
    var samples = new SampleBuffer();
    for (SeriesSource.Series series : up.select(from, to).series()) {
      samples.clear();
      series.last(from, to, samples);
      if (samples.size() > 0 && !WithoutOwnSeries.isOwnUp(series.labels())) {
        long last = samples.timestamp(0);
        boolean hasEnded = StaleMarker.is(samples.value(0));
        samples.clear();
        series.last(last - MAX_INTERVAL, last - 1, samples);
        long interval = samples.size() == 0 ? 0 : last - samples.timestamp(0);
        found.add(new ScrapedTarget(series, series.labels(), last, interval, hasEnded));
      }
    }
    return found;
  }

  long id() {
    return SharedRequests.idOf(labels);
  }

  /// Whether it has a sample in a range. Blocks.
  boolean hasSample(long from, long to) throws SourceException {
    var samples = new SampleBuffer();
    series.last(from, to, samples);
    return samples.size() > 0;
  }
}
