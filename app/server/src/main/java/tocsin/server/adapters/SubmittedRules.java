package tocsin.server.adapters;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import java.io.IOException;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.config.rules.RuleVariables;
import tocsin.config.settings.Scopes;
import tocsin.config.settings.Settings;
import tocsin.config.storages.StorageSyntax;
import tocsin.files.Globs;
import tocsin.labels.Scope;
import tocsin.metering.RequestMemory;
import tocsin.rules.ExpressionSyntax;
import tocsin.rules.RuleFile;
import tocsin.rules.RuleGroupSpec;
import tocsin.server.cli.rules.ReplayStorages;
import tocsin.server.files.ReplayedFiles;
import tocsin.server.files.ReplayedFiles.Origin;
import tocsin.server.replay.MovedGroups;
import tocsin.server.replay.Replays.Rules;
import tocsin.server.shadow.rules.PrometheusRules;
import tocsin.yaml.Fields;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlReader;

/// The rules before and after a submitted change: those of the member, and those of its Prometheus.
final class SubmittedRules {
  /// Begins the file of each group that Prometheus runs.
  private static final String OF_PROMETHEUS = "prometheus.url:";

  private final Settings settings;
  private final ExpressionSyntax syntax;
  private final Optional<Scope> sender;
  private final Problems problems = new Problems();
  private final Ruler member;
  private final List<Ruler> rulers = new ArrayList<>();
  private final List<String> unevaluated = new ArrayList<>();
  private final List<String> changed = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();
  private Optional<PrometheusRules> prometheus = Optional.empty();

  /// A server that runs rules.
  ///
  /// @param patterns those of its rule files, each with its team
  /// @param after by file
  private record Ruler(
      List<RuleGroupSpec> before,
      Map<String, Optional<Scope>> patterns,
      Map<String, List<RuleGroupSpec>> after) {
    Ruler(List<RuleGroupSpec> loaded, Map<String, Optional<Scope>> patterns) {
      this(loaded, patterns, new LinkedHashMap<>());
      loaded.forEach(
          group -> after.computeIfAbsent(group.file(), _ -> new ArrayList<>()).add(group));
    }

    Optional<String> patternOf(String file) {
      return patterns.keySet().stream().filter(each -> Globs.matches(each, file)).findFirst();
    }

    Optional<Scope> teamOf(String pattern) {
      return patterns.getOrDefault(pattern, Optional.empty());
    }

    List<RuleGroupSpec> groups() {
      return after.values().stream().flatMap(List::stream).toList();
    }
  }

  /// @param running the member's groups in the sender's scope
  /// @param globs the patterns of the member's own rule files
  SubmittedRules(
      List<RuleGroupSpec> running,
      List<String> globs,
      Settings settings,
      ExpressionSyntax syntax,
      Optional<Scope> sender) {
    this.settings = settings;
    this.syntax = syntax;
    this.sender = sender;
    var patterns = new LinkedHashMap<String, Optional<Scope>>();
    globs.forEach(glob -> patterns.put(glob, Optional.empty()));
    Scopes scopes = settings.scopes();
    scopes
        .teams()
        .forEach((name, team) ->
            team.ruleFiles().forEach(glob -> patterns.put(glob, Optional.of(scopes.of(name)))));
    this.member = new Ruler(running, patterns);
    rulers.add(member);
  }

  /// Replaces one loaded file, or all.
  void replace(Rules rules) {
    if (rules.file().isEmpty()) {
      member.after().clear();
    }
    put(member, rules.file().orElse("rules"), rules.text());
    changed.add(rules.file().orElse("all rules"));
  }

