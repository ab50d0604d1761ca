package tocsin.config.alertmanager;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import tocsin.config.ResolvedWhenMuted;
import tocsin.config.settings.MustacheFields;
import tocsin.notify.Notifier;
import tocsin.notify.Receiver;
import tocsin.yaml.Fields;
import tocsin.yaml.FlowYaml;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlNode;
import tocsin.yaml.YamlReader;

/// The part of an `alertmanager.yml` that decides which integration is notified, and when. It says
/// neither where a message goes nor what it says, so it has no secret and names no file.

public record RoutingOutline(YamlNode node) {
  /// The sections that it has whole.
  public static final Set<String> SECTIONS =
      Set.of("route", "inhibit_rules", "time_intervals", "mute_time_intervals");

  /// The keys that it has of `global` and of each integration.
  public static final Set<String> KEYS =
      Set.of("resolve_timeout", "send_resolved", ResolvedWhenMuted.KEY, ResolvedWhenMuted.ACTION);

  private static final String INTEGRATIONS = "_configs";

  /// Reduces a document to that part.
  public RoutingOutline {
    node =
        mapEntries(
            node,
            (section, value) ->
                switch (section) {
                  case "global" -> withOwnKeys(value);
                  case "receivers" -> mapItems(value, RoutingOutline::receiver);
                  default -> SECTIONS.contains(section) ? value : null;
                });
  }

  private static YamlNode receiver(YamlNode receiver) {
    return mapEntries(
        receiver,
        (key, value) ->
            key.endsWith(INTEGRATIONS) ? mapItems(value, RoutingOutline::withOwnKeys) : value);
  }

  private static YamlNode withOwnKeys(YamlNode fields) {
    return mapEntries(fields, (key, value) -> KEYS.contains(key) ? value : null);
  }

  /// Reads what [#text] has written.
  ///
  /// @throws IllegalArgumentException if it is not valid YAML
  public static RoutingOutline parse(String text) {
    var problems = new Problems();
    return YamlReader.read("alertmanager.yml", text, problems)
        .map(RoutingOutline::new)
        .orElseThrow(() -> new IllegalArgumentException("outline: " + problems.report().strip()));
  }

  public String text() {
    return FlowYaml.of(node);
  }

  /// A valid configuration, whose receivers have no integrations.
  public String withoutIntegrations() {
    UnaryOperator<YamlNode> emptied =
        receiver -> mapEntries(receiver, (key, value) -> key.endsWith(INTEGRATIONS) ? null : value);
    return FlowYaml.of(
        mapEntries(
            node, (key, value) -> key.equals("receivers") ? mapItems(value, emptied) : value));
  }

  /// Its receivers, whose integrations cannot send.
  ///
  /// @param prefix goes before their names
  /// @throws IllegalArgumentException with one line for each error
  public List<Receiver> receivers(String prefix, MustacheFields overrides) {
    var problems = new Problems();
    Fields top = Fields.of(overrides.over(node), problems);
    Notifier unusable =
        _ -> {
          throw new IllegalStateException("an outline has no address to send to");
        };
    List<Receiver> receivers = new ReceiverReader((_, _) -> unusable, top).read(top);
    if (!problems.isEmpty()) {
      throw new IllegalArgumentException(problems.report().strip());
    }
    return receivers.stream()
        .map(each -> new Receiver(prefix + each.name(), each.labels(), each.integrations()))
        .toList();
  }

  /// @param change gives null to leave an entry out
  private static YamlNode mapEntries(
      YamlNode node, BiFunction<String, YamlNode, @Nullable YamlNode> change) {
    if (!(node instanceof YamlNode.Mapping mapping)) {
      return node;
    }
    var entries = new LinkedHashMap<String, YamlNode.Entry>();
    for (var entry : mapping.entries().entrySet()) {
      YamlNode value = change.apply(entry.getKey(), entry.getValue().value());
      if (value != null) {
        entries.put(entry.getKey(), new YamlNode.Entry(entry.getValue().line(), value));
      }
    }
    return new YamlNode.Mapping(node.file(), node.line(), node.path(), entries);
  }

  private static YamlNode mapItems(YamlNode node, UnaryOperator<YamlNode> change) {
    return node instanceof YamlNode.Sequence list
        ? new YamlNode.Sequence(
            node.file(), node.line(), node.path(), list.items().stream().map(change).toList())
        : node;
  }
}
