package tocsin.config.settings;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tocsin.labels.Labels;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.labels.Scope;
import tocsin.promql.ExporterLabels;
import tocsin.promql.SourceSeries;
import tocsin.promql.source.SeriesSource;
import tocsin.promql.source.SourceException;
import tocsin.promql.value.SampleBuffer;

/// One search of the store for the values of the labels that tell sources apart.
///
/// A value is a sender if it has `up`, or the configuration names it. If instead its targets have
/// `up` under another value, it is an exporter's own label. Any other value is a sender without
/// `up`, as with OTLP.
final class SourceSearch {
  private static final long MEMORY = Sources.MEMORY.toMillis();

  /// A scrape arrives in pieces, so a target's `up` may come this long after its other series.
  private static final long SCRAPE_ARRIVAL = 10_000;

  /// An `up` that ended this long before a series is from a source that had the target earlier.
  private static final long SAME_TIME = Duration.ofMinutes(10).toMillis();

  /// A sender without `up` is examined again after this long for each of its series.
  private static final long MILLIS_PER_SERIES = 1_000;

  private static final String UP = "up";

  private final SeriesSource store;
  private final List<String> names;
  private final List<PerSource> entries;
  private final Set<String> written;
  private final Result before;
  private final long now;
  private final SampleBuffer buffer = new SampleBuffer();
  private final Map<Labels, Sender> senders = new TreeMap<>();
  private final Map<Labels, ExporterLabels> exporters = new HashMap<>();
  private final List<SourceProblem> problems = new ArrayList<>();

  /// @param example one of its series, which is `up` if it has that
  /// @param validUntil when it is examined again
  record Sender(Labels example, int series, long validUntil) {
    boolean hasUp() {
      return isUp(example);
    }
  }

  /// @param exporters by source
  record Result(
      Map<Labels, Sender> senders,
      Map<Labels, ExporterLabels> exporters,
      List<SourceProblem> problems) {
    static final Result NONE = new Result(Map.of(), Map.of(), List.of());
  }

  /// The series of a value that have the same target, or none.
  ///
  /// @param isSettled whether its `up` would have arrived by now
  private record Target(Labels example, int series, long newest, boolean isSettled) {
    Target with(Target other) {
      return new Target(
          isUp(other.example) ? other.example : example,
          series + other.series,
          Math.max(newest, other.newest),
          isSettled || other.isSettled);
    }
  }

  /// @param entries those with the same labels; at least one
  /// @param written the metrics that no sender sends
  SourceSearch(
      SeriesSource store, List<PerSource> entries, Set<String> written, Result before, long now) {
    this.store = store;
    this.names = entries.getFirst().labels();
    this.entries = entries;
    this.written = written;
    this.before = before;
    this.now = now;
  }

  /// Blocks. Call it once.
  ///
  /// @param recheck whether to notice deleted series and changed entries
  /// @param isOfTeams whether the labels tell teams apart, which must never share series
  Result run(boolean recheck, boolean isOfTeams) throws SourceException {
    for (var each : before.senders().entrySet()) {
      Sender sender = each.getValue();
      if (sender.validUntil() > now && (!recheck || isUnchanged(each.getKey(), sender))) {
        senders.put(each.getKey(), sender);
      }
    }
    var withoutUp = new TreeMap<Labels, Map<Labels, Target>>();
    unknownValues()
        .forEach((value, targets) -> {
          if (isOfTeams || isNamed(value) || isUp(sum(targets).example())) {
            addSender(value, targets, MEMORY);
          } else {
            withoutUp.put(value, targets);
          }
        });
    Map<Labels, Map<Labels, Long>> scrapers = scrapers(withoutUp.values());
    withoutUp.forEach((value, targets) -> attribute(value, targets, scrapers));
    return new Result(senders, exporters, problems);
  }

  private static boolean isUp(Labels series) {
    return series.get(Labels.METRIC_NAME).equals(UP);
  }

  private boolean isNamed(Labels value) {
    return entries.stream()
        .anyMatch(entry -> entry.expected().contains(value) || entry.only().contains(value));
  }

  private boolean isAllowed(Labels value) {
    return entries.stream().anyMatch(entry -> entry.allows(value));
  }

  private boolean isUnchanged(Labels value, Sender sender) throws SourceException {
    if (sender.hasUp() || isAllowed(value)) {
      for (SeriesSource.Series series : select(SourceSeries.matchersOf(sender.example()))) {
        if (last(series, now).isPresent()) {
          return true;
        }
      }
    }
    return false;
  }

  private static Target sum(Map<Labels, Target> targets) {
    return targets.values().stream().reduce(Target::with).orElseThrow();
  }

  private void addSender(Labels value, Map<Labels, Target> targets, long validFor) {
    Target all = sum(targets);
    senders.put(
        value,
        new Sender(all.example(), all.series(), Math.min(all.newest() + MEMORY, now + validFor)));
  }

  /// Decides whose series those of a value without `up` are.
  private void attribute(
      Labels value, Map<Labels, Target> targets, Map<Labels, Map<Labels, Long>> scrapers) {
    var scraped = new TreeMap<Labels, Set<Labels>>();
    boolean sendsItself = false;
    for (var each : targets.entrySet()) {
      Set<Labels> sources =
          candidates(value, each.getValue(), scrapers.getOrDefault(each.getKey(), Map.of()));
      if (!sources.isEmpty()) {
        scraped.put(each.getKey(), sources);
      } else {
        sendsItself |= each.getKey().isEmpty() ? targets.size() == 1 : each.getValue().isSettled();
      }
    }
    boolean wasExported =
        before.exporters().values().stream().anyMatch(each -> each.targets().containsKey(value));
    if (sendsItself && scraped.isEmpty()) {
      addSender(value, targets, MILLIS_PER_SERIES * sum(targets).series());
    } else if (sendsItself && isAllowed(value)) {
      addSender(value, targets, 0);
      problems.add(
          SourceProblem.partlyScraped(
              value, Objects.requireNonNull(targets.get(scraped.firstKey())).example()));
    } else if (wasExported
        || sum(targets).isSettled()
        || scraped.values().stream()
            .flatMap(Set::stream)
            .noneMatch(before.senders()::containsKey)) {
      // Otherwise it may be a new site, whose targets have the same names as another's.
      addExported(value, targets, scraped);
    }
  }

