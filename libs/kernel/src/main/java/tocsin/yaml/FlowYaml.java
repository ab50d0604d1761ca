package tocsin.yaml;

import java.util.stream.Collectors;
import tocsin.labels.Quoting;

/// Writes a node in flow style, without anchors. Every value is quoted, which readers accept for
/// any type.
public final class FlowYaml {
  private FlowYaml() {}

  /// Writes each value on the line that it has in its file, so that messages name the right one.
  public static String onItsLines(YamlNode node) {
    var out = new StringBuilder();
    write(node, 1, out);
    return out.toString();
  }

  /// Takes and returns the line that `out` has reached.
  private static int write(YamlNode node, int reached, StringBuilder out) {
    int line = Math.max(reached, node.line());
    out.repeat("\n ", line - reached);
    switch (node) {
      case YamlNode.Scalar _ -> out.append(of(node));
      case YamlNode.Sequence list -> {
        out.append('[');
        for (YamlNode item : list.items()) {
          line = write(item, line, out);
          out.append(", ");
        }
        out.append(']');
      }
      case YamlNode.Mapping mapping -> {
        out.append('{');
        for (var entry : mapping.entries().entrySet()) {
          line =
              write(
                  entry.getValue().value(),
                  line,
                  out.append(Quoting.quote(entry.getKey())).append(": "));
          out.append(", ");
        }
        out.append('}');
      }
    }
    return line;
  }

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