  /// Replaces, adds and deletes files as a repository does.
  void replace(Map<String, String> texts, Optional<ReplayedFiles> files, ReplayStorages storages) {
    Origin origin = files.map(ReplayedFiles::origin).orElse(Origin.NAMED);
    Map<String, String> deleted = files.map(ReplayedFiles::deleted).orElse(Map.of());
    var edited = new TreeSet<>(texts.keySet());
    files.ifPresent(known -> known.unchanged().forEach(edited::remove));
    if (edited.isEmpty() && deleted.isEmpty() && origin != Origin.FOLDER) {
      return;
    }
    var groups = new TreeMap<String, Set<String>>();
    texts.forEach((path, text) -> groups.put(path, groupNames(text)));
    deleted.forEach((path, text) -> groups.put(path, groupNames(text)));
    Optional<String> outage = askPrometheus(storages);
    var known = new IdentityHashMap<Ruler, RuleFilePlaces>();
    rulers.forEach(each -> known.put(each, new RuleFilePlaces(groups, groupNames(each.before()))));

    if (origin == Origin.FOLDER) {
      deleteMissing(known);
    }
    for (String path : Sets.union(deleted.keySet(), edited)) {
      boolean isLoaded = false;
      for (Ruler ruler : rulers) {
        String file = placesOf(known, ruler).loadedAs(path).orElse(null);
        if (file != null) {
          isLoaded = true;
          put(ruler, file, texts.getOrDefault(path, "groups: []"));
        }
      }
      if (isLoaded || groups.getOrDefault(path, Set.of()).isEmpty()) {
        changed.add(path);
      } else if (outage.isPresent()) {
        unevaluated.add(path + ", because Prometheus did not answer: " + outage.get());
      } else if (!deleted.containsKey(path)
          && add(path, texts.getOrDefault(path, ""), origin, known)) {
        changed.add(path);
      } else if (origin == Origin.FOLDER && isPlaced(path, known)) {
        warnings.add("No pattern of rule files matches " + path + ", so it is left out");
      } else {
        unevaluated.add(path + ", which neither the member nor its --prometheus.url loads");
      }
    }
  }

