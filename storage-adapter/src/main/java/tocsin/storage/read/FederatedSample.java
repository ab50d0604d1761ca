package tocsin.storage.read;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.promql.histogram.Histograms;
import tocsin.promql.source.CancellationCheck;
import tocsin.promql.source.SeriesSource;
import tocsin.promql.source.SourceException;
import tocsin.promql.value.FloatHistogram;
import tocsin.promql.value.SampleBuffer;
import tocsin.promql.value.StaleMarker;

/// The newest sample of a series: a float, or a native histogram if `histogram` is not null.
public record FederatedSample(
    Labels labels, long timestamp, double value, @Nullable FloatHistogram histogram) {
  private static final long SAMPLE_BYTES = 128;
  private static final long BUCKET_BYTES = 16;

  /// A metric type of the exposition formats.
  enum Type {
    UNTYPED,
    HISTOGRAM,
    GAUGE_HISTOGRAM
  }

  /// Returns the newest sample in `(after, until]` of each series that matches any selector,
  /// grouped by metric. Series that have ended are left out.
  public static List<FederatedSample> select(
      SeriesSource source,
      List<List<Matcher>> selectors,
      long after,
      long until,
      CancellationCheck memory)
      throws SourceException {
    var seen = new HashSet<Labels>();
    var found = new ArrayList<FederatedSample>();
    var buffer = new SampleBuffer();
    for (List<Matcher> matchers : selectors) {
      try (var selector = source.prepare(matchers)) {
        for (SeriesSource.Series series : selector.select(after, until, memory).series()) {
          buffer.clear();
          series.last(after, until, buffer);
          if (buffer.size() == 0) {
            continue;
          }
          var sample =
              new FederatedSample(
                  series.labels(), buffer.timestamp(0), buffer.value(0), buffer.histogram(0));
          if (!sample.isStale() && !sample.name().isEmpty() && seen.add(series.labels())) {
            memory.reserve(sample.size());
            found.add(sample);
          }
        }
      }
    }
    found.sort(Comparator.comparing(FederatedSample::name).thenComparing(FederatedSample::type));
    return found;
  }

  private boolean isStale() {
    return StaleMarker.is(histogram == null ? value : histogram.sum());
  }

  private long size() {
    return SAMPLE_BYTES + (histogram == null ? 0 : BUCKET_BYTES * Histograms.samples(histogram));
  }

  String name() {
    return labels.get(Labels.METRIC_NAME);
  }

  Type type() {
    if (histogram == null) {
      return Type.UNTYPED;
    }
    return histogram.counterResetHint() == FloatHistogram.CounterResetHint.GAUGE
        ? Type.GAUGE_HISTOGRAM
        : Type.HISTOGRAM;
  }

  boolean isSameFamily(FederatedSample other) {
    return name().equals(other.name()) && type() == other.type();
  }

  /// The labels without the name, and with the external ones that the series lacks. An empty
  /// `instance` keeps the scraper from adding its target's.
  SequencedMap<String, String> exposedLabels(Labels external) {
    var all = new LinkedHashMap<>(labels.toMap());
    external.forEachLabel(all::putIfAbsent);
    all.putIfAbsent("instance", "");
    all.remove(Labels.METRIC_NAME);
    return all;
  }

  /// The counts up to each custom bound of a histogram.
  static double[] cumulativeCounts(FloatHistogram histogram) {
    double[] counts = new double[histogram.customValues().length + 1];
    FloatHistogram.Spans spans = histogram.positiveSpans();
    int index = 0;
    int bucket = 0;
    for (int span = 0; span < spans.offsets().length; span++) {
      index += spans.offsets()[span];
      for (int i = 0; i < spans.lengths()[span]; i++) {
        counts[index++] = histogram.positiveBuckets()[bucket++];
      }
    }
    for (int i = 1; i < counts.length; i++) {
      counts[i] += counts[i - 1];
    }
    return counts;
  }
}
