package tocsin.promql;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import tocsin.labels.Matcher;
import tocsin.promql.source.ArrivalListener;
import tocsin.promql.source.SeriesSource;
import tocsin.promql.source.SourceException;

/// Unchanged series, together with what [SourceSeries] needs to find those of one source.
public record AttributedSeries(SeriesSource all, ExporterLabels.Lookup lookup)
    implements SeriesSource {
  /// The lookup of any series. Without one, only its labels decide the source of a series.
  public static ExporterLabels.Lookup lookupOf(SeriesSource series) {
    return series instanceof AttributedSeries attributed
        ? attributed.lookup
        : _ -> ExporterLabels.NONE;
  }

  @Override
  public Selector prepare(List<Matcher> matchers) {
    return all.prepare(matchers);
  }

  @Override
  public Optional<Set<String>> names(long fromExclusive, long toInclusive) throws SourceException {
    return all.names(fromExclusive, toInclusive);
  }

  @Override
  public Optional<Set<String>> values(String name, long fromExclusive, long toInclusive)
      throws SourceException {
    return all.values(name, fromExclusive, toInclusive);
  }

  @Override
  public void watch(ArrivalListener listener) {
    all.watch(listener);
  }

  @Override
  public long oldestUnwatched() {
    return all.oldestUnwatched();
  }

  @Override
  public OptionalLong revision() {
    return all.revision();
  }

  @Override
  public long oldestChange(long revision, long fromExclusive) {
    return all.oldestChange(revision, fromExclusive);
  }
}
