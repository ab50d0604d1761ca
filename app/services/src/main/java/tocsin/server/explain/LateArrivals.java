package tocsin.server.explain;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.stream.IntStream;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.promql.source.ArrivalListener;

/// Remembers when some series of each metric got samples late, which stored samples do not show.
/// Thread-safe.
///
/// It keeps examples: series share the few places of their metric, and a place goes to another
/// series only once its own has been quiet for a while.
public final class LateArrivals {
  /// Scrapes and batching cause ages up to this.
  private static final long MIN_AGE_MILLIS = Duration.ofSeconds(20).toMillis();

  /// After a pause of this length, late samples begin another episode.
  static final Duration PAUSE = Duration.ofMinutes(5);

  private static final int MAX_METRICS = 4_000;
  private static final int SERIES_PER_METRIC = 4;

  private final InstantSource clock;
  private final Map<String, AtomicReferenceArray<Episode>> metrics = new ConcurrentHashMap<>();
  private final AtomicLong nextSweep = new AtomicLong();

  /// Late samples of one series that arrived without a long pause.
  ///
  /// @param oldest the smallest of their timestamps
  /// @param newest the largest
  /// @param began when the first one arrived
  /// @param arrived when the last one arrived
  public record Episode(
      Labels series, Instant oldest, Instant newest, Instant began, Instant arrived) {
    /// Whether newer samples kept coming, as opposed to one delivery of old ones.
    boolean isContinuous() {
      return newest.isAfter(oldest) && arrived.isAfter(began.plusSeconds(1));
    }

    /// The age of the newest sample on arrival.
    Duration lag() {
      return Duration.between(newest, arrived);
    }

    boolean goesOnAt(Instant time) {
      return arrived.plus(PAUSE).isAfter(time);
    }

    private Episode with(Instant sample, Instant now) {
      return new Episode(
          series,
          sample.isBefore(oldest) ? sample : oldest,
          sample.isAfter(newest) ? sample : newest,
          began,
          now);
    }
  }

  public LateArrivals(InstantSource clock) {
    this.clock = clock;
  }

  /// The latest episodes of a metric's matching series.
  public List<Episode> of(String metric, List<Matcher> matchers) {
    AtomicReferenceArray<Episode> places = metrics.get(metric);
    return places == null
        ? List.of()
        : episodes(places).stream().filter(each -> Matcher.all(matchers, each.series())).toList();
  }

  private static List<Episode> episodes(AtomicReferenceArray<Episode> places) {
    return IntStream.range(0, places.length())
        .mapToObj(places::get)
        .filter(Objects::nonNull)
        .toList();
  }

  void add(Labels series, long timestamp) {
    long millis = clock.millis();
    if (millis - timestamp < MIN_AGE_MILLIS) {
      return;
    }
    Instant now = Instant.ofEpochMilli(millis);
    String metric = series.get(Labels.METRIC_NAME);
    AtomicReferenceArray<Episode> places = metrics.get(metric);
    if (places == null) {
      if (!hasRoom(now)) {
        return;
      }
      places = metrics.computeIfAbsent(metric, _ -> new AtomicReferenceArray<>(SERIES_PER_METRIC));
    }
    int place = Math.floorMod(series.hashCode(), SERIES_PER_METRIC);
    Episode known = places.get(place);
    Instant sample = Instant.ofEpochMilli(timestamp);
    if (known == null || !known.goesOnAt(now)) {
      places.set(place, new Episode(series, sample, sample, now, now));
    } else if (known.series().equals(series)) {
      places.set(place, known.with(sample, now));
    }
  }

  /// At the limit, drops the metrics whose episodes have ended, at most once in a [#PAUSE].
  private boolean hasRoom(Instant now) {
    long due = nextSweep.get();
    if (metrics.size() >= MAX_METRICS
        && now.toEpochMilli() >= due
        && nextSweep.compareAndSet(due, now.plus(PAUSE).toEpochMilli())) {
      metrics
          .values()
          .removeIf(places -> episodes(places).stream().noneMatch(each -> each.goesOnAt(now)));
    }
    return metrics.size() < MAX_METRICS;
  }

  /// A listener that passes everything on, and remembers the late samples of senders here.
  public ArrivalListener before(ArrivalListener next) {
    return new ArrivalListener() {
      @Override
      public long evaluatedThrough() {
        return next.evaluatedThrough();
      }

      @Override
      public void received(long oldest) {
        next.received(oldest);
      }

      @Override
      public void late(Labels series, long timestamp) {
        next.late(series, timestamp);
      }

      @Override
      public void lateFromSender(Labels series, long timestamp) {
        add(series, timestamp);
        next.lateFromSender(series, timestamp);
      }

      @Override
      public boolean wantsPunctual() {
        return next.wantsPunctual();
      }

      @Override
      public void punctualFromSender(Labels series, long timestamp) {
        next.punctualFromSender(series, timestamp);
      }
    };
  }
}
