package tocsin.storage.otlp;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.NavigableMap;
import java.util.TreeMap;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.promql.source.SeriesSource;
import tocsin.promql.source.SourceException;
import tocsin.promql.value.FloatHistogram;
import tocsin.promql.value.SampleBuffer;
import tocsin.promql.value.StaleMarker;

/// Reads the running totals of a delta series, which are simply its samples.
record StoredTotals(SeriesSource store) {
  /// A series that was silent for longer starts from zero. A longer period would read blocks.
  private static final Duration MAX_SILENCE = Duration.ofHours(1);

  /// The totals of a series from `from` on, and the last one before.
  record Lookup(Labels series, long from) {}

  /// Returns the totals by timestamp.
  NavigableMap<Long, Total> read(Lookup lookup) throws IOException {
    var matchers = new ArrayList<Matcher>();
    lookup.series().forEachLabel((name, value) -> matchers.add(Matcher.equal(name, value)));
    long oldest = lookup.from() - MAX_SILENCE.toMillis();
    var totals = new TreeMap<Long, Total>();
    try (var selector = store.prepare(matchers)) {
      for (SeriesSource.Series series : selector.select(oldest, Long.MAX_VALUE).series()) {
        if (series.labels().equals(lookup.series())) {
          var samples = new SampleBuffer();
          series.last(oldest, lookup.from() - 1, samples);
          series.read(lookup.from() - 1, Long.MAX_VALUE, samples);
          addAll(samples, totals);
        }
      }
    } catch (SourceException e) {
      throw new IOException(
          "reading the total of " + lookup.series() + " failed: " + e.getMessage(), e);
    }
    return totals;
  }

  private static void addAll(SampleBuffer samples, NavigableMap<Long, Total> totals) {
    for (int i = 0; i < samples.size(); i++) {
      FloatHistogram histogram = samples.histogram(i);
      if (!StaleMarker.is(histogram == null ? samples.value(i) : histogram.sum())) {
        totals.put(
            samples.timestamp(i), new Total(histogram == null ? samples.value(i) : 0, histogram));
      }
    }
  }
}
