package tocsin.server.openapi;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.airlift.compress.v3.snappy.SnappyJavaCompressor;
import java.io.ByteArrayOutputStream;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/// Request bodies of any size for an operation. Each is its example, with one field replaced by
/// text that is as expensive as possible to parse.
final class LargeInputs {
  /// One way to make a request large.
  ///
  /// @param body builds a body of about this many bytes
  record Shape(String name, IntFunction<byte[]> body) {}

  private record Text(String name, IntFunction<String> of) {}

  private static final Text QUOTES = new Text("quotes", size -> "€" + "'".repeat(size));
  private static final Text HOSTS = new Text("hosts", size -> "a=~\"" + each(size, "h%d|") + "\"");
  private static final Text REPEATS =
      new Text("repeats", size -> "a=~\"" + each(size / 16, "%d{999}") + "\"");
  private static final Text ALIASES = new Text("aliases", LargeInputs::aliases);
  private static final Text LISTS =
      new Text("lists", size -> "weekdays: [" + "[],".repeat(size / 3) + "]");

  private static final List<Text> QUERIES =
      List.of(
          new Text("sum", size -> sum(0, Math.min(size, 900_000) / 10 + 1)),
          new Text(
              "nested",
              size ->
                  "abs(".repeat(20)
                      + "m{a=\""
                      + "x".repeat(Math.min(size, 900_000))
                      + "\"}"
                      + ")".repeat(20)),
          new Text("classes", size -> "m{a=~`" + "\\pL".repeat(size / 48) + "`}"),
          new Text("repeats", size -> "m{" + each(size / 16, "a=~\"%d{999}\",") + "}"));
  private static final List<Text> MATCHERS =
      List.of(HOSTS, REPEATS, new Text("matchers", size -> each(size, "a%d=b,") + "a=b"));
  private static final List<Text> TEMPLATES =
      List.of(
          new Text("actions", size -> "{{.Status}} ".repeat(size / 12)),
          new Text(
              "variables",
              size -> "{{$v := repeat 1000000 `€`}}{{$v}}".repeat(size / 100_000 + 1)));
  private static final List<Text> RULES =
      List.of(
          ALIASES,
          new Text(
              "rules",
              size ->
                  "groups:\n- name: g\n  rules:\n"
                      + each(
                          size,
                          "  - {alert: A%d, expr: a > 5, labels: {a: '{{" + " $value }}'}}\n")),
          new Text(
              "groups",
              size ->
                  "groups:\n" + each(size, "- {name: g%d, rules: [{record: a, expr:" + " b}]}\n")),
          new Text(
              "repeats",
              size ->
                  "groups:\n"
                      + each(
                          size / 16,
                          "- {name: g%d, rules: [{record: a, expr:"
                              + " 'b{a=~\"(a{99}){10}b{999}c{999}\"}'}]}\n")));
  private static final List<Text> CONFIGS =
      List.of(
          ALIASES,
          new Text(
              "receivers",
              size ->
                  "route: {receiver: r0}\nreceivers:\n"
                      + each(size, "- {name: r%d, slack_configs: [{api_url:" + " 'http://a'}]}\n")),
          new Text(
              "routes",
              size ->
                  "receivers: [{name: r}]\nroute:\n  receiver: r\n  routes:\n"
                      + each(size, "  - matchers: [a=~\"%d.*b\"]\n")));

  /// The fields that hold a language. All others get [#QUOTES].
  private static final Map<String, List<Text>> LANGUAGES =
      Map.of(
          "query", QUERIES,
          "g0.expr", QUERIES,
          "match[]", QUERIES.subList(2, 4),
          "filter", MATCHERS,
          "matchers", MATCHERS,
          "template", TEMPLATES,
          "rules", RULES,
          "config", CONFIGS,
          "schedule", List.of(ALIASES, LISTS),
          "content", List.of(new Text("markdown", size -> "- *a*\n".repeat(size / 6))));

  private final Operation operation;
  private final JsonNode example;
  private final List<Shape> shapes = new ArrayList<>();

  private LargeInputs(Operation operation, JsonNode example) {
    this.operation = operation;
    this.example = example;
  }

  static List<Shape> of(Operation operation, ApiDescription api) {
    var inputs = new LargeInputs(operation, operation.body().path("example"));
    JsonNode schema = api.resolve(operation.body().path("schema"));
    switch (operation.bodyType()) {
      case "text/plain" -> TEMPLATES.forEach(text -> inputs.add(text.name(), text.of()));
      case "application/yaml" -> inputs.addUploads();
      case "application/x-protobuf" -> inputs.addMessages();
      case ExampleMember.FORM -> {
        inputs.add("many fields", size -> operation.exampleBody() + each(size, "&%d"));
        inputs.addFields(schema);
      }
      case ExampleMember.JSON -> {
        String open = inputs.example.isArray() ? "[" : "{\"matchers\": [";
        String close = inputs.example.isArray() ? "{}]" : "{}]}";
        inputs.add(
            inputs.example.isArray() ? "many items" : "many values",
            size -> open + "{},".repeat(size / 3) + close);
        inputs.addFields(schema);
      }
      default -> throw new AssertionError("Add large bodies of " + operation.bodyType());
    }
    return inputs.shapes;
  }

