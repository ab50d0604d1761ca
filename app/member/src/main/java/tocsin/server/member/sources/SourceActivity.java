package tocsin.server.member.sources;

import com.google.re2j.Pattern;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import tocsin.config.settings.Sources;
import tocsin.labels.Labels;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.promql.SourceSeries;
import tocsin.promql.WithoutOwnSeries;
import tocsin.promql.source.SeriesSource;
import tocsin.promql.source.SeriesSource.Series;
import tocsin.promql.source.SourceException;
import tocsin.promql.value.SampleBuffer;
import tocsin.promql.value.StaleMarker;

/// Follows the newest sample of one source. It reads `up`, and looks at other series only when that
/// has stopped. A source is heard whenever its newest sample advances, however old that is, so a
/// slow clock or a steady lag is no silence. Times are in epoch milliseconds. Not thread-safe.
final class SourceActivity implements AutoCloseable {
  static final Matcher UP = Matcher.equal(Labels.METRIC_NAME, "up");

  private static final int MAX_WITNESSES = 8;
  private static final long INTERVAL_WINDOW = Duration.ofHours(3).toMillis();

  /// The gaps between a series' last samples whose median is its interval.
  private static final int GAPS = 5;

  /// The pause between two looks at all series is this, or a millisecond for each series.
  private static final long SCAN_PAUSE = 30_000;

  /// A member scrapes itself while it still waits for its peers.
  private static final long START_UP = Duration.ofMinutes(2).toMillis();

  private final SeriesSource store;
  private final Labels source;
  private final long followedSince;
  private final SeriesSource.Selector up;
  private final SampleBuffer buffer = new SampleBuffer();

  /// Some series that went on without `up`. They are selected again, because compaction moves them.
  private List<SeriesSource.Selector> witnesses = List.of();

  private OptionalLong newest = OptionalLong.empty();
  private Optional<Duration> delay = Optional.empty();
  private Optional<Duration> interval = Optional.empty();
  private OptionalLong intervalAsOf = OptionalLong.empty();
  private boolean hasUp;
  private long heardAt;
  private long nextScan;

  SourceActivity(SeriesSource store, Labels source, long now) {
    this.store = store;
    this.source = source;
    this.up =
        store.prepare(
            Stream.concat(Stream.of(UP), SourceSeries.matchersOf(source).stream()).toList());
    this.heardAt = now;
    this.followedSince = now;
  }

  /// Selects the series of all other metrics.
  static Matcher notIn(Set<String> metrics) {
    return Matcher.promql(
        MatchType.NOT_MATCHES,
        Labels.METRIC_NAME,
        metrics.stream().map(Pattern::quote).collect(Collectors.joining("|")));
  }

  /// Selects what a source has sent, as opposed to what Tocsin has written.
  static List<Matcher> sentBy(Labels source, Matcher notWritten) {
    var matchers = new ArrayList<>(SourceSeries.matchersOf(source));
    matchers.add(notWritten);
    if (source.isEmpty()) {
      matchers.add(Matcher.promql(MatchType.NOT_EQUAL, "job", WithoutOwnSeries.JOB));
    }
    return matchers;
  }

  /// Reads what has arrived since the last call.
  void update(long now) throws SourceException {
    if (heardAt > now) {
      // The clock was set back.
      heardAt = now;
      nextScan = now;
      newest = OptionalLong.empty();
    }
    // Other series may be ahead of the first `up`.
    long from = hasUp ? after(now) : now - Sources.MEMORY.toMillis();
    long ofUp = newestOf(ups(from, now), from, now);
    if (ofUp > from) {
      hasUp = true;
      follow(List.of());
    }
    long found = Math.max(ofUp, newestOf(witnessed(after(now), now), after(now), now));
    if (found > after(now)) {
      if (newest.isPresent()) {
        delay = Optional.of(Duration.ofMillis(now - found));
      }
      newest = OptionalLong.of(found);
      heardAt = now;
    }
  }

