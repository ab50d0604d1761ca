package tocsin.config.settings;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.labels.Labels;
import tocsin.promql.ConstantLabelFinder;
import tocsin.promql.ExporterLabels;
import tocsin.promql.source.SeriesSource;
import tocsin.promql.source.SourceException;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleSpec;
import tocsin.rules.group.SourceGroups;

/// Finds the sources of `evaluation.per_source`, and copies groups for them.
///
/// A source is known while the store has a sample of it from the last day that no rule wrote. So
/// nothing has to be stored, and members that have the same samples agree. Not thread-safe.
public final class Sources {
  /// For how long a source is known after its last sample.
  public static final Duration MEMORY = Duration.ofDays(1);

  /// The metric in which members record which jobs have come in the same requests.
  public static final String SHARED_REQUESTS = "tocsin_shared_requests_info";

  private static final Logger LOG = LoggerFactory.getLogger(Sources.class);

  /// Tocsin writes these. Those about sources have a label `source`, which may be a user's too.
  private static final Set<String> OWN_METRICS =
      Set.of(
          SHARED_REQUESTS,
          ConstantLabelFinder.REMEMBERED,
          "ALERTS",
          "ALERTS_FOR_STATE",
          "tocsin_source_last_sample_timestamp_seconds",
          "tocsin_source_delay_seconds",
          "tocsin_source_series",
          "tocsin_source_rule_files",
          "tocsin_source_silent");

  private final SeriesSource store;
  private Map<Set<String>, SourceSearch.Result> searched = Map.of();
  private Optional<String> teamLabel = Optional.empty();
  private boolean recheck;
  private List<Labels> silent = List.of();

  /// The sources of each entry, by its pattern of files.
  private Map<String, Set<Labels>> running = Map.of();

  /// The last result's copies of each group. Reusing them makes an unchanged result cheap.
  private IdentityHashMap<RuleGroupSpec, Map<Labels, RuleGroupSpec>> copies =
      new IdentityHashMap<>();

  private volatile Found found =
      new Found(Map.of(), Map.of(), List.of(), Map.of(), Set.of(), List.of(), OWN_METRICS);

  /// The result of a search.
  ///
  /// @param files by source, the rule files that run for it
  /// @param excluded the senders that no entry allows, each with one of its series
  /// @param overLimit the sources that `max_sources` left out, in order
  /// @param copiedGroups the keys of the groups that an entry selects
  /// @param written the metrics that Tocsin writes
  public record Found(
      Map<Labels, Set<String>> files,
      Map<Labels, Labels> excluded,
      List<Labels> overLimit,
      Map<Labels, ExporterLabels> exporters,
      Set<String> copiedGroups,
      List<SourceProblem> problems,
      Set<String> written) {}

  /// Knows no source until the first call.
  public Sources(SeriesSource store) {
    this.store = store;
  }

  /// One that knows the same sources, and goes on separately.
  public Sources copy() {
    var copy = new Sources(store);
    copy.searched = searched;
    copy.teamLabel = teamLabel;
    copy.found = found;
    copy.running = running;
    copy.copies = copies;
    return copy;
  }

  /// What the last call found. Any thread may ask.
  public Found found() {
    return found;
  }

  /// Makes the next call forget the sources whose series were deleted.
  ///
  /// @param ofTeams the label that tells teams apart, if there are any
  public void reloaded(Optional<String> ofTeams) {
    recheck = true;
    teamLabel = ofTeams;
  }

  /// Sets the sources that stay known without samples, because their alarms fire.
  public void keep(List<Labels> sources) {
    silent = sources;
  }

