package tocsin.server.member.sources;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import tocsin.config.settings.Sources;
import tocsin.labels.Labels;
import tocsin.problem.AlarmLabels;
import tocsin.promql.ConstantLabelFinder;
import tocsin.promql.SourceSeries;
import tocsin.promql.source.SeriesSource;
import tocsin.promql.source.SourceException;

/// Tells servers apart with no setting. One thread calls [#search]; any may read the result.
///
/// The values of `cluster` and `prometheus` always name a source. Another label does once all
/// targets with one of its values have stopped, if other targets go on with another value, or if
/// all targets once had that value.
final class InferredSources {
  static final List<String> NAMES = List.of("cluster", "prometheus");

  /// An `up` is recent if its last sample is at most this much older than the newest of all.
  private static final long RECENT = Duration.ofMinutes(10).toMillis();

  /// Of every search but the first. It includes what a lagging sender has sent since the last.
  private static final Duration WINDOW = Duration.ofMinutes(30);

  /// With more values, the label is one of targets.
  private static final int MAX_SOURCES = 200;

  private final SeriesSource.Selector up;

  /// The time of the newest `up` with each combination of values, which may lack either label.
  private final Map<Labels, Long> lastUp = new HashMap<>();

  private List<ScrapedTarget> recentTargets = List.of();
  private long newest = Long.MIN_VALUE;
  private Instant searchedAt = Instant.EPOCH;
  private long completeSince;
  private volatile Result result = Result.NONE;

  /// What the `up` series say about their senders.
  ///
  /// @param known the sources of the last day. One without labels is all senders together
  /// @param recent those that have a recent `up`, by the labels of [#NAMES] that all targets have
  /// @param varying the names of the labels that all targets once had, and only some have now
  record Result(Set<Labels> known, Set<Labels> recent, Set<String> varying) {
    static final Result NONE = new Result(Set.of(Labels.EMPTY), Set.of(), Set.of());
  }

  InferredSources(SeriesSource store) {
    up = store.prepare(List.of(SourceActivity.UP));
  }

  /// Whether a source has no more labels than an inferred one can have.
  static boolean mayBeInferred(Labels source) {
    return source.without(NAMES).size() <= 1;
  }

  /// Whether a source is named by a label that may as well be one of some targets.
  static boolean isUncertain(Labels source) {
    return !source.without(NAMES).isEmpty();
  }

  Result result() {
    return result;
  }

  List<ScrapedTarget> recentTargets() {
    return recentTargets;
  }

  /// Reads the store, unless it has just done so. Blocks.
  ///
  /// @param coverage the member's `SampleCoverage`, which changes when it has copied old samples
  /// @param timeout the shortest time after which a source is silent
  void search(long coverage, Duration timeout, ConstantLabelFinder constants, Instant now)
      throws SourceException {
    Duration sinceLast = Duration.between(searchedAt, now).abs();
    boolean readsAll = coverage != completeSince || sinceLast.compareTo(WINDOW) > 0;
    boolean knowsIntervals = recentTargets.stream().anyMatch(target -> target.interval() > 0);
    if (!readsAll && knowsIntervals && sinceLast.compareTo(timeout.dividedBy(3)) < 0) {
      return;
    }
    Instant from = now.minus(readsAll ? Sources.MEMORY : WINDOW);
    List<ScrapedTarget> targets = ScrapedTarget.read(up, from.toEpochMilli(), now.toEpochMilli());
    searchedAt = now;
    completeSince = coverage;
    targets.forEach(
        target -> lastUp.merge(target.labels().retain(NAMES), target.last(), Math::max));
    lastUp.values().removeIf(last -> last < now.minus(Sources.MEMORY).toEpochMilli());
    // Once all senders are silent, their last targets decide.
    long latest = targets.stream().mapToLong(ScrapedTarget::last).max().orElse(newest);
    if (!targets.isEmpty() && (readsAll || latest != newest)) {
      newest = latest;
      recentTargets = targets.stream().filter(target -> target.last() >= newest - RECENT).toList();
    }
    result =
        recentTargets.isEmpty() ? Result.NONE : describe(constants.remembered(now.toEpochMilli()));
  }

