package tocsin.server.cli.rules;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.MapDifference;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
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
import tocsin.config.alertmanager.AlertmanagerFile;
import tocsin.config.alertmanager.RoutingOutline;
import tocsin.config.rules.RuleFiles;
import tocsin.config.settings.Settings;
import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.command.ConfigFiles;
import tocsin.server.cli.command.FileKind;
import tocsin.server.cli.command.FileSet;
import tocsin.server.cli.output.Json;
import tocsin.server.files.FileDigests;
import tocsin.server.files.ReplayedFiles;
import tocsin.server.files.ReplayedFiles.Origin;
import tocsin.server.files.ReplayedSettings;
import tocsin.server.files.TeamFiles;
import tocsin.server.responses.ApiJson;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlNode;
import tocsin.yaml.YamlReader;

/// The files of one version of a repository that a member replays.
///
/// @param rules texts by path
/// @param others the digests of what no member reads, by its description
record ChangedFiles(
    Optional<AlertmanagerFile.Read> routing,
    Optional<Path> settings,
    Map<String, String> rules,
    Origin origin,
    FileDigests digests,
    Map<String, String> others) {
  private static final String MANIFESTS = "the manifests in ";

  /// Those that flags name.
  static ChangedFiles named(Optional<Path> config, Optional<Path> settings, List<String> globs) {
    var problems = new Problems();
    Set<Path> files = RuleFiles.find(globs, problems);
    if (!problems.isEmpty() || (files.isEmpty() && !globs.isEmpty())) {
      throw new CommandException(
          ("no rules in " + String.join(", ", globs) + "\n" + problems.report()).strip());
    }
    var rules = new TreeMap<String, String>();
    files.forEach(file -> rules.put(file.normalize().toString(), ConfigFiles.text(file)));
    Optional<AlertmanagerFile.Read> routing = config.map(ChangedFiles::read);
    return new ChangedFiles(
        routing, settings, rules, Origin.NAMED, digests(routing, settings, Path.of("")), Map.of());
  }

  /// Those that `tocsin check` finds in a folder.
  static ChangedFiles in(Path folder, List<String> excluded) {
    if (!Files.isDirectory(folder)) {
      throw new CommandException(folder + " is no folder");
    }
    var files = new FileSet(List.of(folder), excluded);
    Optional<Path> settings = only(files.of(FileKind.SETTINGS), "tocsin.yml");
    Settings own = ConfigFiles.settings(settings);
    var candidates = new ArrayList<>(files.of(FileKind.ROUTING));
    TeamFiles.patterns(own.scopes()).forEach(glob -> remove(candidates, find(glob, folder)));
    Optional<AlertmanagerFile.Read> routing =
        candidates.stream().findFirst().map(ChangedFiles::read);
    routing.ifPresent(read -> remove(candidates, read.sources().files()));
    var _ = only(candidates, "alertmanager.yml");

    Function<Path, String> name =
        file -> folder.toAbsolutePath().normalize().relativize(file.toAbsolutePath()).toString();
    var rules = new TreeMap<String, String>();
    files.of(FileKind.RULES).forEach(file -> rules.put(name.apply(file), files.text(file)));
    var others = new TreeMap<String, String>();
    for (Path file : files.of(FileKind.MANIFEST)) {
      others.put(MANIFESTS + name.apply(file), FileDigests.ofText(files.text(file)));
    }
    for (Path file : files.of(FileKind.PROMETHEUS)) {
      if (YamlReader.read("", files.text(file), new Problems()).orElse(null)
          instanceof YamlNode.Mapping top) {
        for (String section : List.of("global", "alerting", "rule_files")) {
          top.find(section)
              .ifPresent(node ->
                  others.put(section + " in " + name.apply(file), FileDigests.digest(node)));
        }
      }
    }
    // A repository with routes alone has deleted nobody's rules.
    boolean keepsRules = !rules.isEmpty() || !own.ruleFiles().isEmpty() || hasEmptyFolder(folder);
    return new ChangedFiles(
        routing,
        settings,
        rules,
        keepsRules ? Origin.FOLDER : Origin.NAMED,
        digests(routing, settings, folder),
        others);
  }

  private static AlertmanagerFile.Read read(Path file) {
    return ConfigFiles.read(file, ConfigFiles.text(file));
  }

  private static void remove(List<Path> files, Collection<Path> others) {
    Set<Path> absolute =
        others.stream().map(each -> each.toAbsolutePath().normalize()).collect(Collectors.toSet());
    files.removeIf(file -> absolute.contains(file.toAbsolutePath().normalize()));
  }

  private static Optional<Path> only(List<Path> files, String kind) {
    if (files.size() > 1) {
      throw new CommandException(
          "each of %s could be the member's %s; name the folder of one, or leave the others out with --exclude"
              .formatted(files, kind));
    }
    return files.stream().findFirst();
  }

  /// One that the last rule file may have left behind.
  private static boolean hasEmptyFolder(Path folder) {
    File[] children = Objects.requireNonNullElse(folder.toFile().listFiles(), new File[0]);
    return Stream.of(children)
        .anyMatch(each ->
            each.getName().matches(".*(rule|alert).*")
                && Arrays.equals(each.list(), new String[0]));
  }

  private static FileDigests digests(
      Optional<AlertmanagerFile.Read> routing, Optional<Path> settings, Path folder) {
    var digests = new FileDigests();
    routing.ifPresent(read -> digests.add(read, glob -> find(glob, folder)));
    if (settings.isPresent()) {
      digests.add(ConfigFiles.settings(settings), glob -> find(glob, folder));
    }
    return digests;
  }

  /// A pattern may be written for the server's folders, so its end is tried in the repository too.
  private static Set<Path> find(String glob, Path folder) {
    Set<Path> found = RuleFiles.find(List.of(glob), new Problems());
    Path pattern = Path.of(glob);
    int names = pattern.getNameCount();
    int shortest = glob.endsWith(".tmpl") ? 1 : 2;
    for (int first = 0; found.isEmpty() && first <= names - shortest; first++) {
      found =
          RuleFiles.find(
              List.of(folder.resolve(pattern.subpath(first, names)).toString()), new Problems());
    }
    return found;
  }

  boolean isEmpty() {
    return routing.isEmpty() && settings.isEmpty() && rules.isEmpty() && others.isEmpty();
  }

  /// The fields of a request to replay these files.
  ///
  /// @param base the same repository before the change
  ObjectNode request(Optional<ChangedFiles> base) {
    ObjectNode request = Json.MAPPER.createObjectNode();
    request.set("ruleFiles", ApiJson.MAPPER.valueToTree(rules));
    if (settings.isPresent()) {
      request.put("settings", ReplayedSettings.of(ConfigFiles.text(settings.get())));
    } else if (base.flatMap(ChangedFiles::settings).isPresent()) {
      request.put("settings", "{}");
    }
    MapDifference<String, String> texts =
        Maps.difference(base.map(ChangedFiles::rules).orElse(Map.of()), rules);
    var sent =
        new ReplayedFiles(
            routing.map(read -> new RoutingOutline(read.document()).text()),
            digests,
            base.map(ChangedFiles::digests),
            base.isPresent() ? Origin.FOLDER_AND_BASE : origin,
            List.copyOf(texts.entriesInCommon().keySet()),
            texts.entriesOnlyOnLeft(),
            unevaluated(base));
    return request.set("files", ApiJson.MAPPER.valueToTree(sent));
  }

  private List<String> unevaluated(Optional<ChangedFiles> base) {
    if (base.isEmpty()) {
      return others.keySet().stream()
          .filter(part -> part.startsWith(MANIFESTS))
          .map(part -> part + ", of which only --base shows whether they have changed")
          .toList();
    }
    Map<String, String> before = base.get().others();
    var parts = new TreeSet<>(Sets.union(before.keySet(), others.keySet()));
    parts.removeIf(part -> Objects.equals(before.get(part), others.get(part)));
    if (routing.isEmpty() && base.get().routing().isPresent()) {
      parts.add("the deletion of alertmanager.yml");
    }
    return List.copyOf(parts);
  }
}
