package tocsin.promql;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tocsin.labels.Labels;
import tocsin.promql.source.Rename;
import tocsin.promql.source.SeriesSource.Series;
import tocsin.promql.source.SourceException;
import tocsin.promql.value.SampleBuffer;
import tocsin.promql.value.StaleMarker;

/// Finds the [Rename]s in some `up` series. Confined to one thread at a time.
///
/// A server whose external labels change ends its series without stale markers. So labels are
/// replaced when a target has gone on under others in place of its next scrape, no target with the
/// old ones has been scraped since, and most of those that were due have gone on too. Two servers
/// with equally named targets run side by side instead.
final class RenameSearch {
  /// The replicas of an HA pair get their new labels within this time.
  private static final long OVERLAP = Duration.ofMinutes(2).toMillis();

  /// The samples of a series from this time before its end show whether another ran beside it.
  private static final long LAST_SCRAPES = Duration.ofMinutes(5).toMillis();

  private final List<Series> targets;

  /// The series that share their `job` and `instance` with another.
  private final Collection<List<Series>> namesakes;

  private final SampleBuffer samples = new SampleBuffer();

  private record Change(Labels from, Labels to) {}

  /// The last scrape of a series.
  private record Scrape(Series series, long at, boolean hasEnded) {}

  /// A target that has gone on under other labels.
  ///
  /// @param began its first scrape under the new ones
  /// @param newest its last
  private record Succession(Change change, long began, long newest) {}

  RenameSearch(List<Series> up) {
    targets = up;
    var byTarget = new HashMap<Labels, List<Series>>();
    for (Series series : up) {
      byTarget
          .computeIfAbsent(ExporterLabels.targetOf(series.labels()), _ -> new ArrayList<>(1))
          .add(series);
    }
    byTarget.remove(Labels.EMPTY);
    byTarget.values().removeIf(same -> same.size() == 1);
    namesakes = byTarget.values();
  }

  /// The renames of the last hour, in a fixed order.
  List<Rename> at(long at) throws SourceException {
    var changes = new HashMap<Change, List<Succession>>();
    for (List<Series> same : namesakes) {
      List<Scrape> scrapes = lastScrapes(same, at);
      for (Scrape old : scrapes) {
        successor(old, scrapes)
            .ifPresent(
                next -> changes.computeIfAbsent(next.change(), _ -> new ArrayList<>()).add(next));
      }
    }
    var renames = new ArrayList<Rename>();
    for (Map.Entry<Change, List<Succession>> each : changes.entrySet()) {
      confirm(each.getKey(), each.getValue(), at).ifPresent(renames::add);
    }
    renames.sort(Comparator.comparing(Rename::from).thenComparing(Rename::to));
    return renames;
  }

  /// The newest come first.
  private List<Scrape> lastScrapes(List<Series> all, long at) throws SourceException {
    var scrapes = new ArrayList<Scrape>();
    for (Series series : all) {
      samples.clear();
      series.last(at - TargetLabels.REMEMBERED, at, samples);
      if (samples.size() > 0) {
        scrapes.add(new Scrape(series, samples.timestamp(0), StaleMarker.is(samples.value(0))));
      }
    }
    scrapes.sort(Comparator.comparingLong(Scrape::at).reversed());
    return scrapes;
  }

  private Optional<Succession> successor(Scrape old, List<Scrape> newestFirst)
      throws SourceException {
    long interval = old.hasEnded() || old.equals(newestFirst.getFirst()) ? 0 : interval(old);
    for (Scrape next : newestFirst) {
      if (interval == 0 || next.at() <= old.at()) {
        break;
      }
      // A reload keeps the times of scrapes, which another server would hardly have.
      boolean isNextScrape = Math.abs(next.at() - old.at() - interval) <= interval / 100;
      boolean hasMissedScrape = next.at() - old.at() > interval * 19 / 10;
      Labels before = old.series().labels();
      Labels after = next.series().labels();
      var change = new Change(before.minus(after), after.minus(before));
      // A new pod may get the address of an old one.
      if ((isNextScrape || hasMissedScrape)
          && !change.from().isEmpty()
          && change.from().retain(TargetLabels.KUBERNETES).isEmpty()) {
        long oldSince = first(old.series(), old.at() - LAST_SCRAPES, old.at());
        long began = first(next.series(), oldSince - 1, next.at());
        long overlap = old.at() - began;
        // Two servers with equally named targets may have begun together, a moment ago.
        if (overlap < 0 || (hasMissedScrape && overlap < Math.min(OVERLAP, began - oldSince))) {
          return Optional.of(new Succession(change, began, next.at()));
        }
      }
    }
    return Optional.empty();
  }

  /// Zero if it has only one sample.
  private long interval(Scrape last) throws SourceException {
    samples.clear();
    last.series().last(last.at() - LAST_SCRAPES - 1, last.at() - 1, samples);
    return samples.size() == 0 ? 0 : last.at() - samples.timestamp(0);
  }

  /// The first sample in a range, or a later time if that is far from its start.
  private long first(Series series, long from, long to) throws SourceException {
    samples.clear();
    series.read(from, Math.min(to, from + 2 * LAST_SCRAPES), samples);
    return samples.size() == 0 ? to : samples.timestamp(0);
  }

  private Optional<Rename> confirm(Change change, List<Succession> successors, long at)
      throws SourceException {
    long newest = successors.stream().mapToLong(Succession::newest).max().orElseThrow();
    long began = successors.stream().mapToLong(Succession::began).min().orElseThrow();
    List<Series> withOldLabels =
        targets.stream().filter(up -> SourceSeries.hasLabels(up.labels(), change.from())).toList();
    Set<String> instances = new HashSet<>();
    int due = 0;
    for (Scrape old : lastScrapes(withOldLabels, at)) {
      if (old.hasEnded()) {
        continue;
      }
      boolean isDue = old.at() + 2 * interval(old) < newest;
      if (old.at() > began + (isDue ? OVERLAP : 0)) {
        return Optional.empty();
      }
      instances.add(old.series().labels().get("instance"));
      due += isDue ? 1 : 0;
    }
    return 2 * successors.size() > due
        ? Optional.of(new Rename(change.from(), change.to(), instances))
        : Optional.empty();
  }
}
