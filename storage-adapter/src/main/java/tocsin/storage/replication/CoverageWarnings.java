package tocsin.storage.replication;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tocsin.labels.Matcher;
import tocsin.promql.source.CancellationCheck;
import tocsin.promql.source.SeriesSource;
import tocsin.promql.source.SourceException;
import tocsin.rules.SampleCoverage;
import tocsin.storage.local.LocalStore;

/// Adds a warning to queries that read a time range for which the store is incomplete.
public final class CoverageWarnings implements SeriesSource {
  private final SeriesSource store;
  private final SampleCoverage coverage;

  /// Wraps a store.
  public CoverageWarnings(SeriesSource store, SampleCoverage coverage) {
    this.store = store;
    this.coverage = coverage;
  }

  @Override
  public Selector prepare(List<Matcher> matchers) {
    Selector selector = store.prepare(matchers);
    return new Selector() {
      @Override
      public Selection select(
          long fromExclusive, long toInclusive, CancellationCheck cancellationCheck)
          throws SourceException {
        long since = coverage.completeSince();
        Selection selection = selector.select(fromExclusive, toInclusive, cancellationCheck);
        return since <= fromExclusive
            ? selection
            : new Selection(selection.series(), List.of(warning(since)));
      }

      @Override
      public boolean isOutdated() {
        return selector.isOutdated();
      }

      @Override
      public void close() {
        selector.close();
      }
    };
  }

  private String warning(long since) {
    if (store instanceof LocalStore local && local.replica().integrity().completeSince() == since) {
      return "results may be incomplete: this member has a damaged block with samples up to "
          + Instant.ofEpochMilli(since);
    }
    if (since == SampleCoverage.OVER_CAPACITY) {
      return "results may be incomplete: this member does not have enough memory for all"
          + " series";
    }
    String missing =
        since == SampleCoverage.NONE
            ? "recent samples"
            : "the samples before " + Instant.ofEpochMilli(since);
    return "results may be incomplete: this member has not yet copied "
        + missing
        + " from its peers";
  }

  // Without these shortcuts, callers select series and so receive the warning.
  @Override
  public Optional<Set<String>> names(long fromExclusive, long toInclusive) throws SourceException {
    return coverage.completeSince() <= fromExclusive
        ? store.names(fromExclusive, toInclusive)
        : Optional.empty();
  }

  @Override
  public Optional<Set<String>> values(String name, long fromExclusive, long toInclusive)
      throws SourceException {
    return coverage.completeSince() <= fromExclusive
        ? store.values(name, fromExclusive, toInclusive)
        : Optional.empty();
  }
}
