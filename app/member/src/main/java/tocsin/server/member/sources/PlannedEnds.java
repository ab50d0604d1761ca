package tocsin.server.member.sources;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tocsin.labels.Labels;
import tocsin.promql.ExporterLabels;
import tocsin.promql.SourceSeries;
import tocsin.promql.source.SeriesSource;
import tocsin.promql.source.SeriesSource.Series;
import tocsin.promql.source.SourceException;
import tocsin.promql.value.SampleBuffer;
import tocsin.promql.value.StaleMarker;

/// Finds out whether a source that has stopped is gone on purpose. Not thread-safe.
final class PlannedEnds {
  /// A source's targets are those with an `up` in this time before its last sample.
  private static final long LAST_SCRAPES = Duration.ofMinutes(5).toMillis();

  /// The replicas of an HA pair get their new labels within this time.
  private static final long OVERLAP = Duration.ofMinutes(2).toMillis();

  /// A target of another source that had no sample for this long is new there.
  private static final long ABSENT = Duration.ofHours(1).toMillis();

  /// Targets are looked for under other labels for this long after their last sample.
  private static final long RENAMING = Duration.ofDays(1).toMillis();

  /// The pause between two searches is the length of the silence, divided by this.
  private static final int PAUSE_SHARE = 10;

  private final SeriesSource store;
  private final SampleBuffer buffer = new SampleBuffer();
  private final Map<Labels, Answer> answers = new HashMap<>();

  /// How a source has ended.
  enum End {
    UNEXPLAINED,
    /// All its targets have ended with stale markers.
    REMOVED,
    /// Most of its targets have begun in another source.
    RENAMED
  }

  private record Answer(Instant lastSample, Instant next, End end) {}

  PlannedEnds(SeriesSource store) {
    this.store = store;
  }

  /// Forgets all other sources.
  void retain(Set<Labels> sources) {
    answers.keySet().retainAll(sources);
  }

  /// Blocks.
  End of(Labels source, Instant lastSample, Instant now) throws SourceException {
    Answer known = answers.get(source);
    if (known != null
        && known.lastSample().equals(lastSample)
        && (known.end() != End.UNEXPLAINED || now.isBefore(known.next()))) {
      return known.end();
    }
    long last = lastSample.toEpochMilli();
    End end;
    try (SeriesSource.Selector up = store.prepare(List.of(SourceActivity.UP))) {
      end = search(up, source, last, Math.min(now.toEpochMilli(), last + RENAMING));
    }
    answers.put(
        source,
        new Answer(
            lastSample, now.plus(Duration.between(lastSample, now).dividedBy(PAUSE_SHARE)), end));
    return end;
  }

  private End search(SeriesSource.Selector up, Labels source, long last, long until)
      throws SourceException {
    var unfinished = new HashSet<Labels>();
    boolean hasTargets = false;
    long overlap = 0;
    for (Series series : up.select(last - LAST_SCRAPES, last).series()) {
      if (SourceSeries.hasLabels(series.labels(), source)
          && hasSample(series, last - LAST_SCRAPES, last)) {
        hasTargets = true;
        if (!StaleMarker.is(buffer.value(0))) {
          unfinished.add(ExporterLabels.targetOf(series.labels()));
        }
        // Two sites with equally named targets may have begun together, a moment ago.
        if (hasSample(series, last - ABSENT, last - LAST_SCRAPES)) {
          overlap = OVERLAP;
        }
      }
    }
    if (unfinished.isEmpty()) {
      return hasTargets ? End.REMOVED : End.UNEXPLAINED;
    }
    var returned = new HashSet<Labels>();
    for (Series series : up.select(last, until).series()) {
      Labels target = ExporterLabels.targetOf(series.labels());
      if (unfinished.contains(target)
          && !SourceSeries.hasLabels(series.labels(), source)
          && hasSample(series, last, until)
          && !hasSample(series, last - ABSENT, last - overlap - 1)) {
        returned.add(target);
      }
    }
    return 2 * returned.size() > unfinished.size() ? End.RENAMED : End.UNEXPLAINED;
  }

  private boolean hasSample(Series series, long from, long to) throws SourceException {
    buffer.clear();
    series.last(from, to, buffer);
    return buffer.size() > 0;
  }
}