  /// Returns why it did not answer. Its rules read all teams' series, so no team gets them.
  private Optional<String> askPrometheus(ReplayStorages storages) {
    if (storages.prometheus().isEmpty() || sender.isPresent()) {
      return Optional.empty();
    }
    try {
      PrometheusRules found = storages.prometheusRules();
      prometheus = Optional.of(found);
      rulers.add(new Ruler(found.groups(), Maps.toMap(found.patterns(), _ -> Optional.empty())));
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  /// A folder that shares no file with any server has replaced them all.
  private void deleteMissing(Map<Ruler, RuleFilePlaces> known) {
    boolean sharesFiles = known.values().stream().anyMatch(RuleFilePlaces::knowsFolders);
    known.forEach((ruler, places) -> {
      for (String file : sharesFiles ? places.missing() : List.copyOf(ruler.after().keySet())) {
        // Objects of Kubernetes and of the configuration API are in no folder.
        if (ruler.patternOf(file).isPresent() && !file.endsWith(".k8s.yml")) {
          ruler.after().remove(file);
          warnings.add("The folder lacks " + file + ", so it counts as deleted");
        }
      }
    });
  }

  /// Gives a new file to the server that would load it, and returns whether there is one.
  private boolean add(String path, String text, Origin origin, Map<Ruler, RuleFilePlaces> known) {
    for (Ruler ruler : rulers) {
      for (String place : placesOf(known, ruler).places(path)) {
        if (ruler.patternOf(place).isPresent()) {
          put(ruler, place, text);
          return true;
        }
      }
    }
    Optional<Ruler> loader = rulers.stream().filter(each -> !each.patterns().isEmpty()).findFirst();
    if (origin != Origin.NAMED && (loader.isEmpty() || isPlaced(path, known))) {
      return false;
    }
    put(loader.orElse(member), path, text);
    return true;
  }

  private static RuleFilePlaces placesOf(Map<Ruler, RuleFilePlaces> known, Ruler ruler) {
    return Objects.requireNonNull(known.get(ruler));
  }

  private static boolean isPlaced(String path, Map<Ruler, RuleFilePlaces> known) {
    return known.values().stream().anyMatch(places -> !places.places(path).isEmpty());
  }

  private void put(Ruler ruler, String file, String text) {
    Optional<Scope> scope = scopeOf(ruler, file);
    var check = new StorageSyntax(syntax, settings.storages(), scope.isPresent());
    List<RuleGroupSpec> groups =
        scope.isPresent()
            ? RuleFile.read(file, text, check, problems).stream()
                .map(group -> group.confinedTo(scope.get()))
                .toList()
            : RuleVariables.of(settings.ruleVariables())
                .readRules(file, text, check, RuleFile.Unknown.REFUSED, problems);
    if (!problems.isEmpty()) {
      throw new IllegalArgumentException(problems.report().strip());
    }
    ruler.after().put(file, groups);
  }

  /// Submitted rules are as confined as the file that they replace. A new file belongs to its
  /// sender, or else to the team whose pattern it matches.
  private Optional<Scope> scopeOf(Ruler ruler, String file) {
    List<Optional<Scope>> replaced =
        ruler.after().getOrDefault(file, List.of()).stream()
            .map(RuleGroupSpec::scope)
            .distinct()
            .toList();
    Optional<Scope> scope =
        replaced.size() == 1
            ? replaced.getFirst()
            : sender.or(() -> ruler.patternOf(file).flatMap(ruler::teamOf));
    if (replaced.size() > 1 || scope.filter(own -> own.onlyValue().isEmpty()).isPresent()) {
      throw new IllegalArgumentException(
          "file: rules belong to one team, so name a loaded file of one team");
    }
    return scope;
  }

  private static Set<String> groupNames(String text) {
    var ignored = new Problems();
    try (var _ = RequestMemory.temporary()) {
      return YamlReader.read("", RuleVariables.withNames(text), ignored)
          .map(top ->
              Fields.of(top, ignored).items("groups").stream()
                  .map(group -> Fields.of(group, ignored).text("name", ""))
                  .collect(Collectors.toSet()))
          .filter(names -> ignored.isEmpty())
          // An invalid file is not empty.
          .orElse(text.isBlank() ? Set.of() : Set.of(""));
    }
  }

  private static Map<String, Set<String>> groupNames(List<RuleGroupSpec> groups) {
    return groups.stream()
        .collect(
            Collectors.groupingBy(
                RuleGroupSpec::file, Collectors.mapping(RuleGroupSpec::name, Collectors.toSet())));
  }

  /// The groups that ran, each in the file that has it after the change.
  List<RuleGroupSpec> before() {
    return all(ruler -> MovedGroups.aligned(ruler.before(), ruler.groups(), settings.storages()));
  }

  List<RuleGroupSpec> after() {
    return all(Ruler::groups);
  }

  private List<RuleGroupSpec> all(Function<Ruler, List<RuleGroupSpec>> side) {
    var groups = new ArrayList<>(side.apply(member));
    prometheus.ifPresent(server ->
        side.apply(rulers.getLast()).forEach(group -> groups.add(asShown(group, server))));
    return groups;
  }

  /// With only what Prometheus's API shows of a group.
  private static RuleGroupSpec asShown(RuleGroupSpec group, PrometheusRules server) {
    return new RuleGroupSpec(
        OF_PROMETHEUS + group.file(),
        group.name(),
        Optional.of(group.interval().orElse(server.interval())),
        Optional.empty(),
        group.limit(),
        group.rules());
  }

  static boolean isOfPrometheus(RuleGroupSpec group) {
    return group.file().startsWith(OF_PROMETHEUS);
  }

  Optional<PrometheusRules> prometheus() {
    return prometheus;
  }

  /// The names of the files that were submitted.
  List<String> changed() {
    return changed;
  }

  List<String> unevaluated() {
    return unevaluated;
  }

  List<String> warnings() {
    return Stream.concat(warnings.stream(), problems.recovered().stream().map(String::valueOf))
        .toList();
  }
}
