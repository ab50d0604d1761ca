package tocsin.server.cli.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tocsin.labels.Quoting;

/// A value in an object, with its path for messages.
///
/// @param errors of the whole object; a value of the wrong type adds one and is read as empty
record Field(JsonNode value, String path, Set<String> errors) {
  void error(String message) {
    errors.add(path + ": " + message);
  }

  Field get(String key) {
    String shown = key.matches("[\\w-]+") ? key : Quoting.quote(key);
    return new Field(value.path(key), path + "." + shown, errors);
  }

  /// The Operator treats an empty text or list like a missing field.
  boolean isAbsent() {
    return value.isMissingNode()
        || value.isNull()
        || "".equals(value.textValue())
        || (value.isArray() && value.isEmpty());
  }

  String text() {
    if (value.isContainerNode()) {
      error("expected a single value");
    }
    return value.isValueNode() && !value.isNull() ? value.asText() : "";
  }

  String requiredText() {
    if (isAbsent()) {
      error("is required");
    }
    return text();
  }

  List<Field> items() {
    var items = new ArrayList<Field>();
    if (value.isArray()) {
      value.forEach(item -> items.add(new Field(item, path + "[" + items.size() + "]", errors)));
    } else if (!isAbsent()) {
      error("expected a list");
    }
    return items;
  }

  Map<String, Field> entries() {
    var entries = new LinkedHashMap<String, Field>();
    if (value.isObject()) {
      value.fieldNames().forEachRemaining(key -> entries.put(key, get(key)));
    } else if (!isAbsent()) {
      error("expected a mapping");
    }
    return entries;
  }

  /// The fields that are set, under these spellings. Any other is an error. Case is ignored, as in
  /// the Operator, which is the first to parse child routes.
  Map<String, Field> known(String... keys) {
    var known = new LinkedHashMap<String, Field>();
    entries()
        .forEach((key, field) ->
            List.of(keys).stream()
                .filter(key::equalsIgnoreCase)
                .findFirst()
                .ifPresentOrElse(
                    name -> known.put(name, field),
                    () ->
                        field.error("unknown field; expected one of " + String.join(", ", keys))));
    known.values().removeIf(Field::isAbsent);
    return known;
  }
}
