package tocsin.server.configs;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import tocsin.duration.DurationText;
import tocsin.duration.FractionalDuration;
import tocsin.metering.RequestMemory;
import tocsin.yaml.Fields;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlNode;
import tocsin.yaml.YamlReader;

/// The canonical form of a valid rule group, in which clients get it and compare it. Values and the
/// order of rules are as written, and nothing is added. Comments, empty values and the keys of
/// other dialects are left out, because Grafana refuses a list with a key that it does not know.
public final class GroupYaml {
  private GroupYaml() {}

  /// The canonical form of a stored text, for [YamlPrinter].
  public static Map<String, Object> tree(String text) {
    try (var _ = RequestMemory.temporary()) {
      return tree(YamlReader.read("", text, new Problems()).orElseThrow());
    }
  }

  /// The canonical form of a parsed group, for [YamlPrinter].
  public static Map<String, Object> tree(YamlNode node) {
    Fields group = Fields.of(node, new Problems());
    var tree = new LinkedHashMap<String, Object>();
    copy(group, tree, "name");
    copyDurations(group, tree, "interval", "query_offset", "evaluation_delay");
    group
        .text("eval_delay")
        .ifPresent(delay -> tree.putIfAbsent("query_offset", withoutFraction(delay)));
    group.integer("limit").ifPresent(limit -> tree.put("limit", limit));
    copyMap(group, tree, "labels");
    tree.put(
        "rules",
        group.items("rules").stream().filter(rule -> !rule.isNull()).map(GroupYaml::rule).toList());
    return tree;
  }

  private static Map<String, Object> rule(YamlNode node) {
    Fields rule = Fields.of(node, new Problems());
    var tree = new LinkedHashMap<String, Object>();
    copy(rule, tree, "record", "alert", "expr");
    copyDurations(rule, tree, "for", "keep_firing_for");
    copyMap(rule, tree, "labels");
    copyMap(rule, tree, "annotations");
    return tree;
  }

  private static void copy(Fields from, Map<String, Object> to, String... keys) {
    for (String key : keys) {
      from.text(key).filter(text -> !text.isEmpty()).ifPresent(text -> to.put(key, text));
    }
  }

  private static void copyDurations(Fields from, Map<String, Object> to, String... keys) {
    for (String key : keys) {
      from.text(key)
          .filter(text -> !text.isEmpty())
          .ifPresent(text -> to.put(key, withoutFraction(text)));
    }
  }

  /// Mimir's clients cannot read vmalert's `1.5m`. The editor also shows invalid drafts.
  private static String withoutFraction(String duration) {
    try {
      return duration.contains(".")
          ? DurationText.format(FractionalDuration.parse(duration))
          : duration;
    } catch (IllegalArgumentException _) {
      return duration;
    }
  }

  private static void copyMap(Fields from, Map<String, Object> to, String key) {
    Map<String, String> map = from.textMap(key);
    if (!map.isEmpty()) {
      to.put(key, new TreeMap<>(map));
    }
  }
}
