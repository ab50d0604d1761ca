package tocsin.server.ui.openapi;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.stream.Collectors;
import tocsin.server.openapi.ApiDescription;

/// Writes a JSON Schema as a short outline. `?` marks an optional field.
record SchemaOutline(ApiDescription api) {
  /// Ends the outline of a recursive schema.
  private static final int MAX_DEPTH = 8;

  String of(JsonNode schema) {
    return schema.isMissingNode() ? "" : outline(schema, 0);
  }

  private String outline(JsonNode reference, int depth) {
    JsonNode schema = api.resolve(reference);
    if (schema.has("properties") && depth < MAX_DEPTH) {
      return object(schema, depth);
    }
    if (schema.path("additionalProperties").isObject()) {
      return "map of " + outline(schema.get("additionalProperties"), depth);
    }
    if (schema.has("items")) {
      return "[" + outline(schema.get("items"), depth) + "]";
    }
    if (schema.has("prefixItems")) {
      return "[" + join(schema.get("prefixItems"), ", ", depth) + "]";
    }
    if (schema.has("oneOf") || schema.has("anyOf")) {
      return join(schema.get(schema.has("oneOf") ? "oneOf" : "anyOf"), " | ", depth);
    }
    if (schema.has("enum")) {
      return schema
          .get("enum")
          .valueStream()
          .map(JsonNode::toString)
          .collect(Collectors.joining(" | "));
    }
    String type = schema.path("format").asText(schema.path("type").asText("any"));
    return schema.has("default") ? type + " = " + schema.get("default") : type;
  }

  private String join(JsonNode schemas, String separator, int depth) {
    return schemas
        .valueStream()
        .map(schema -> outline(schema, depth))
        .collect(Collectors.joining(separator));
  }

  private String object(JsonNode schema, int depth) {
    List<String> required = schema.path("required").valueStream().map(JsonNode::asText).toList();
    var text = new StringBuilder("{\n");
    for (var field : schema.get("properties").properties()) {
      String note =
          (field.getValue().has("deprecated") ? "Deprecated. " : "")
              + field.getValue().path("description").asText();
      text.repeat("  ", depth + 1)
          .append(field.getKey())
          .append(required.contains(field.getKey()) ? ": " : "?: ")
          .append(outline(field.getValue(), depth + 1))
          .append(note.isEmpty() ? "" : "  // " + note)
          .append('\n');
    }
    return text.repeat("  ", depth).append('}').toString();
  }
}
