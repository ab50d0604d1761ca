package tocsin.server.member.sources;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import tocsin.config.settings.Sources;
import tocsin.labels.Labels;
import tocsin.promql.ExporterLabels;
import tocsin.promql.SourceSeries;
import tocsin.promql.source.SeriesSource;
import tocsin.promql.source.SourceException;

/// Finds out what the samples say about targets that have stopped. Not thread-safe.
final class PlannedEnds {
  /// A source's targets are those with an `up` in this time before its last sample.
  private static final long LAST_SCRAPES = Duration.ofMinutes(5).toMillis();

  /// The replicas of an HA pair get their new labels within this time.
  private static final long OVERLAP = Duration.ofMinutes(2).toMillis();

  /// A target of another source that had no sample for this long is new there.
  private static final long ABSENT = Duration.ofHours(1).toMillis();

  /// Targets are looked for under other labels for this long after their last sample.
  private static final long RENAMING = Duration.ofDays(1).toMillis();

  /// A target that is scraped this long after another's last sample has outlived it. Until twice
  /// that time has passed, half of the time is enough.
  private static final long OUTLIVING = Duration.ofMinutes(5).toMillis();

  /// The pause between two searches is the length of the silence, divided by this.
  private static final int PAUSE_SHARE = 10;

  private final SeriesSource store;
  private final Map<Labels, Answer> answers = new HashMap<>();

  /// How a source has ended.
  enum End {
    UNEXPLAINED,
    /// All its targets have ended with stale markers.
    REMOVED,
    /// Most of its targets have begun in another source.
    RENAMED,
    /// Its targets came in the same requests as one that has outlived them. Either they were
    /// removed without stale markers, or their server has died behind a relay.
    SENDER_GOES_ON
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
        && (isFinal(known) || now.isBefore(known.next()))) {
      return known.end();
    }
    End end = search(target -> SourceSeries.hasLabels(target, source), lastSample, now);
    answers.put(
        source,
        new Answer(
            lastSample, now.plus(Duration.between(lastSample, now).dividedBy(PAUSE_SHARE)), end));
    return end;
  }

  private static boolean isFinal(Answer answer) {
    return answer.end() == End.SENDER_GOES_ON
        ? answer.next().isAfter(answer.lastSample().plusMillis(2 * OUTLIVING))
        : answer.end() != End.UNEXPLAINED;
  }

  /// How the targets with some labels have ended. Blocks.
  End search(Predicate<Labels> isOwn, Instant lastSample, Instant now) throws SourceException {
    long last = lastSample.toEpochMilli();
    long until = Math.min(now.toEpochMilli(), last + RENAMING);
    try (SeriesSource.Selector up = store.prepare(List.of(SourceActivity.UP))) {
      List<ScrapedTarget> all = ScrapedTarget.read(up, last - ABSENT, until);
      List<ScrapedTarget> own =
          all.stream()
              .filter(each -> isOwn.test(each.labels()) && each.last() > last - LAST_SCRAPES)
              .toList();
      List<ScrapedTarget> unfinished = own.stream().filter(each -> !each.hasEnded()).toList();
      if (unfinished.isEmpty()) {
        return own.isEmpty() ? End.UNEXPLAINED : End.REMOVED;
      }
      if (isRenamed(unfinished, all, isOwn, last)) {
        return End.RENAMED;
      }
      return senderGoesOn(unfinished, all, last, until) ? End.SENDER_GOES_ON : End.UNEXPLAINED;
    }
  }

  private static boolean isRenamed(
      List<ScrapedTarget> stopped, List<ScrapedTarget> all, Predicate<Labels> isOwn, long last)
      throws SourceException {
    var addresses = new HashSet<Labels>();
    long overlap = 0;
    for (ScrapedTarget target : stopped) {
      addresses.add(ExporterLabels.targetOf(target.labels()));
      // Two sites with equally named targets may have begun together, a moment ago.
      if (overlap == 0 && target.hasSample(last - ABSENT, last - LAST_SCRAPES)) {
        overlap = OVERLAP;
      }
    }
    var returned = new HashSet<Labels>();
    for (ScrapedTarget other : all) {
      Labels address = ExporterLabels.targetOf(other.labels());
      if (addresses.contains(address)
          && !isOwn.test(other.labels())
          && other.last() > last
          && !other.hasSample(last - ABSENT, last - overlap - 1)) {
        returned.add(address);
      }
    }
    return 2 * returned.size() > addresses.size();
  }

  private boolean senderGoesOn(
      List<ScrapedTarget> stopped, List<ScrapedTarget> all, long last, long now)
      throws SourceException {
    long after = last + Math.min(OUTLIVING, (now - last) / 2);
    Set<Long> companions =
        SenderFacts.companions(store, stopped, last - Sources.MEMORY.toMillis(), now);
    return all.stream().anyMatch(each -> each.last() > after && companions.contains(each.id()));
  }
}
