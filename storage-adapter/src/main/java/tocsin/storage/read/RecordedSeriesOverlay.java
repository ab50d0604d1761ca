package tocsin.storage.read;

import java.nio.channels.Selector;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.promql.Merging;
import tocsin.promql.source.CancellationCheck;
import tocsin.promql.source.SeriesSource;
import tocsin.promql.source.SeriesSource.Selection;
import tocsin.promql.source.SeriesSource.Series;
import tocsin.promql.source.SourceException;
import tocsin.promql.value.SampleBuffer;

/// A read-only storage together with the series that its rules record in the embedded store. Other
/// local series stay hidden, so that a rule on `up` does not see this member's self-scrape.
public final class RecordedSeriesOverlay implements SeriesSource {
  private final SeriesSource storage;
  private final SeriesSource local;
  private final Supplier<Set<String>> recordedNames;

  /// Creates an overlay.
  ///
  /// @param recordedNames the metric names that the storage's rules currently write
  public RecordedSeriesOverlay(
      SeriesSource storage, SeriesSource local, Supplier<Set<String>> recordedNames) {
    this.storage = storage;
    this.local = local;
    this.recordedNames = recordedNames;
  }

  @Override
  public Selector prepare(List<Matcher> matchers) {
    Selector stored = storage.prepare(matchers);
    Selector recorded = local.prepare(matchers);
    return new Selector() {
      @Override
      public Selection select(
          long fromExclusive, long toInclusive, CancellationCheck cancellationCheck)
          throws SourceException {
        Selection selection = stored.select(fromExclusive, toInclusive, cancellationCheck);
        Set<String> names = recordedNames.get();
        List<Series> own =
            recorded.select(fromExclusive, toInclusive, cancellationCheck).series().stream()
                .filter(series -> names.contains(series.labels().get(Labels.METRIC_NAME)))
                .toList();
        return own.isEmpty() ? selection : merge(selection, own);
      }

      @Override
      public boolean isOutdated() {
        return recorded.isOutdated();
      }

      @Override
      public void close() {
        stored.close();
        recorded.close();
      }
    };
  }

  private static Selection merge(Selection stored, List<Series> recorded) {
    var byLabels = new TreeMap<Labels, Series>();
    recorded.forEach(series -> byLabels.put(series.labels(), series));
    stored.series().forEach(series -> byLabels.merge(series.labels(), series, Merged::new));
    return new Selection(List.copyOf(byLabels.values()), stored.warnings());
  }

  /// A series that both have, for example because its rule used to run in the other server.
  private record Merged(Series recorded, Series stored) implements Series {
    @Override
    public Labels labels() {
      return recorded.labels();
    }

    @Override
    public void read(long fromExclusive, long toInclusive, SampleBuffer into)
        throws SourceException {
      var first = new SampleBuffer();
      var second = new SampleBuffer();
      recorded.read(fromExclusive, toInclusive, first);
      stored.read(fromExclusive, toInclusive, second);
      Merging.merge(first, second, into);
    }
  }
}
