package tocsin.server.files;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import tocsin.yaml.Lookups;
import tocsin.yaml.Lookups.Shape;
import tocsin.yaml.Problems;

/// Derives the JSON Schema of a format from its reader, so that the two cannot differ. It gives the
/// reader a file with an empty mapping at each path in turn, and notes which keys it asks for.
///
/// The schema has keys and types. What is required, and what values mean, is left to the reader.
final class SchemaProbe {
  private static final String ANY_NAME = "NAME";
  private static final String ITEM = "[0]";
  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

  private final BiConsumer<String, Problems> reader;
  private final ObjectNode definitions = JSON.objectNode();
  private final Set<String> recursive = new HashSet<>();

  /// What the reader asked of one mapping.
  private static final class Asked implements Lookups {
    final String wanted;
    final Map<String, Set<Shape>> shapes = new TreeMap<>();
    boolean isListed;
    boolean isClosed;

    Asked(String wanted) {
      this.wanted = wanted;
    }

    @Override
    public void read(String path, String key, Shape shape) {
      if (path.equals(wanted)) {
        shapes.computeIfAbsent(key, _ -> EnumSet.noneOf(Shape.class)).add(shape);
      }
    }

    @Override
    public void listed(String path) {
      isListed |= path.equals(wanted);
    }

    @Override
    public void closed(String path) {
      isClosed |= path.equals(wanted);
    }
  }

  private SchemaProbe(BiConsumer<String, Problems> reader) {
    this.reader = reader;
  }

  static ObjectNode of(String title, BiConsumer<String, Problems> reader) {
    var probe = new SchemaProbe(reader);
    ObjectNode schema =
        JSON.objectNode()
            .put("$schema", "http://json-schema.org/draft-07/schema#")
            .put("title", title);
    schema.setAll(probe.mapping(List.of()));
    return schema.set("definitions", probe.definitions);
  }

  private Asked ask(List<String> path, String content) {
    String text = content;
    for (String step : path.reversed()) {
      text =
          step.endsWith(ITEM)
              ? "{" + step.replace(ITEM, "") + ": [" + text + "]}"
              : "{" + step + ": " + text + "}";
    }
    var asked = new Asked(String.join(".", path));
    reader.accept(text, new Problems(asked));
    return asked;
  }

  /// Empty if the reader expects no mapping there.
  private ObjectNode mapping(List<String> path) {
    String name = path.isEmpty() ? "" : path.getLast().replace(ITEM, "");
    if (name.length() > 0
        && path.getLast().endsWith(ITEM)
        && path.indexOf(path.getLast()) < path.size() - 1
        && ask(path, "{}").shapes.containsKey(name)) {
      recursive.add(name);
      return reference(name);
    }
    Asked asked = ask(path, "{}");
    ObjectNode schema = JSON.objectNode();
    asked.shapes.forEach((key, shapes) ->
        schema.withObjectProperty("properties").set(key, value(path, key, shapes)));
    Set<Shape> ofNames =
        asked.isListed ? ask(path, "{" + ANY_NAME + ": {}}").shapes.get(ANY_NAME) : null;
    if (ofNames != null) {
      schema.set("additionalProperties", value(path, ANY_NAME, ofNames));
    } else if (asked.isClosed && !asked.shapes.isEmpty()) {
      // Without any, the keys are named by another value.
      schema.put("additionalProperties", false);
    }
    if (recursive.remove(name)) {
      definitions.set(name, schema);
      return reference(name);
    }
    return schema;
  }

  private ObjectNode value(List<String> path, String key, Set<Shape> shapes) {
    ObjectNode schema = JSON.objectNode();
    if (shapes.contains(Shape.MAPPING) || shapes.contains(Shape.ANY)) {
      schema.setAll(mapping(below(path, key)));
    }
    if (shapes.contains(Shape.LIST) || shapes.contains(Shape.ANY)) {
      ObjectNode item = mapping(below(path, key + ITEM));
      if (!item.isEmpty()) {
        schema.set("items", item);
      }
    }
    if (shapes.contains(Shape.DURATION)) {
      // Only zero needs no unit.
      schema.put("maximum", 0);
    }
    if (!shapes.contains(Shape.ANY) && !shapes.equals(Set.of(Shape.PRESENT))) {
      ArrayNode types = schema.putArray("type");
      shapes.stream().flatMap(SchemaProbe::types).distinct().forEach(types::add);
      types.add("null");
    }
    return key.equals("http_config") || key.equals("tls_config") ? shared(key, schema) : schema;
  }

  /// A string can hold any single value, or an environment variable.
  private static Stream<String> types(Shape shape) {
    return switch (shape) {
      case PRESENT, ANY -> Stream.of();
      case TEXT -> Stream.of("string", "number", "boolean");
      case DURATION, INTEGER -> Stream.of("string", "number");
      case BOOLEAN -> Stream.of("boolean", "string");
      case LIST, TEXTS -> Stream.of("array");
      case MAPPING, TEXT_MAP -> Stream.of("object");
    };
  }

  private ObjectNode shared(String name, ObjectNode schema) {
    definitions.putIfAbsent(name, schema);
    return definitions.get(name).equals(schema) ? reference(name) : schema;
  }

  private static ObjectNode reference(String name) {
    return JSON.objectNode().put("$ref", "#/definitions/" + name);
  }

  private static List<String> below(List<String> path, String step) {
    return Stream.concat(path.stream(), Stream.of(step)).toList();
  }
}
