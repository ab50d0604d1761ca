package tocsin.server.cli.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;

/// A value of the generated configuration, with the field of the object that it came from.
sealed interface Converted {
  Field origin();

  /// A text, a number or a boolean.
  ///
  /// @param quoted whether it is a text
  record Scalar(Field origin, String text, boolean quoted, boolean secret) implements Converted {
    /// Leaves out the text, which can be a secret.
    @Override
    public String toString() {
      return origin.path();
    }
  }

  /// A list.
  record Sequence(Field origin, List<Converted> items) implements Converted {}

  /// A mapping.
  record Mapping(Field origin, Map<String, Converted> entries) implements Converted {}

  static Converted text(Field origin, String text) {
    return new Scalar(origin, text, true, false);
  }

  /// A single value as it is.
  static Converted copy(Field field) {
    JsonNode value = field.value();
    return new Scalar(field, field.text(), !value.isBoolean() && !value.isNumber(), false);
  }

  static Converted each(Field list, Function<Field, Converted> item) {
    return new Sequence(list, list.items().stream().map(item).toList());
  }

  /// A list of `{key, value}` as a mapping.
  static Converted pairs(Field list) {
    var entries = new LinkedHashMap<String, Converted>();
    for (Field pair : list.items()) {
      var _ = pair.known("key", "value");
      Field value = pair.get("value");
      entries.put(pair.get("key").requiredText(), text(value, value.text()));
    }
    return new Mapping(list, entries);
  }

  /// The key for a field, in which an acronym is one word: `apiURL` becomes `api_url`.
  static String snakeCase(String field) {
    return field
        .replace("AWSHTTP", "AwsHttp")
        .replace("FIPSSTS", "FipsSts")
        .replaceAll("(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])", "_")
        .toLowerCase(Locale.ROOT);
  }
}
