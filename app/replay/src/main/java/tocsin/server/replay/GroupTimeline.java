package tocsin.server.replay;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.config.settings.PerSource;
import tocsin.config.settings.Sources;
import tocsin.labels.Labels;
import tocsin.pipeline.DeliveryStatus;
import tocsin.promql.AttributedSeries;
import tocsin.promql.ExporterLabels;
import tocsin.promql.source.SeriesSource;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleSpec;
import tocsin.rules.group.SourceGroups;
import tocsin.rules.replay.OpaqueSource;
import tocsin.rules.replay.RemoteSource;

/// The groups that a server would have run at each time of a replay. Those of
/// `evaluation.per_source` come and go with their sources.
final class GroupTimeline {
  /// A source stays for a day, so none can come and go unnoticed within a stride.
  private static final Duration STRIDE = Duration.ofHours(1);

  /// The longest time that a server takes to find a source.
  private static final Duration STEP = Duration.ofMinutes(1);

  private final ReplayRun.Change change;
  private final NavigableMap<Instant, List<RuleGroupSpec>> groupsFrom = new TreeMap<>();

  /// Each group once, so that the lists share their copies.
  private final Map<RuleGroupSpec, RuleGroupSpec> all = new LinkedHashMap<>();

  private final TreeSet<Labels> overLimit = new TreeSet<>();
  private final Map<Labels, ExporterLabels> exporters = new HashMap<>();
  private Optional<String> ambiguity = Optional.empty();
  private final Map<RuleGroupSpec, String> shortened = new LinkedHashMap<>();

  /// The groups whose evaluations each cost a query.
  private final List<RuleGroupSpec> costly = new ArrayList<>();

  private GroupTimeline(ReplayRun.Change change) {
    this.change = change;
  }

  /// Looks for the sources from a time to the end of the replay.
  ///
  /// @throws IllegalArgumentException if a group with sources reads a remote storage
  static GroupTimeline of(
      ReplayRun.Input input, ReplayRun.Change change, Instant start, ReplayRun.Progress progress)
      throws InterruptedException {
    var timeline = new GroupTimeline(change);
    List<RuleGroupSpec> selected = timeline.selected();
    if (selected.isEmpty()) {
      timeline.add(start, change.groups());
      timeline.shorten(input);
      return timeline;
    }
    for (RuleGroupSpec group : selected) {
      if (input.samples().apply(group) instanceof RemoteSource) {
        throw new IllegalArgumentException(
            "evaluation.per_source: the group \"%s\" of %s reads a remote storage, in which sources cannot be kept apart"
                .formatted(group.name(), group.file()));
      }
    }
    timeline.search(
        new Sources(input.samples().apply(selected.getFirst())), start, input.to(), progress);
    timeline.shorten(input);
    return timeline;
  }

  /// Starts a group later if its storage limits the number of evaluations.
  private void shorten(ReplayRun.Input input) {
    for (RuleGroupSpec group : all.keySet()) {
      if (input.samples().apply(group) instanceof OpaqueSource source) {
        source.maxEvaluations().ifPresent(max -> shorten(group, max, input));
      }
    }
  }

  private void shorten(RuleGroupSpec group, int evaluations, ReplayRun.Input input) {
    Duration interval = group.interval().orElse(change.settings().interval());
    Instant first = input.to().minus(interval.multipliedBy(evaluations)).plusMillis(1);
    costly.add(group);
    if (first.isAfter(groupsFrom.firstKey())) {
      groupsFrom.put(first, at(first));
      groupsFrom
          .headMap(first)
          .replaceAll((_, groups) -> groups.stream().filter(each -> !each.equals(group)).toList());
    }
    if (first.isAfter(input.from())) {
      shortened.put(
          group,
          "The group %s was replayed only from %s, because each evaluation costs a query, and a rule gets at most %d"
              .formatted(group.name(), DeliveryStatus.time(first), evaluations));
    }
  }

  private List<RuleGroupSpec> selected() {
    return change.groups().stream()
        .filter(group -> PerSource.of(change.perSource(), group).isPresent())
        .toList();
  }