  /// Looks for newer samples in all series of the source, unless it has just done so.
  void scan(Set<String> written, long now) throws SourceException {
    if (now < nextScan) {
      return;
    }
    long from = after(now);
    var freshest = new PriorityQueue<Map.Entry<Long, Series>>(Map.Entry.comparingByKey());
    try (SeriesSource.Selector selector = store.prepare(sentBy(source, notIn(written)))) {
      List<Series> all = selector.select(from, now).series();
      nextScan = now + Math.max(SCAN_PAUSE, all.size());
      for (Series series : all) {
        long time = newestOf(List.of(series), from, now);
        if (time > from && !StaleMarker.is(buffer.value(0))) {
          freshest.add(Map.entry(time, series));
        }
        if (freshest.size() > MAX_WITNESSES) {
          freshest.remove();
        }
      }
    }
    if (!freshest.isEmpty()) {
      follow(freshest.stream().map(each -> each.getValue().labels()).toList());
      newest = freshest.stream().mapToLong(Map.Entry::getKey).max();
      heardAt = Math.max(heardAt, newest.orElseThrow());
    }
  }

  private void follow(List<Labels> series) {
    witnesses.forEach(SeriesSource.Selector::close);
    witnesses = series.stream().map(SourceSeries::matchersOf).map(store::prepare).toList();
  }

  private List<Series> witnessed(long from, long to) throws SourceException {
    var all = new ArrayList<Series>();
    for (SeriesSource.Selector witness : witnesses) {
      all.addAll(witness.select(from, to).series());
    }
    return all;
  }

  private long after(long now) {
    return Math.max(newest.orElse(Long.MIN_VALUE), now - Sources.MEMORY.toMillis());
  }

  private List<Series> ups(long from, long to) throws SourceException {
    return up.select(from, to).series().stream()
        .filter(each -> !WithoutOwnSeries.isOwnUp(each.labels()))
        .toList();
  }

  private long newestOf(List<Series> all, long from, long to) throws SourceException {
    long found = from;
    for (Series series : all) {
      buffer.clear();
      series.last(found, to, buffer);
      found = buffer.size() > 0 ? buffer.timestamp(0) : found;
    }
    return found;
  }

  /// The shortest interval of the series that lasted until the newest sample; empty if none has two
  /// samples.
  Optional<Duration> interval() throws SourceException {
    if (newest.isPresent() && !newest.equals(intervalAsOf)) {
      long end = newest.getAsLong();
      var all = new ArrayList<>(ups(end - INTERVAL_WINDOW, end));
      all.addAll(witnessed(end - INTERVAL_WINDOW, end));
      var lasting = LongStream.builder();
      var ended = LongStream.builder();
      for (Series series : all) {
        buffer.clear();
        series.read(end - INTERVAL_WINDOW, end, buffer);
        int last = buffer.size() - 1;
        if (last > 0) {
          long usual = usualGap();
          boolean lasts =
              !StaleMarker.is(buffer.value(last)) && buffer.timestamp(last) + 2 * usual >= end;
          (lasts ? lasting : ended).add(usual);
        }
      }
      interval =
          LongStream.concat(lasting.build().min().stream(), ended.build().max().stream())
              .mapToObj(Duration::ofMillis)
              .findFirst();
      intervalAsOf = newest;
    }
    return interval;
  }

  private long usualGap() {
    long[] gaps =
        IntStream.range(Math.max(1, buffer.size() - GAPS), buffer.size())
            .mapToLong(i -> buffer.timestamp(i) - buffer.timestamp(i - 1))
            .sorted()
            .toArray();
    return gaps[gaps.length / 2];
  }

  /// Whether a member scraped itself after a time, and before this one began to follow the source.
  boolean wasRunningAfter(Instant time) throws SourceException {
    long from = time.toEpochMilli();
    long to = followedSince - START_UP;
    try (var own = store.prepare(List.of(UP, Matcher.equal("job", WithoutOwnSeries.JOB)))) {
      return from < to && newestOf(own.select(from, to).series(), from, to) > from;
    }
  }

  boolean hasUp() {
    return hasUp;
  }

  Optional<Instant> lastSample() {
    return newest.stream().mapToObj(Instant::ofEpochMilli).findFirst();
  }

  /// When the newest sample last advanced, or when this member began to follow the source.
  Instant heardAt() {
    return Instant.ofEpochMilli(heardAt);
  }

  /// The age of the newest sample when it was noticed; empty until one has been seen to arrive.
  Optional<Duration> delay() {
    return delay;
  }

  @Override
  public void close() {
    up.close();
    follow(List.of());
  }
}
