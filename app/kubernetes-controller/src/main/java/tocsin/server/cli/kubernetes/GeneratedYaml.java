package tocsin.server.cli.kubernetes;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/// The text of a converted object, and for its paths where their values came from.
final class GeneratedYaml {
  private final StringBuilder text = new StringBuilder();
  private final Map<String, String> fields = new HashMap<>();
  private final Map<String, String> secrets = new HashMap<>();

  GeneratedYaml(Converted top) {
    write(top, "", "spec");
  }

  String text() {
    return text.toString();
  }

  /// Only for the paths that do not follow from their parent's.
  Map<String, String> fields() {
    return fields;
  }

  Map<String, String> secrets() {
    return secrets;
  }

  private void write(Converted value, String path, String impliedField) {
    String field = value.origin().path();
    if (!field.equals(impliedField)) {
      fields.put(path, field);
    }
    switch (value) {
      case Converted.Scalar scalar -> {
        text.append(scalar.quoted() ? quote(scalar.text()) : scalar.text());
        if (scalar.secret()) {
          secrets.put(path, scalar.text());
        }
      }
      case Converted.Sequence list -> {
        text.append('[');
        for (int i = 0; i < list.items().size(); i++) {
          text.append(i == 0 ? "" : ", ");
          write(list.items().get(i), path + "[" + i + "]", field + "[" + i + "]");
        }
        text.append(']');
      }
      case Converted.Mapping mapping -> {
        text.append('{');
        String separator = "";
        for (var entry : mapping.entries().entrySet()) {
          String key = entry.getKey();
          text.append(separator).append(quote(key)).append(": ");
          write(entry.getValue(), path.isEmpty() ? key : path + "." + key, field + "." + key);
          separator = ", ";
        }
        text.append('}');
      }
    }
  }

  /// JSON's quoting would leave characters that YAML forbids or folds.
  private static String quote(String value) {
    var quoted = new StringBuilder("\"");
    value
        .codePoints()
        .forEach(c -> {
          if (c == '"' || c == '\\') {
            quoted.append('\\').append((char) c);
          } else if (c == '\n') {
            quoted.append("\\n");
          } else if (c >= ' ' && c <= '~') {
            quoted.append((char) c);
          } else {
            quoted.append(String.format(Locale.ROOT, c > 0xffff ? "\\U%08x" : "\\u%04x", c));
          }
        });
    return quoted.append('"').toString();
  }
}
