package tocsin.server.openapi;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/// One method of one path in the [ApiDescription].
public record Operation(String method, String path, ObjectNode node) {
  private static final Pattern PATH_PARAMETER = Pattern.compile("\\{(\\w+)}");

  /// A unique name, such as `get_api_v2_alerts`.
  public String id() {
    return String.join("_", toString().toLowerCase(Locale.ROOT).split("\\W+"));
  }

  /// The API that it belongs to.
  public String tag() {
    return node.at("/tags/0").asText();
  }

  /// What it does, in one line.
  public String summary() {
    return node.path("summary").asText();
  }

  /// The required role, or `none`.
  public String role() {
    return node.path("x-role").asText(method.matches("GET|HEAD") ? "viewer" : "editor");
  }

  /// The names of the placeholders in the path.
  public List<String> pathParameters() {
    return PATH_PARAMETER.matcher(path).results().map(match -> match.group(1)).toList();
  }

  /// The query string with the parameters' examples, without `?`.
  public String exampleQuery() {
    ObjectNode examples = node.objectNode();
    for (JsonNode parameter : node.path("parameters")) {
      if (parameter.has("example")) {
        examples.set(parameter.path("name").asText(), parameter.get("example"));
      }
    }
    return urlEncode(examples);
  }

  /// The media type of the request body, or empty.
  public String bodyType() {
    return node.at("/requestBody/content")
        .propertyStream()
        .map(Map.Entry::getKey)
        .findFirst()
        .orElse("");
  }

  /// The schema and example of the request body, or a missing node.
  public JsonNode body() {
    return node.at("/requestBody/content").path(bodyType());
  }

  /// The example of the request body as it is sent, or empty.
  public String exampleBody() {
    JsonNode example = body().path("example");
    return switch (bodyType()) {
      case "application/json" -> example.toString();
      case "application/x-www-form-urlencoded" -> urlEncode(example);
      default -> example.asText();
    };
  }

  private static String urlEncode(JsonNode fields) {
    var pairs = new ArrayList<String>();
    for (var field : fields.properties()) {
      Iterable<JsonNode> values =
          field.getValue().isArray() ? field.getValue() : List.of(field.getValue());
      for (JsonNode value : values) {
        pairs.add(
            URLEncoder.encode(field.getKey(), UTF_8)
                + "="
                + URLEncoder.encode(value.asText(), UTF_8));
      }
    }
    return String.join("&", pairs);
  }

  @Override
  public String toString() {
    return method + " " + path;
  }
}
