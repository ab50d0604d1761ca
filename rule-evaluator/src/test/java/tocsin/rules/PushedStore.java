package tocsin.rules;

import java.nio.channels.Selector;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.promql.DamageAwareSelector;
import tocsin.promql.DamageAwareSelector.DamagedSeries;
import tocsin.promql.source.ArrivalListener;
import tocsin.promql.source.CancellationCheck;
import tocsin.promql.source.SeriesSource;
import tocsin.promql.source.SeriesSource.Selection;
import tocsin.promql.source.SeriesSource.Series;
import tocsin.promql.value.SampleBuffer;
import tocsin.rules.SampleSink.Sample;

/// A member's embedded store: it accepts samples in any order, overwrites them on request and
/// reports their arrival.
final class PushedStore implements SeriesSource {
  private final NavigableMap<Labels, Points> series = new TreeMap<>();
  private ArrivalListener listener = ArrivalListener.NONE;
  private long oldestUnwatched = Long.MAX_VALUE;

  /// The timestamps of all writes in order, if revisions are on.
  private final List<Long> changes = new ArrayList<>();

  private boolean hasRevisions;

  /// By the timestamp of the lost sample.
  private final NavigableMap<Long, DamagedSeries> damaged = new TreeMap<>();

  private record Points(Labels labels, NavigableMap<Long, Double> values) implements Series {
    @Override
    public void read(long fromExclusive, long toInclusive, SampleBuffer into) {
      if (fromExclusive < toInclusive) {
        values.subMap(fromExclusive, false, toInclusive, true).forEach(into::add);
      }
    }
  }

  /// Stores one request of a sender.
  void push(List<Sample> samples) {
    samples.forEach(this::replace);
    samples.stream().mapToLong(Sample::timestampMillis).min().ifPresent(listener::received);
    samples.stream()
        .filter(this::isLate)
        .forEach(sample -> listener.lateFromSender(sample.labels(), sample.timestampMillis()));
    if (listener.wantsPunctual()) {
      samples.stream()
          .filter(sample -> !isLate(sample))
          .forEach(
              sample -> listener.punctualFromSender(sample.labels(), sample.timestampMillis()));
    }
    if (listener.equals(ArrivalListener.NONE)) {
      samples.forEach(
          sample -> oldestUnwatched = Math.min(oldestUnwatched, sample.timestampMillis()));
    }
  }

  /// Stores a peer's rule result, which replaces an existing sample only if it is a correction.
  void fromPeer(Sample sample, boolean correction) {
    Double before = points(sample).get(sample.timestampMillis());
    if (before == null || correction) {
      replace(sample);
    }
    if ((before == null || bits(before) != bits(sample.value())) && isLate(sample)) {
      listener.late(sample.labels(), sample.timestampMillis());
    }
  }

  private static long bits(double value) {
    return Double.doubleToRawLongBits(value);
  }

  private boolean isLate(Sample sample) {
    return sample.timestampMillis() <= listener.evaluatedThrough();
  }

  void append(Sample sample) {
    changed(sample);
    points(sample).putIfAbsent(sample.timestampMillis(), sample.value());
  }

  void replace(Sample sample) {
    changed(sample);
    points(sample).put(sample.timestampMillis(), sample.value());
  }

  /// Loses the samples of a series before a time, as a damaged chunk does.
  void damage(Labels labels, Instant before, Instant now) {
    Map<Long, Double> lost = series.get(labels).values().headMap(before.toEpochMilli());
    lost.keySet().forEach(at -> damaged.put(at, new DamagedSeries(labels, Optional.of(now))));
    lost.clear();
  }

  private void changed(Sample sample) {
    if (hasRevisions) {
      changes.add(sample.timestampMillis());
    }
  }

  /// Reports changes from now on, so that rules keep condensed windows.
  void keepRevisions() {
    hasRevisions = true;
  }

  @Override
  public OptionalLong revision() {
    return hasRevisions ? OptionalLong.of(changes.size()) : OptionalLong.empty();
  }

  @Override
  public long oldestChange(long revision, long fromExclusive) {
    return changes.stream()
        .skip(revision)
        .filter(at -> at > fromExclusive)
        .reduce(Long.MAX_VALUE, Math::min);
  }

  private NavigableMap<Long, Double> points(Sample sample) {
    return series
        .computeIfAbsent(sample.labels(), labels -> new Points(labels, new TreeMap<>()))
        .values();
  }

  /// The stored samples and stale markers of each series.
  Map<Labels, NavigableMap<Long, Double>> contents() {
    var contents = new TreeMap<Labels, NavigableMap<Long, Double>>();
    series.forEach((labels, points) -> contents.put(labels, points.values()));
    return contents;
  }

  @Override
  public void watch(ArrivalListener other) {
    listener = other;
  }

  @Override
  public long oldestUnwatched() {
    return oldestUnwatched;
  }

  /// Stands for the end of a process. Later samples are those that the next one copies first.
  void reopen() {
    listener = ArrivalListener.NONE;
    oldestUnwatched = Long.MAX_VALUE;
  }

  @Override
  public Selector prepare(List<Matcher> matchers) {
    return new DamageAwareSelector() {
      private int seen = -1;
      private Selection selection = Selection.EMPTY;

      @Override
      public Selection select(
          long fromExclusive, long toInclusive, CancellationCheck cancellationCheck) {
        if (seen != series.size()) {
          seen = series.size();
          selection =
              new Selection(
                  series.values().stream()
                      .filter(each -> Matcher.all(matchers, each.labels()))
                      .map(Series.class::cast)
                      .toList(),
                  List.of());
        }
        return selection;
      }

      @Override
      public List<DamagedSeries> damaged(long fromExclusive, long toInclusive) {
        return damaged.subMap(fromExclusive, false, toInclusive, true).values().stream()
            .filter(each -> Matcher.all(matchers, each.labels()))
            .toList();
      }

      @Override
      public void close() {}
    };
  }
}
