package tocsin.jepsen.release.surface;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/// The parameters, fields and enumerated values in a member's OpenAPI description. This includes
/// fields that the scenario cannot provoke; `OpenApiTest` keeps the description true to the code.
final class DescribedRoutes {
  private final JsonNode document;
  private final Listing listing = new Listing();
  private final Set<String> enclosingReferences = new HashSet<>();

  private DescribedRoutes(JsonNode document) {
    this.document = document;
  }

  static Listing of(JsonNode document) {
    var routes = new DescribedRoutes(document);
    for (var path : document.path("paths").properties()) {
      for (var method : path.getValue().properties()) {
        routes.operation(
            method.getKey().toUpperCase(Locale.ROOT) + " " + path.getKey(), method.getValue());
      }
    }
    return routes.listing;
  }

  /// The described routes that have no section in `responses`.
  static List<String> uncalled(Listing described, Listing responses) {
    return described.sections().stream()
        .filter(route -> {
          String pattern = route.replaceAll("\\{\\w+}", "[^/]+") + "(\\?.*)?";
          return responses.sections().stream()
              .filter(called -> called.equals(route) || !described.sections().contains(called))
              .noneMatch(called -> called.matches(pattern));
        })
        .toList();
  }

  private void operation(String route, JsonNode operation) {
    listing.add(route, "route");
    for (JsonNode each : operation.path("parameters")) {
      JsonNode parameter = resolve(each);
      if (parameter.path("in").asText().equals("query")) {
        schema(route, "parameter " + parameter.path("name").asText(), parameter.path("schema"));
      }
    }
    content(route, "request", operation.path("requestBody"));
    for (var response : operation.path("responses").properties()) {
      content(route, "response " + response.getKey(), response.getValue());
    }
  }

  private void content(String route, String name, JsonNode message) {
    resolve(message)
        .path("content")
        .forEach(type -> schema(route, name + " $", type.path("schema")));
  }

  private void schema(String route, String path, JsonNode schema) {
    if (schema.isMissingNode()) {
      return;
    }
    String reference = schema.path("$ref").asText();
    if (!reference.isEmpty() && enclosingReferences.add(reference)) {
      schema(route, path, resolve(schema));
      enclosingReferences.remove(reference);
    }
    JsonNode type = schema.path("type");
    (type.isTextual() ? List.of(type) : type)
        .forEach(each -> listing.add(route, path + " " + each.asText()));
    schema.path("enum").forEach(value -> listing.add(route, path + " may be " + value));
    if (schema.has("default")) {
      listing.add(route, path + " defaults to " + schema.get("default"));
    }
    for (var field : schema.path("properties").properties()) {
      schema(route, path + "." + field.getKey(), field.getValue());
    }
    schema(route, path + ".*", schema.path("additionalProperties"));
    schema(route, path + "[]", schema.path("items"));
    for (String choice : List.of("oneOf", "anyOf", "allOf")) {
      schema.path(choice).forEach(each -> schema(route, path, each));
    }
  }

  private JsonNode resolve(JsonNode node) {
    return node.has("$ref") ? document.at(node.get("$ref").asText().substring(1)) : node;
  }
}