  private Result describe(Set<Labels> remembered) {
    Set<Labels> current = valuesOf(NAMES);
    var known = new TreeSet<Labels>(current);
    // A server that has got a further label is still one source.
    lastUp.keySet().stream()
        .filter(old -> current.stream().noneMatch(each -> SourceSeries.hasLabels(each, old)))
        .forEach(known::add);
    List<String> names =
        NAMES.stream().filter(name -> current.stream().allMatch(each -> each.has(name))).toList();
    Set<Labels> recent = names.isEmpty() ? Set.of() : valuesOf(names);
    if (known.size() > MAX_SOURCES) {
      known.clear();
      known.add(Labels.EMPTY);
      recent = Set.of();
    }
    known.addAll(stoppedValues(known, remembered));

    var varying = new TreeSet<String>();
    for (Labels label : remembered) {
      Set<Labels> values = valuesOf(List.of(label.name(0)));
      if (values.size() > 1 && values.contains(label)) {
        varying.add(label.name(0));
      }
    }
    return new Result(known, recent, varying);
  }

  private Set<Labels> valuesOf(List<String> names) {
    return recentTargets.stream()
        .map(target -> target.labels().retain(names))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /// The sources that another label names. A dead server takes many values with it, such as its
  /// racks, so each target belongs to the largest.
  private List<Labels> stoppedValues(Set<Labels> known, Set<Labels> remembered) {
    List<ScrapedTarget> targets = recentTargets.stream().filter(each -> !each.hasEnded()).toList();
    if (targets.stream().noneMatch(target -> target.last() + grace(target) < newest)) {
      return List.of();
    }
    var byValue = new TreeMap<Labels, List<ScrapedTarget>>();
    for (ScrapedTarget target : targets) {
      for (Labels value : possibleSources(target.labels())) {
        byValue.computeIfAbsent(value, _ -> new ArrayList<>()).add(target);
      }
    }
    var largestFirst = new ArrayList<>(byValue.entrySet());
    largestFirst.sort(
        Comparator.comparingInt(
                (Map.Entry<Labels, List<ScrapedTarget>> each) -> -each.getValue().size())
            .thenComparingInt(each -> each.getKey().size()));
    var found = new ArrayList<Labels>();
    var explained = new HashSet<ScrapedTarget>();
    for (var each : largestFirst) {
      Labels source = each.getKey();
      List<ScrapedTarget> own = each.getValue();
      long last = own.stream().mapToLong(ScrapedTarget::last).max().orElseThrow();
      long missed = last + own.stream().mapToLong(InferredSources::grace).min().orElseThrow();
      if (missed >= newest || explained.containsAll(own)) {
        continue;
      }
      Labels label = source.without(NAMES);
      if (known.contains(source)) {
        explained.addAll(own);
      } else if (!label.isEmpty()
          && found.size() < MAX_SOURCES
          && (remembered.contains(label) || hasOtherValues(own, label.name(0), missed))) {
        explained.addAll(own);
        found.add(source);
      }
    }
    return found;
  }

  /// The time after its last sample by which a target has surely missed a scrape.
  private static long grace(ScrapedTarget target) {
    return target.interval() == 0 ? RECENT : 2 * target.interval();
  }

  private static List<Labels> possibleSources(Labels target) {
    Labels named = target.retain(NAMES);
    var all = new ArrayList<Labels>(named.isEmpty() ? List.of() : List.of(named));
    AlarmLabels.withoutReplica(target)
        .without(NAMES)
        .filter(ConstantLabelFinder::mayBeExternal)
        .forEachLabel((name, value) -> all.add(named.with(name, value)));
    return all;
  }

  /// Whether targets go on with another value of a label. A value that only one target has is more
  /// likely the name of its host.
  private boolean hasOtherValues(List<ScrapedTarget> stopped, String name, long after) {
    return stopped.size() > 1
        && recentTargets.stream()
            .anyMatch(
                other -> other.last() > after && !other.hasEnded() && other.labels().has(name));
  }
}