  private void addExported(
      Labels value, Map<Labels, Target> targets, Map<Labels, Set<Labels>> scraped) {
    boolean isExclusive = scraped.values().stream().flatMap(Set::stream).distinct().count() == 1;
    scraped.forEach((labels, sources) -> {
      Target target = Objects.requireNonNull(targets.get(labels));
      if (sources.size() == 1) {
        ExporterLabels of =
            exporters.computeIfAbsent(
                sources.iterator().next(),
                _ -> new ExporterLabels(names, new HashMap<>(), new HashSet<>()));
        of.targets().computeIfAbsent(value, _ -> new HashSet<>()).add(labels);
        if (isExclusive) {
          of.exclusive().add(value);
        }
      } else if (target.newest() > now - SAME_TIME) {
        problems.add(SourceProblem.sharedTarget(value, target.example(), sources));
      }
    });
  }

  /// The sources that may have scraped a target. Of several labels, an exporter seldom has all.
  private Set<Labels> candidates(Labels value, Target target, Map<Labels, Long> lastUp) {
    Set<Labels> all =
        lastUp.entrySet().stream()
            .filter(each -> each.getValue() > target.newest() - SAME_TIME)
            .map(Map.Entry::getKey)
            .collect(Collectors.toSet());
    Set<Labels> similar =
        all.stream()
            .filter(
                source -> names.stream().anyMatch(name -> source.get(name).equals(value.get(name))))
            .collect(Collectors.toSet());
    return similar.isEmpty() ? all : similar;
  }

  /// By target, the time of the last `up` in each source.
  private Map<Labels, Map<Labels, Long>> scrapers(Collection<Map<Labels, Target>> values)
      throws SourceException {
    Set<Labels> targets =
        values.stream()
            .flatMap(each -> each.keySet().stream())
            .filter(target -> !target.isEmpty())
            .collect(Collectors.toSet());
    var found = new HashMap<Labels, Map<Labels, Long>>();
    if (targets.isEmpty()) {
      return found;
    }
    List<Matcher> matchers = labelled();
    matchers.add(Matcher.equal(Labels.METRIC_NAME, UP));
    matchers.add(
        new Scope("job", targets.stream().map(target -> target.get("job")).distinct().toList())
            .matcher());
    for (SeriesSource.Series up : select(matchers)) {
      Labels target = ExporterLabels.targetOf(up.labels());
      Labels source = up.labels().retain(names);
      if (targets.contains(target) && senders.containsKey(source)) {
        last(up, now)
            .ifPresent(time ->
                found.computeIfAbsent(target, _ -> new HashMap<>()).merge(source, time, Math::max));
      }
    }
    return found;
  }

  /// The targets of each value that is no known sender.
  private Map<Labels, Map<Labels, Target>> unknownValues() throws SourceException {
    List<Matcher> matchers = labelled();
    String first = names.getFirst();
    Optional<Set<String>> values =
        names.size() == 1 ? store.values(first, now - MEMORY, now) : Optional.empty();
    if (values.isPresent()) {
      List<String> unknown =
          values.get().stream()
              .filter(value -> !value.isEmpty() && !senders.containsKey(Labels.of(first, value)))
              .toList();
      if (unknown.isEmpty()) {
        return Map.of();
      }
      matchers.set(0, new Scope(first, unknown).matcher());
    }
    var found = new HashMap<Labels, Map<Labels, Target>>();
    for (SeriesSource.Series series : select(matchers)) {
      Labels labels = series.labels();
      Labels value = labels.retain(names);
      if (senders.containsKey(value) || written.contains(labels.get(Labels.METRIC_NAME))) {
        continue;
      }
      OptionalLong newest = last(series, now);
      if (newest.isPresent()) {
        Map<Labels, Target> targets = found.computeIfAbsent(value, _ -> new TreeMap<>());
        Labels target = ExporterLabels.targetOf(labels);
        Target known = targets.get(target);
        boolean isSettled =
            (known != null && known.isSettled()) || last(series, now - SCRAPE_ARRIVAL).isPresent();
        targets.merge(target, new Target(labels, 1, newest.getAsLong(), isSettled), Target::with);
      }
    }
    return found;
  }

  private List<Matcher> labelled() {
    return names.stream()
        .map(name -> Matcher.promql(MatchType.NOT_EQUAL, name, ""))
        .collect(Collectors.toCollection(ArrayList::new));
  }

  private List<SeriesSource.Series> select(List<Matcher> matchers) throws SourceException {
    try (SeriesSource.Selector selector = store.prepare(matchers)) {
      return selector.select(now - MEMORY, now).series();
    }
  }

  private OptionalLong last(SeriesSource.Series series, long upTo) throws SourceException {
    buffer.clear();
    series.last(now - MEMORY, upTo, buffer);
    return buffer.size() == 0 ? OptionalLong.empty() : OptionalLong.of(buffer.timestamp(0));
  }
}