  private void add(String name, IntFunction<String> body) {
    shapes.add(new Shape(name, size -> body.apply(size).getBytes(UTF_8)));
  }

  private void addUploads() {
    add(ALIASES.name(), ALIASES.of());
    if (operation.path().endsWith("/alerts")) {
      CONFIGS.forEach(text ->
          add(
              "config of " + text.name(),
              size -> "alertmanager_config: |\n" + text.of().apply(size).indent(2)));
    } else {
      add("rules", size -> "name: g\nrules:\n" + each(size, "- {alert: A%d, expr: a > 5}\n"));
    }
  }

  private void addFields(JsonNode schema) {
    if (example.isArray()) {
      add("labels", size -> "[{\"labels\": {" + each(size, "\"a%d\":\"b\",") + "\"a\":\"b\"}}]");
      add("alerts", size -> "[" + "{\"labels\":{\"a\":\"b\"}},".repeat(size / 21) + "{}]");
      return;
    }
    var fields = new LinkedHashSet<String>();
    example.fieldNames().forEachRemaining(fields::add);
    schema.path("properties").fieldNames().forEachRemaining(fields::add);
    for (String field : fields) {
      for (Text text : LANGUAGES.getOrDefault(field, List.of(QUOTES))) {
        add(field + " of " + text.name(), size -> with(field, text.of().apply(size)));
      }
    }
  }

  private String with(String field, String text) {
    ObjectNode body =
        example.isObject() ? example.deepCopy() : JsonNodeFactory.instance.objectNode();
    if (field.equals("template")) {
      body.put("do", "render").put("group", "{}:{alertname=\"DiskFull\"}");
    }
    if (body.at("/" + field + "/0/value").isTextual()) {
      body.withObject("/" + field + "/0").put("isRegex", true).put("value", text);
    } else if (body.path(field).isArray()) {
      body.putArray(field).add(text);
    } else {
      body.put(field, text);
    }
    return operation.bodyType().equals(ExampleMember.JSON) ? body.toString() : form(body);
  }

  /// Escapes only what it must, as a client that wants to send as much as possible would.
  private static String form(ObjectNode fields) {
    return fields
        .propertyStream()
        .map(field -> {
          JsonNode value = field.getValue().isArray() ? field.getValue().get(0) : field.getValue();
          return URLEncoder.encode(field.getKey(), UTF_8)
              + "="
              + value.asText().replace("%", "%25").replace("&", "%26").replace("+", "%2B");
        })
        .collect(Collectors.joining("&"));
  }

  /// Field 1 is a series, a query or a resource. Below it, 1 is a label and 3 a matcher.
  private void addMessages() {
    boolean compressed = !operation.path().contains("otlp");
    Map<String, IntFunction<byte[]>> messages =
        Map.of(
            "long text", size -> field(1, field(1, field(1, new byte[size]))),
            "many messages", size -> emptyFields(1, size),
            "many labels", size -> field(1, emptyFields(1, size)),
            "many samples", size -> field(1, emptyFields(2, size)),
            "many matchers", size -> field(1, emptyFields(3, size)));
    messages.keySet().stream()
        .sorted()
        .forEach(name ->
            shapes.add(
                new Shape(
                    name,
                    size ->
                        compressed
                            ? snappy(messages.get(name).apply(size))
                            : messages.get(name).apply(size))));
  }

  private static byte[] emptyFields(int number, int size) {
    return new String(field(number, new byte[0]), UTF_8).repeat(size / 2).getBytes(UTF_8);
  }

  private static byte[] field(int number, byte[] content) {
    var out = new ByteArrayOutputStream();
    out.write(number << 3 | 2);
    int length = content.length;
    for (; length >= 0x80; length >>= 7) {
      out.write(length | 0x80);
    }
    out.write(length);
    out.writeBytes(content);
    return out.toByteArray();
  }

  private static byte[] snappy(byte[] message) {
    var snappy = new SnappyJavaCompressor();
    byte[] packed = new byte[snappy.maxCompressedLength(message.length)];
    return Arrays.copyOf(
        packed, snappy.compress(message, 0, message.length, packed, 0, packed.length));
  }

  /// Repeats a text with a rising number in place of `%d`.
  private static String each(int size, String item) {
    int at = item.indexOf("%d");
    var text = new StringBuilder(size + 100);
    for (int i = 0; text.length() < size; i++) {
      text.append(item, 0, at).append(i).append(item, at + 2, item.length());
    }
    return text.toString();
  }

  private static String sum(int from, int to) {
    int middle = (from + to) / 2;
    return to - from == 1 ? "m" + from : "(" + sum(from, middle) + "+" + sum(middle, to) + ")";
  }

  /// A short text that expands to at least `size` values.
  static String aliases(int size) {
    var text = new StringBuilder("a0: &a0 [x,x]\n");
    for (int level = 1; 1 << level < size; level++) {
      text.append("a%d: &a%1$d [*a%d,*a%2$d]\n".formatted(level, level - 1));
    }
    return text.toString();
  }
}
