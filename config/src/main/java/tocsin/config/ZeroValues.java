package tocsin.config;

import java.util.LinkedHashMap;
import java.util.Set;
import java.util.regex.Pattern;
import tocsin.config.Shapes.Field;
import tocsin.yaml.Diagnostic;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlNode;
import tocsin.yaml.YamlNode.Mapping;
import tocsin.yaml.YamlNode.Scalar;
import tocsin.yaml.YamlNode.Sequence;

/// Applies Go's zero values to an `alertmanager.yml`. There a null clears a field's default, and an
/// empty text is the same as an unset field that has no default.
public final class ZeroValues {
  /// Alertmanager restores the defaults of these fields when they are empty.
  private static final Set<String> RESTORED =
      Set.of("authorization.type", "wechat.message_type", "jira.api_type", "tracing.client_type");

  /// Alertmanager rejects an empty text for these fields.
  private static final Pattern NEVER_EMPTY =
      Pattern.compile(
          "global\\.\\w+_url|tls\\.m.._version|pagerduty\\.url|slack\\.app_url"
              + "|(?!sns)\\w+\\.api_url|jira\\.api_type|tracing\\.client_type");

  /// Alertmanager rejects an empty item in these lists.
  private static final Set<String> NO_EMPTY_ITEMS =
      Set.of("route.routes", "route.group_by", "inhibit_rule.equal");

  /// Lists of these blocks may have empty items, which have no effect.
  private static final Set<String> EMPTY_ITEMS_SKIPPED = Set.of("intervals", "times");

  private static final Set<String> MAPPINGS = Set.of("pagerduty.details", "jira.fields");

  private final Problems problems;

  private ZeroValues(Problems problems) {
    this.problems = problems;
  }

  public static YamlNode apply(YamlNode top, Problems problems) {
    return new ZeroValues(problems).block("config", top);
  }

  private YamlNode block(String shape, YamlNode node) {
    if (!(node instanceof Mapping mapping)) {
      return node;
    }
    var entries = new LinkedHashMap<>(mapping.entries());
    for (Field field : Shapes.of(shape)) {
      entries.computeIfPresent(
          field.name(),
          (_, entry) -> new YamlNode.Entry(entry.line(), value(shape, field, entry.value())));
    }
    return new Mapping(node.file(), node.line(), node.path(), entries);
  }

  private YamlNode value(String shape, Field field, YamlNode node) {
    check(shape + "." + field.name(), node);
    if (field.isBlock()) {
      return block(field.shape(), node);
    }
    if (field.isBlocks() && node instanceof Sequence list) {
      return new Sequence(
          node.file(),
          node.line(),
          node.path(),
          list.items().stream()
              .filter(item -> !item.isNull() || !EMPTY_ITEMS_SKIPPED.contains(field.shape()))
              .map(item -> block(field.shape(), item))
              .toList());
    }
    if (!(node instanceof Scalar scalar) || !(scalar.isNull() || scalar.text().isEmpty())) {
      return node;
    }
    boolean hasDefault =
        field.defaultValue() instanceof Shapes.Default.Literal
            && !RESTORED.contains(shape + "." + field.name());
    return switch (field.kind()) {
      case "bool" -> scalar.isNull() ? scalar(node, "false", true) : node;
      case "span" -> scalar.isNull() && hasDefault ? scalar(node, "0s", true) : node;
      // A global URL or host name that is cleared could only fail the receivers that use it.
      case "text", "secret", "worded" -> scalar(node, "", !hasDefault || shape.equals("global"));
      default -> node;
    };
  }

  private void check(String field, YamlNode node) {
    if (node.isNull()) {
      return;
    }
    if (node instanceof Scalar scalar
        && scalar.text().isEmpty()
        && NEVER_EMPTY.matcher(field).matches()) {
      problems.tolerate(
          node, new Diagnostic("must not be empty", "remove the field to use its default"));
    } else if (node instanceof Sequence list && NO_EMPTY_ITEMS.contains(field)) {
      list.items().stream()
          .filter(YamlNode::isNull)
          .forEach(item -> problems.tolerate(item, Diagnostic.of("the list has an empty item")));
    } else if (MAPPINGS.contains(field) && !(node instanceof Mapping)) {
      problems.tolerate(node, Diagnostic.of("expected a mapping, found " + node.kind()));
    }
  }

  private static Scalar scalar(YamlNode at, String text, boolean plain) {
    return new Scalar(at.file(), at.line(), at.path(), text, plain);
  }
}
