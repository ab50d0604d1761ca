package tocsin.server.member.sources;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import tocsin.config.settings.Sources;
import tocsin.labels.Labels;
import tocsin.promql.ConstantLabelFinder;
import tocsin.promql.WithoutOwnSeries;
import tocsin.promql.source.SeriesSource;
import tocsin.promql.source.SourceException;
import tocsin.promql.value.SampleBuffer;

/// Tells servers apart with no setting: by the values of `cluster` and `prometheus`, where every
/// recent `up` has that label. One thread calls [#search]; any may read the result.
final class InferredSources {
  static final List<String> NAMES = List.of("cluster", "prometheus");

  private static final Duration PAUSE = Duration.ofSeconds(30);

  /// An `up` is recent if its last sample is at most this much older than the newest of all.
  private static final long RECENT = Duration.ofMinutes(10).toMillis();

  /// Of every search but the first. It includes what a lagging sender has sent since the last.
  private static final Duration WINDOW = Duration.ofMinutes(30);

  /// With more values, the label is one of targets, and all senders are one source.
  private static final int MAX_SOURCES = 200;

  private final SeriesSource.Selector up;
  private final ConstantLabelFinder constants;

  /// The time of the newest `up` with each combination of values, which may lack either label.
  private final Map<Labels, Long> lastUp = new HashMap<>();

  private List<Labels> recentTargets = List.of();
  private long newest = Long.MIN_VALUE;
  private Instant searchedAt = Instant.EPOCH;
  private long completeSince;
  private volatile Result result = Result.NONE;

  /// What the `up` series say about their senders.
  ///
  /// @param known the sources of the last day; none if all senders are one source
  /// @param recent those of them that have a recent `up`
  /// @param constant the names of the labels that rules take as constant
  /// @param varying the other labels of these series, except `job` and `instance`
  record Result(Set<Labels> known, Set<Labels> recent, Set<String> constant, Set<String> varying) {
    static final Result NONE = new Result(Set.of(), Set.of(), Set.of(), Set.of());
  }

  InferredSources(SeriesSource store) {
    up = store.prepare(List.of(SourceActivity.UP));
    var settings = new ConstantLabelFinder.Settings(true, Labels.EMPTY, Map.of());
    constants = new ConstantLabelFinder(new WithoutOwnSeries(store), () -> settings);
  }

  /// Whether a source has no other labels than an inferred one can have.
  static boolean mayBeInferred(Labels source) {
    return source.without(NAMES).isEmpty();
  }

  Result result() {
    return result;
  }

  /// Reads the store, unless it has just done so. Blocks.
  ///
  /// @param coverage the member's `SampleCoverage`, which changes when it has copied old samples
  void search(long coverage, Instant now) throws SourceException {
    Duration sinceLast = Duration.between(searchedAt, now).abs();
    boolean readsAll = coverage != completeSince || sinceLast.compareTo(WINDOW) > 0;
    if (!readsAll && sinceLast.compareTo(PAUSE) < 0) {
      return;
    }
    Map<Labels, Long> targets = lastSamples(now.minus(readsAll ? Sources.MEMORY : WINDOW), now);
    searchedAt = now;
    completeSince = coverage;
    targets.forEach((target, last) -> lastUp.merge(target.retain(NAMES), last, Math::max));
    lastUp.values().removeIf(last -> last < now.minus(Sources.MEMORY).toEpochMilli());
    // Once all senders are silent, their last targets decide.
    if (!targets.isEmpty() && (readsAll || Collections.max(targets.values()) != newest)) {
      newest = Collections.max(targets.values());
      targets.values().removeIf(last -> last < newest - RECENT);
      recentTargets = List.copyOf(targets.keySet());
    }
    result =
        recentTargets.isEmpty() ? Result.NONE : describe(constants.at(now.toEpochMilli()).all());
  }

  private Map<Labels, Long> lastSamples(Instant from, Instant to) throws SourceException {
    var found = new HashMap<Labels, Long>();
    var last = new SampleBuffer();
    for (SeriesSource.Series series : up.select(from.toEpochMilli(), to.toEpochMilli()).series()) {
      last.clear();
      series.last(from.toEpochMilli(), to.toEpochMilli(), last);
      if (last.size() > 0 && !WithoutOwnSeries.isOwnUp(series.labels())) {
        found.put(series.labels(), last.timestamp(0));
      }
    }
    return found;
  }

  private Result describe(Labels constant) {
    List<String> names =
        NAMES.stream()
            .filter(name -> recentTargets.stream().allMatch(target -> target.has(name)))
            .toList();
    var known = new TreeSet<Labels>();
    var recent = new TreeSet<Labels>();
    lastUp.forEach((values, last) -> {
      Labels source = values.retain(names);
      if (!source.isEmpty() && source.size() == names.size()) {
        known.add(source);
        if (last >= newest - RECENT) {
          recent.add(source);
        }
      }
    });
    if (known.size() > MAX_SOURCES) {
      known.clear();
      recent.clear();
    }

    var varying = new HashSet<String>();
    recentTargets.forEach(target -> target.forEachLabel((name, _) -> varying.add(name)));
    varying.removeIf(constant::has);
    List.of(Labels.METRIC_NAME, "job", "instance").forEach(varying::remove);
    return new Result(known, recent, constant.toMap().keySet(), varying);
  }
}