  private void search(Sources first, Instant start, Instant end, ReplayRun.Progress progress)
      throws InterruptedException {
    Sources sources = first;
    add(start, expand(sources, start));
    for (Instant at = start; at.isBefore(end); ) {
      progress.at(0);
      Instant next = Collections.min(List.of(at.plus(STRIDE), end));
      Sources ahead = sources.copy();
      if (expand(ahead, next).equals(at(at))) {
        sources = ahead;
        at = next;
      }
      while (at.isBefore(next)) {
        progress.at(0);
        at = Collections.min(List.of(at.plus(STEP), next));
        List<RuleGroupSpec> groups = expand(sources, at);
        if (!groups.equals(at(at))) {
          add(at, groups);
        }
      }
    }
  }

  private List<RuleGroupSpec> expand(Sources sources, Instant at) {
    List<RuleGroupSpec> groups = sources.expand(change.groups(), change.perSource(), at);
    overLimit.addAll(sources.found().overLimit());
    sources
        .found()
        .exporters()
        .forEach((source, found) -> exporters.merge(source, found, ExporterLabels::with));
    sources.found().problems().stream()
        .limit(1)
        .forEach(each -> ambiguity = Optional.of(each.text()));
    return groups;
  }

  private void add(Instant from, List<RuleGroupSpec> groups) {
    groupsFrom.put(
        from, groups.stream().map(group -> all.computeIfAbsent(group, _ -> group)).toList());
  }

  /// Adds to the storage that has the sources which of its series exporters have labelled.
  Function<RuleGroupSpec, SeriesSource> attributed(Function<RuleGroupSpec, SeriesSource> samples) {
    if (exporters.isEmpty()) {
      return samples;
    }
    var attributed =
        new AttributedSeries(
            samples.apply(selected().getFirst()),
            source -> exporters.getOrDefault(source, ExporterLabels.NONE));
    return samples.andThen(storage -> storage.equals(attributed.all()) ? attributed : storage);
  }

  /// The groups that run at any time.
  List<RuleGroupSpec> all() {
    return List.copyOf(all.keySet());
  }

  List<RuleGroupSpec> at(Instant time) {
    return Objects.requireNonNull(groupsFrom.floorEntry(time)).getValue();
  }

  /// The shortest interval of a running group whose evaluations each cost a query.
  Optional<Duration> costlyInterval(Instant time) {
    return costly.stream()
        .filter(at(time)::contains)
        .map(group -> group.interval().orElse(change.settings().interval()))
        .min(Comparator.naturalOrder());
  }

  Optional<Instant> changeAfter(Instant time) {
    return Optional.ofNullable(groupsFrom.higherKey(time));
  }

  /// The groups of `evaluation.per_source` that found no source.
  private List<RuleGroupSpec> withoutSource() {
    var copied = new TreeSet<String>();
    all.keySet().forEach(group -> copied.add(SourceGroups.writtenFile(group.file())));
    return selected().stream().filter(group -> !copied.contains(group.file())).toList();
  }

  /// The names of the rules that did not run for the whole range, or not for every source.
  Set<String> partial() {
    return Stream.concat(
            shortened.keySet().stream(),
            (overLimit.isEmpty() ? withoutSource() : selected()).stream())
        .flatMap(group -> group.rules().stream())
        .map(RuleSpec::name)
        .collect(Collectors.toSet());
  }

  List<String> warnings() {
    var warnings = new ArrayList<>(shortened.values());
    ambiguity.ifPresent(warnings::add);
    withoutSource().stream()
        .map(RuleGroupSpec::file)
        .distinct()
        .forEach(file ->
            warnings.add(
                "Missing data: the rules of "
                    + file
                    + " were not evaluated, because no series has the labels of"
                    + " evaluation.per_source"));
    if (!overLimit.isEmpty()) {
      warnings.add(
          "Rules were not evaluated for %s, such as %s, because max_sources was reached"
              .formatted(ReplaySummary.count(overLimit.size(), "source"), overLimit.first()));
    }
    return warnings;
  }
}
