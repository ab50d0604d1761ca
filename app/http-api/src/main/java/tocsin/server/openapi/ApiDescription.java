package tocsin.server.openapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import tocsin.version.Version;

/// The OpenAPI document, assembled from `index.yml` and one file for each tag.
public record ApiDescription(ObjectNode document) {
  private static final ObjectMapper JSON = new ObjectMapper();

  /// Reads the sources.
  public static ApiDescription load() {
    var description = new ApiDescription(read("index"));
    description.document.withObjectProperty("info").put("version", Version.TOCSIN);
    description
        .document
        .path("tags")
        .forEach(tag -> description.include(tag.path("name").asText()));
    description
        .document
        .findValues("content")
        .forEach(content -> content.forEachEntry(ApiDescription::addSchema));
    return description;
  }

  /// All operations, in the order of the sources.
  public List<Operation> operations() {
    return operationsOf(document);
  }

  /// The operations with a tag.
  public List<Operation> operations(String tag) {
    return operations().stream().filter(operation -> operation.tag().equals(tag)).toList();
  }

  /// The target of a `$ref`, or else the node itself.
  public JsonNode resolve(JsonNode node) {
    return node.has("$ref") ? document.requiredAt(node.path("$ref").asText().substring(1)) : node;
  }

  private static List<Operation> operationsOf(JsonNode source) {
    var operations = new ArrayList<Operation>();
    for (var path : source.path("paths").properties()) {
      for (var method : path.getValue().properties()) {
        operations.add(
            new Operation(
                method.getKey().toUpperCase(Locale.ROOT),
                path.getKey(),
                (ObjectNode) method.getValue()));
      }
    }
    return operations;
  }

  private void include(String tag) {
    ObjectNode source = read(tag.toLowerCase(Locale.ROOT));
    operationsOf(source).forEach(operation -> complete(operation, tag));
    merge(source, "/paths");
    source.path("components").forEachEntry((kind, _) -> merge(source, "/components/" + kind));
  }

  private void merge(JsonNode source, String pointer) {
    for (var entry : source.at(pointer).properties()) {
      if (document.withObject(pointer).putIfAbsent(entry.getKey(), entry.getValue()) != null) {
        throw new IllegalStateException(entry.getKey() + " is defined in two files");
      }
    }
  }

  /// Adds what follows from the method, the path and the role.
  private static void complete(Operation operation, String tag) {
    ObjectNode node = operation.node();
    node.putArray("tags").add(tag);
    node.put("operationId", operation.id()).put("x-role", operation.role());
    for (String name : operation.pathParameters()) {
      node.withArrayProperty("parameters")
          .insertObject(0)
          .put("name", name)
          .put("in", "path")
          .put("required", true)
          .putObject("schema")
          .put("type", "string");
    }
    if (operation.role().equals("none")) {
      node.putArray("security");
    } else {
      ObjectNode responses = node.withObjectProperty("responses");
      responses.putObject("401").put("$ref", "#/components/responses/Unauthorized");
      responses.putObject("403").put("$ref", "#/components/responses/Forbidden");
    }
  }

  /// A body may omit its schema, but generators of clients need one.
  private static void addSchema(String mediaType, JsonNode body) {
    if (mediaType.contains("/") && body instanceof ObjectNode object && !body.has("schema")) {
      ObjectNode schema = object.putObject("schema");
      schema.put("type", mediaType.endsWith("json") ? "object" : "string");
      if (mediaType.matches(".*(protobuf|zip)")) {
        schema.put("format", "binary");
      }
    }
  }

  private static ObjectNode read(String name) {
    String file = name + ".yml";
    try (InputStream in = ApiDescription.class.getResourceAsStream(file)) {
      var yaml = new Load(LoadSettings.builder().setLabel(file).build());
      return JSON.valueToTree(yaml.loadFromInputStream(Objects.requireNonNull(in, file)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
