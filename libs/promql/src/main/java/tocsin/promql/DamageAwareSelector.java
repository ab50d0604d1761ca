package tocsin.promql;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tocsin.labels.Labels;
import tocsin.promql.source.SeriesSource.Selector;

/// A selector over a store whose reads skip damaged samples.
public interface DamageAwareSelector extends Selector {
  /// A series that has lost samples.
  ///
  /// @param labels empty if it may be any series
  /// @param since when reads began to skip them, if that is known
  record DamagedSeries(Labels labels, Optional<Instant> since) {}

  /// The matching series that have lost samples in a range. Reads nothing in an intact store.
  List<DamagedSeries> damaged(long fromExclusive, long toInclusive);

  /// Like [#damaged], for any selector.
  static List<DamagedSeries> damagedOf(
      @Nullable Selector selector, long fromExclusive, long toInclusive) {
    return selector instanceof DamageAwareSelector aware
        ? aware.damaged(fromExclusive, toInclusive)
        : List.of();
  }
}
