package tocsin.yaml;

import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.nodes.ScalarNode;

/// Supports the escapes that Go's YAML has and SnakeYAML lacks: `\'`, `\L` and `\P`. Only the
/// parser knows whether a backslash is inside double quotes, so it is hidden behind a noncharacter
/// until then.
final class GoEscapes {
  private static final String HIDDEN = "\ufdd0";
  private static final Pattern ESCAPE = Pattern.compile("\\\\[\\\\'LP]");

  private final boolean enabled;
  private final String source;

  GoEscapes(String source) {
    this.source = source;
    this.enabled = !source.contains(HIDDEN);
  }

  /// The text for the parser. Lines and columns are unchanged.
  String hidden() {
    return enabled
        ? ESCAPE
            .matcher(source)
            .replaceAll(
                found -> found.group().endsWith("\\") ? "$0" : HIDDEN + found.group().charAt(1))
        : source;
  }

  /// The value of a parsed scalar.
  String value(ScalarNode scalar) {
    String value = scalar.getValue();
    if (!enabled || !value.contains(HIDDEN)) {
      return value;
    }
    return scalar.getScalarStyle() == ScalarStyle.DOUBLE_QUOTED
        ? value
            .replace(HIDDEN + "'", "'")
            .replace(HIDDEN + "L", "\u2028")
            .replace(HIDDEN + "P", "\u2029")
        : value.replace(HIDDEN, "\\");
  }
}
