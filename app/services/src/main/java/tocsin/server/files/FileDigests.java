package tocsin.server.files;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import com.google.common.hash.Hashing;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import tocsin.config.alertmanager.AlertmanagerFile;
import tocsin.config.alertmanager.RoutingOutline;
import tocsin.config.settings.Settings;
import tocsin.files.FileErrors;
import tocsin.files.TextFiles;
import tocsin.yaml.Fields;
import tocsin.yaml.FlowYaml;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlNode;
import tocsin.yaml.YamlReader;

/// Digests of the parts of a server's files, from which a comparison learns what has changed
/// without seeing a secret. Comments and the order of keys do not count. Nor do passwords, which
/// could be guessed from their digest.
///
/// @param replayed by file, of the part that a replay evaluates
/// @param others by file or kind of file, of each other part by its description
/// @param receivers by name, of the address and the message of each integration

public record FileDigests(
    Map<String, String> replayed,
    Map<String, Map<String, String>> others,
    Map<String, List<String>> receivers) {
  private static final String ROUTING = "alertmanager.yml";
  private static final String SETTINGS = "tocsin.yml";

  /// No files yet.
  public FileDigests() {
    this(new TreeMap<>(), new TreeMap<>(), new LinkedHashMap<>());
  }

  /// Adds an `alertmanager.yml` and its templates.
  ///
  /// @param files finds those of a pattern
  public void add(AlertmanagerFile.Read routing, Function<String, Collection<Path>> files) {
    addRouting(routing.document());
    for (String pattern : routing.templates()) {
      for (Path file : files.apply(pattern)) {
        put("templates", "the template file " + file.getFileName(), sha256(text(file)));
      }
    }
  }

  /// Adds the document of an `alertmanager.yml`.
  public void addRouting(YamlNode document) {
    replayed.put(ROUTING, digest(new RoutingOutline(document).node()));
    others.put(ROUTING, new TreeMap<>());
    Fields top = Fields.of(document, new Problems());
    for (var section : entries(document).entrySet()) {
      String name = section.getKey();
      if (name.equals("global")) {
        entries(withoutReplayed(section.getValue()))
            .forEach(
                (key, value) -> put(ROUTING, "global." + key + " in " + ROUTING, digest(value)));
      } else if (!name.equals("receivers") && !RoutingOutline.SECTIONS.contains(name)) {
        put(ROUTING, name + " in " + ROUTING, digest(section.getValue()));
      }
    }
    for (YamlNode receiver : top.items("receivers")) {
      Fields fields = Fields.of(receiver, top.problems());
      var integrations = new ArrayList<String>();
      for (String key : Sets.difference(entries(receiver).keySet(), Set.of("name", "labels"))) {
        fields.items(key).forEach(each -> integrations.add(key + digest(withoutReplayed(each))));
      }
      receivers.put(fields.text("name", ""), integrations.stream().sorted().toList());
    }
  }

  /// Adds a `tocsin.yml`, and the route files of its teams.
  ///
  /// @param files finds those of a pattern
  public void add(Settings settings, Function<String, Collection<Path>> files) {
    replayed.put(SETTINGS, digest(ReplayedSettings.reduced(settings.document(), List.of())));
    others.put(SETTINGS, new TreeMap<>());
    ReplayedSettings.leftOut(settings.document(), List.of())
        .forEach((path, value) -> put(SETTINGS, path + " in " + SETTINGS, digest(value)));
    for (var team : settings.scopes().teams().entrySet()) {
      for (String pattern : team.getValue().routeFiles()) {
        for (Path file : files.apply(pattern)) {
          put(
              "teams",
              "the route file %s of the team %s".formatted(file.getFileName(), team.getKey()),
              ofText(text(file)));
        }
      }
    }
  }

  private void put(String file, String part, String digest) {
    others.computeIfAbsent(file, _ -> new TreeMap<>()).merge(part, digest, String::concat);
  }

  /// Whether a replay would route and escalate as with the earlier files.
  public boolean routesLike(FileDigests earlier) {
    return earlier.replayed.entrySet().containsAll(replayed.entrySet());
  }

  /// The parts that differ from the earlier files, and that a replay does not evaluate.
  ///
  /// @param isWhole whether a file that only the earlier ones have was deleted
  public List<String> unevaluatedSince(FileDigests earlier, boolean isWhole) {
    var parts = new ArrayList<String>();
    receivers.forEach((name, now) -> {
      // The replay shows a further integration, and a receiver that has none left.
      List<String> then = earlier.receivers.getOrDefault(name, List.of());
      if (!now.isEmpty() && !now.containsAll(then)) {
        parts.add("the integrations of the receiver " + name);
      }
    });
    for (String file : Sets.union(others.keySet(), isWhole ? earlier.others.keySet() : Set.of())) {
      Map<String, String> now = others.getOrDefault(file, Map.of());
      Map<String, String> then = earlier.others.getOrDefault(file, Map.of());
      Sets.union(now.keySet(), then.keySet()).stream()
          .filter(part -> !Objects.equals(now.get(part), then.get(part)))
          .forEach(parts::add);
    }
    return parts;
  }

  /// The new name of each receiver of which only the name has changed, by its earlier one.
  public Map<String, String> renamedSince(FileDigests earlier) {
    var free = new ArrayList<>(Sets.difference(receivers.keySet(), earlier.receivers.keySet()));
    var names = new HashMap<String, String>();
    for (String gone : Sets.difference(earlier.receivers.keySet(), receivers.keySet())) {
      free.stream()
          .filter(name -> Objects.equals(receivers.get(name), earlier.receivers.get(gone)))
          .findFirst()
          .ifPresent(name -> names.put(gone, name));
      free.remove(names.get(gone));
    }
    return names;
  }

  /// The digest of any YAML text.
  public static String ofText(String text) {
    var problems = new Problems();
    YamlNode node = YamlReader.read("", text, problems).orElse(null);
    boolean isWhole = problems.isEmpty() && !text.contains("\n---");
    return node != null && isWhole ? digest(node) : sha256(text);
  }

  /// The digest of a node.
  public static String digest(YamlNode node) {
    return sha256(canonical(node));
  }

  private static String sha256(String text) {
    return Hashing.sha256().hashString(text, StandardCharsets.UTF_8).toString();
  }

  private static String canonical(YamlNode node) {
    return switch (node) {
      case YamlNode.Scalar _ -> FlowYaml.of(node);
      case YamlNode.Sequence list ->
          list.items().stream().map(FileDigests::canonical).toList().toString();
      case YamlNode.Mapping _ ->
          Maps.transformValues(entries(node), FileDigests::canonical).toString();
    };
  }

  /// Sorted, and without passwords.
  private static Map<String, YamlNode> entries(YamlNode node) {
    var entries = new TreeMap<String, YamlNode>();
    if (node instanceof YamlNode.Mapping mapping) {
      mapping.entries().forEach((key, entry) -> entries.put(key, entry.value()));
    }
    entries.keySet().removeIf(key -> key.endsWith("password"));
    return entries;
  }

  private static YamlNode withoutReplayed(YamlNode fields) {
    if (!(fields instanceof YamlNode.Mapping mapping)) {
      return fields;
    }
    for (String key : RoutingOutline.KEYS) {
      mapping = mapping.without(key);
    }
    return mapping;
  }

  private static String text(Path file) {
    try {
      return TextFiles.read(file);
    } catch (IOException e) {
      throw new IllegalArgumentException("cannot read " + file + ": " + FileErrors.reason(e), e);
    }
  }
}
