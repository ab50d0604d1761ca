package tocsin.integration;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tocsin.labels.Labels;
import tocsin.template.MarkedTemplates;
import tocsin.yaml.YamlNode;

/// A tree of templates, such as a webhook's `payload`. Keys and values are rendered, and each value
/// is then parsed as YAML: `{{ .Alerts | len }}` gives a number and `{{ .Alerts | toJson }}` a
/// list. A value whose template starts with `{{/* text */}}`, or in Mustache with `{{! text }}`, is
/// not parsed.
public final class Structured {
  /// It is a comment, so that Alertmanager and older members accept the template. It is looked for
  /// before rendering, so that no label can supply it.
  private static final Pattern TEXT_MARKER =
      Pattern.compile(
          "\\s*\\{\\{(- )?/\\*\\s*text\\s*\\*/( -)?}}|"
              + MarkedTemplates.mark("\\s*\\{\\{!\\s*text\\s*}}"));

  private final @Nullable Object tree;

  private Structured(@Nullable Object tree) {
    this.tree = tree;
  }

  /// Creates a tree from YAML.
  public static Structured of(YamlNode node) {
    return new Structured(YamlValue.of(node));
  }

  /// Creates a tree from a map of templates.
  public static Structured of(Map<String, ?> map) {
    Map<String, @Nullable Object> sorted = new TreeMap<>(Labels.BYTE_ORDER);
    sorted.putAll(map);
    return new Structured(sorted);
  }

  /// Merges two maps. Fields of `over` take precedence.
  public Structured with(Structured over) {
    Map<String, @Nullable Object> both = new TreeMap<>(Labels.BYTE_ORDER);
    both.putAll(Json.object(tree));
    both.putAll(Json.object(over.tree));
    return new Structured(both);
  }

  /// Renders a map; empty if the tree is not a map.
  public Map<String, Object> renderMap(BoundTemplates templates) throws WordingException {
    return Json.object(expand(tree, templates::text));
  }

  /// Renders a whole payload. A string whose template fails becomes the alert summary, because an
  /// empty value could be rejected or could select a default destination.
  public @Nullable Object renderPayload(Renderer render) throws WordingException {
    return expand(tree, render::textOrSummary);
  }

  /// Renders a map, and omits each field that has a failing template.
  ///
  /// @throws WordingException if such a field is one of `essential`
  public Map<String, Object> renderFields(Renderer render, Set<String> essential)
      throws WordingException {
    Map<String, Object> fields = new TreeMap<>(Labels.BYTE_ORDER);
    for (Map.Entry<String, Object> field : Json.object(tree).entrySet()) {
      try {
        fields.putAll(
            Json.object(
                expand(Collections.singletonMap(field.getKey(), field.getValue()), render::exact)));
      } catch (WordingException e) {
        if (essential.contains(field.getKey())) {
          throw e;
        }
      }
    }
    return fields;
  }

  /// Renders one string.
  private interface Expander {
    String text(String template) throws WordingException;
  }

  private static @Nullable Object expand(@Nullable Object value, Expander expander)
      throws WordingException {
    return switch (value) {
      case null -> null;
      case String text when TEXT_MARKER.matcher(text).lookingAt() -> expander.text(text);
      case String text -> leaf(expander.text(text));
      case Map<?, ?> map -> {
        Map<String, @Nullable Object> rendered = new TreeMap<>(Labels.BYTE_ORDER);
        for (Map.Entry<?, ?> entry : map.entrySet()) {
          rendered.put(
              expander.text(String.valueOf(entry.getKey())), expand(entry.getValue(), expander));
        }
        yield rendered;
      }
      case List<?> list -> {
        List<@Nullable Object> rendered = new ArrayList<>();
        for (Object item : list) {
          rendered.add(expand(item, expander));
        }
        yield rendered;
      }
      default -> value;
    };
  }

  private static @Nullable Object leaf(String text) {
    Optional<YamlValue.Tree> tree = YamlValue.parse(text);
    return tree.isPresent() ? tree.get().value() : text;
  }
}
