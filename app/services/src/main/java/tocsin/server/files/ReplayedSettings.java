package tocsin.server.files;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import tocsin.config.settings.Settings;
import tocsin.oncall.OnCallConfig;
import tocsin.oncall.Schedule;
import tocsin.outbox.DeliveryPolicies;
import tocsin.yaml.FlowYaml;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlNode;
import tocsin.yaml.YamlReader;

/// The part of a `tocsin.yml` that decides whom a replay pages: people, rotations and the outbox.
/// It has no secret, and names no file or variable, so a member can read it from anybody.
public final class ReplayedSettings {
  private static final String NAME = "tocsin.yml";

  private ReplayedSettings() {}

  /// Reduces a file to that part.
  ///
  /// @throws IllegalArgumentException if it is not valid YAML
  public static String of(String text) {
    var problems = new Problems();
    Optional<YamlNode> top = YamlReader.read(NAME, text, problems);
    if (!problems.isEmpty()) {
      throw new IllegalArgumentException(problems.report().strip());
    }
    return top.map(node -> FlowYaml.of(reduced(node, List.of()))).orElse("{}");
  }

  static YamlNode reduced(YamlNode node, List<String> path) {
    if (!(node instanceof YamlNode.Mapping mapping)) {
      return node;
    }
    var entries = new LinkedHashMap<String, YamlNode.Entry>();
    mapping
        .entries()
        .forEach((key, entry) -> {
          if (isKept(path, key)) {
            List<String> below = Stream.concat(path.stream(), Stream.of(key)).toList();
            entries.put(key, new YamlNode.Entry(entry.line(), reduced(entry.value(), below)));
          }
        });
    return new YamlNode.Mapping(node.file(), node.line(), node.path(), entries);
  }

  /// The other parts of a file, by their paths.
  static Map<String, YamlNode> leftOut(YamlNode node, List<String> path) {
    var parts = new TreeMap<String, YamlNode>();
    if (node instanceof YamlNode.Mapping mapping) {
      for (var entry : mapping.entries().entrySet()) {
        List<String> below = Stream.concat(path.stream(), Stream.of(entry.getKey())).toList();
        if (isKept(path, entry.getKey())) {
          parts.putAll(leftOut(entry.getValue().value(), below));
        } else {
          parts.put(String.join(".", below), entry.getValue().value());
        }
      }
    }
    return parts;
  }

  private static boolean isKept(List<String> path, String key) {
    if (path.isEmpty()) {
      return Set.of("on_call", "outbox").contains(key);
    }
    if (path.equals(List.of("on_call"))) {
      return Set.of("people", "schedules").contains(key);
    }
    boolean isSchedule =
        path.size() == 3 && path.subList(0, 2).equals(List.of("on_call", "schedules"));
    return !isSchedule || Set.of("location", "fallback", "rotations").contains(key);
  }

  /// Reads that part of a file. Schedules keep the calendars that they have now.
  ///
  /// @param receivers the names that it may use, like `intervals`
  /// @throws IllegalArgumentException with one line for each error
  public static Read read(
      String text, Set<String> receivers, Set<String> intervals, OnCallConfig running) {
    var problems = new Problems();
    Settings settings = Settings.read(Path.of(NAME), of(text), problems);
    settings.outgoing().names().accept(receivers);
    settings.outgoing().intervals().accept(intervals);
    if (!problems.isEmpty()) {
      throw new IllegalArgumentException(problems.report().strip());
    }
    OnCallConfig read = settings.onCall();
    var schedules = new HashMap<>(read.schedules());
    schedules.replaceAll((name, schedule) ->
        schedule.with(
            Optional.ofNullable(running.schedules().get(name)).flatMap(Schedule::calendar)));
    return new Read(
        new OnCallConfig(
            read.defaultSteps(), read.steps(), read.teamPolicies(), schedules, Map.of()),
        settings.outgoing().terms());
  }

  /// What a replay takes from the file.
  public record Read(OnCallConfig onCall, DeliveryPolicies terms) {}
}