  /// Replaces each group that an entry selects with its copies. Blocks.
  public List<RuleGroupSpec> expand(
      List<RuleGroupSpec> groups, List<PerSource> entries, Instant now) {
    var written = new HashSet<>(OWN_METRICS);
    groups.stream()
        .flatMap(group -> group.rules().stream())
        .filter(RuleSpec.Recording.class::isInstance)
        .forEach(rule -> written.add(rule.name()));
    List<PerSource> split = PerSource.split(entries);
    search(split, written, now);

    var leftOut = new TreeSet<Labels>();
    var chosen = new HashMap<String, Set<Labels>>();
    var files = new TreeMap<Labels, Set<String>>();
    split.forEach(entry -> chosen.computeIfAbsent(entry.file(), _ -> choose(entry, leftOut)));
    running = chosen;
    chosen
        .values()
        .forEach(sources -> sources.forEach(source -> files.put(source, new TreeSet<>())));
    var expanded = new ArrayList<RuleGroupSpec>();
    var copied = new HashSet<String>();
    var nextCopies = new IdentityHashMap<RuleGroupSpec, Map<Labels, RuleGroupSpec>>();
    for (RuleGroupSpec group : groups) {
      Set<Labels> sources =
          PerSource.of(entries, group).map(entry -> chosen.get(entry.file())).orElse(null);
      if (sources == null) {
        expanded.add(group);
        continue;
      }
      copied.add(group.key());
      var ofGroup = new HashMap<>(copies.getOrDefault(group, Map.of()));
      ofGroup.keySet().retainAll(sources);
      nextCopies.put(group, ofGroup);
      for (Labels source : sources) {
        expanded.add(ofGroup.computeIfAbsent(source, _ -> SourceGroups.copy(group, source)));
        Objects.requireNonNull(files.get(source)).add(group.file());
      }
    }
    copies = nextCopies;
    if (!leftOut.isEmpty() && leftOut.size() != found.overLimit().size()) {
      LOG.atWarn()
          .addKeyValue("sources", leftOut.size())
          .addKeyValue("example", leftOut.first())
          .log("Rules are not evaluated for some sources; raise max_sources");
    }
    var exporters = new HashMap<Labels, ExporterLabels>();
    searched.values().forEach(result -> exporters.putAll(result.exporters()));
    found =
        new Found(
            files,
            excluded(split),
            List.copyOf(leftOut),
            exporters,
            copied,
            searched.values().stream().flatMap(result -> result.problems().stream()).toList(),
            written);
    return expanded;
  }

  private void search(List<PerSource> entries, Set<String> written, Instant now) {
    var next = new HashMap<Set<String>, SourceSearch.Result>();
    entries.stream()
        .collect(Collectors.groupingBy(entry -> Set.copyOf(entry.labels())))
        .forEach((labels, same) -> {
          SourceSearch.Result result = searched.getOrDefault(labels, SourceSearch.Result.NONE);
          try {
            result =
                new SourceSearch(store, same, written, result, now.toEpochMilli())
                    .run(recheck, teamLabel.filter(labels::contains).isPresent());
          } catch (SourceException e) {
            LOG.atWarn()
                .addKeyValue("err", e.getMessage())
                .log("Looking for sources failed; the known ones stay");
          }
          next.put(labels, result);
        });
    searched = next;
    recheck = false;
  }

  private Set<Labels> choose(PerSource entry, Set<Labels> leftOut) {
    var chosen = new TreeSet<>(entry.expected());
    // At the limit, running sources keep their place, and stray values have the fewest series.
    searched
        .getOrDefault(Set.copyOf(entry.labels()), SourceSearch.Result.NONE)
        .senders()
        .entrySet()
        .stream()
        .filter(each -> entry.allows(each.getKey()) && !entry.expected().contains(each.getKey()))
        .sorted(
            Comparator.comparing((Map.Entry<Labels, SourceSearch.Sender> each) ->
                    !running.getOrDefault(entry.file(), Set.of()).contains(each.getKey()))
                .thenComparingInt(each -> -each.getValue().series()))
        .forEachOrdered(
            each -> (chosen.size() < entry.maxSources() ? chosen : leftOut).add(each.getKey()));
    for (Labels source : silent) {
      if (entry.allows(source) && chosen.size() < entry.maxSources()) {
        chosen.add(source);
      }
    }
    return chosen;
  }

  private Map<Labels, Labels> excluded(List<PerSource> entries) {
    var excluded = new TreeMap<Labels, Labels>();
    for (SourceSearch.Result result : searched.values()) {
      result
          .senders()
          .forEach((source, sender) -> {
            if (entries.stream()
                .noneMatch(entry -> entry.allows(sender.example().retain(entry.labels())))) {
              excluded.put(source, sender.example());
            }
          });
    }
    return excluded;
  }
}
