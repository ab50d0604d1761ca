package tocsin.promql;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import tocsin.labels.Labels;
import tocsin.promql.source.SeriesSource.Series;
import tocsin.promql.source.SourceException;
import tocsin.promql.value.SampleBuffer;
import tocsin.promql.value.StaleMarker;

/// Several series read as one, such as those that differ only in a replica label.
///
/// A part's sample is left out if a preferred part has one at most [#GAP_MILLIS] before it, other
/// than a stale marker. That does not depend on the range of a read, so callers may keep what they
/// have read.
///
/// @param parts the preferred one first
public record JoinedSeries(Labels labels, List<Series> parts) implements Series {
  /// Above the usual scrape intervals. With a longer interval, the samples of the parts alternate.
  private static final long GAP_MILLIS = 75_000;

  /// Copies the parts.
  public JoinedSeries {
    parts = List.copyOf(parts);
  }

  private static long withGap(long fromExclusive) {
    return Math.max(fromExclusive, Long.MIN_VALUE + GAP_MILLIS) - GAP_MILLIS;
  }

  @Override
  public boolean mayHold(long fromExclusive, long toInclusive) {
    return parts.stream().anyMatch(part -> part.mayHold(fromExclusive, toInclusive));
  }

  private List<Series> partsIn(long fromExclusive, long toInclusive) {
    var found = new ArrayList<Series>(parts.size());
    for (Series part : parts) {
      if (part.mayHold(withGap(fromExclusive), toInclusive)) {
        found.add(part);
      }
    }
    return found;
  }

  @Override
  public void read(long fromExclusive, long toInclusive, SampleBuffer into) throws SourceException {
    List<Series> found = partsIn(fromExclusive, toInclusive);
    if (found.size() == 1) {
      found.getFirst().read(fromExclusive, toInclusive, into);
      return;
    }
    var joined = new SampleBuffer();
    var preferred = new SampleBuffer();
    for (Series part : found) {
      var own = new SampleBuffer();
      part.read(withGap(fromExclusive), toInclusive, own);
      joined = merge(inGaps(own, preferred), joined);
      preferred = merge(own, preferred);
    }
    Merging.keep(joined, timestamp -> timestamp > fromExclusive, into);
  }

  private static SampleBuffer merge(SampleBuffer first, SampleBuffer second) {
    var both = new SampleBuffer();
    Merging.merge(first, second, both);
    return both;
  }

  private static SampleBuffer inGaps(SampleBuffer own, SampleBuffer preferred) {
    var kept = new SampleBuffer();
    Merging.keep(own, timestamp -> isInGap(timestamp, preferred), kept);
    return kept;
  }

  private static boolean isInGap(long timestamp, SampleBuffer preferred) {
    int found = Arrays.binarySearch(preferred.timestamps(), 0, preferred.size(), timestamp);
    int before = found >= 0 ? found : -found - 2;
    return before < 0
        || StaleMarker.is(preferred.value(before))
        || timestamp - preferred.timestamp(before) > GAP_MILLIS;
  }

  @Override
  public void readAgain(long fromExclusive, long toInclusive, SampleBuffer into)
      throws SourceException {
    List<Series> found = partsIn(fromExclusive, toInclusive);
    if (found.size() == 1) {
      found.getFirst().readAgain(fromExclusive, toInclusive, into);
    } else {
      read(fromExclusive, toInclusive, into);
    }
  }

  @Override
  public void last(long fromExclusive, long toInclusive, SampleBuffer into) throws SourceException {
    List<Series> found = partsIn(fromExclusive, toInclusive);
    if (found.size() == 1) {
      found.getFirst().last(fromExclusive, toInclusive, into);
    } else {
      Series.super.last(fromExclusive, toInclusive, into);
    }
  }
}
