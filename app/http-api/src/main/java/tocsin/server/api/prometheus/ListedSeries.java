package tocsin.server.api.prometheus;

import java.util.List;
import tocsin.promql.source.CancellationCheck;
import tocsin.promql.source.SeriesSource;
import tocsin.promql.source.SourceException;
import tocsin.server.http.ListingMemory;

/// Selects series for a listing, within the request's memory.
final class ListedSeries implements CancellationCheck {
  /// A series in the selection and in the sorted result.
  private static final long SERIES_BYTES = 64;

  /// Reserves from the current request's memory.
  static final CancellationCheck MEMORY = new ListedSeries();

  private ListedSeries() {}

  static List<SeriesSource.Series> select(
      SeriesSource.Selector selector, long fromExclusive, long toInclusive) throws SourceException {
    List<SeriesSource.Series> series = selector.select(fromExclusive, toInclusive, MEMORY).series();
    ListingMemory.reserve(SERIES_BYTES * series.size());
    return series;
  }

  @Override
  public void spend(long work) {}

  @Override
  public void reserve(long bytes) {
    ListingMemory.reserve(bytes);
  }
}
