package tocsin.yaml;

import java.util.stream.Collectors;
import tocsin.labels.Quoting;

/// Writes a node in flow style, without anchors. Every value is quoted, which readers accept for
/// any type.
public final class FlowYaml {
  private FlowYaml() {}

  public static String of(YamlNode node) {
    return switch (node) {
      case YamlNode.Scalar scalar -> scalar.isNull() ? "null" : Quoting.quote(scalar.text());
      case YamlNode.Sequence list ->
          list.items().stream().map(FlowYaml::of).collect(Collectors.joining(", ", "[", "]"));
      case YamlNode.Mapping mapping ->
          mapping.entries().entrySet().stream()
              .map(each -> Quoting.quote(each.getKey()) + ": " + of(each.getValue().value()))
              .collect(Collectors.joining(",\n ", "{", "}"));
    };
  }
}
