package tocsin.integration;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Builds a JSON object with fields in insertion order.
public final class JsonObject {
  private final Map<String, @Nullable Object> fields = new LinkedHashMap<>();

  /// Adds a field.
  public JsonObject with(String name, @Nullable Object value) {
    fields.put(name, value);
    return this;
  }

  /// Adds a field unless its value is null, false or empty.
  public JsonObject some(String name, @Nullable Object value) {
    boolean empty =
        switch (value) {
          case null -> true;
          case String text -> text.isEmpty();
          case Boolean flag -> !flag;
          case Map<?, ?> map -> map.isEmpty();
          case java.util.Collection<?> items -> items.isEmpty();
          default -> false;
        };
    return empty ? this : with(name, value);
  }

  /// The fields, as a mutable map.
  public Map<String, @Nullable Object> map() {
    return fields;
  }

  /// Encodes the object.
  public byte[] bytes() {
    return Json.encode(fields);
  }
}
