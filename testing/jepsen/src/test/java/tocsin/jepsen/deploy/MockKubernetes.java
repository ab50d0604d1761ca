package tocsin.jepsen.deploy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/// As much of an API server as the sidecar uses, for namespaced objects and without selectors.
/// `POST /apply` takes manifests.
final class MockKubernetes implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final HttpServer server;
  private final Map<String, JsonNode> objects = new ConcurrentHashMap<>();
  private final List<HttpExchange> watches = new CopyOnWriteArrayList<>();
  private final AtomicLong generation = new AtomicLong();

  MockKubernetes() throws IOException {
    server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.createContext("/", this::respond);
    server.start();
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  private void respond(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().getPath();
    String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
    if (path.equals("/apply")) {
      apply(body);
      reply(exchange, 200, "");
    } else if (exchange.getRequestMethod().equals("POST")) {
      JsonNode object = JSON.readTree(body);
      reply(exchange, objects.putIfAbsent(path(object), object) == null ? 201 : 409, body);
    } else if (String.valueOf(exchange.getRequestURI().getQuery()).contains("watch=true")) {
      exchange.sendResponseHeaders(200, 0);
      watches.add(exchange);
      announce(exchange);
    } else if (objects.containsKey(path)) {
      reply(exchange, 200, objects.get(path).toString());
    } else if (path.matches(".*/namespaces/[^/]+/[^/]+")) {
      ObjectNode list = JSON.createObjectNode();
      var items = list.putArray("items");
      objects.entrySet().stream()
          .filter(entry -> entry.getKey().startsWith(path + "/"))
          .forEach(entry -> items.add(entry.getValue()));
      reply(exchange, 200, list.toString());
    } else {
      reply(exchange, 404, "{}");
    }
  }

  private void apply(String manifests) throws IOException {
    for (Object each : new Load(LoadSettings.builder().build()).loadAllFromString(manifests)) {
      ObjectNode object = JSON.valueToTree(each);
      object
          .withObject("/metadata")
          .put("uid", path(object))
          .put("generation", generation.incrementAndGet());
      for (var plain : object.path("stringData").properties()) {
        byte[] value = plain.getValue().asText().getBytes(StandardCharsets.UTF_8);
        object.withObject("/data").put(plain.getKey(), value);
      }
      objects.put(path(object), object.without("stringData"));
    }
    for (HttpExchange watch : watches) {
      announce(watch);
    }
  }

  private static String path(JsonNode object) {
    String version = object.path("apiVersion").asText();
    return "/%s/%s/namespaces/%s/%ss/%s"
        .formatted(
            version.contains("/") ? "apis" : "api",
            version,
            object.at("/metadata/namespace").asText(),
            object.path("kind").asText().toLowerCase(Locale.ROOT),
            object.at("/metadata/name").asText());
  }

  private static void announce(HttpExchange watch) throws IOException {
    watch.getResponseBody().write("{\"type\":\"MODIFIED\"}\n".getBytes(StandardCharsets.UTF_8));
    watch.getResponseBody().flush();
  }

  private static void reply(HttpExchange exchange, int status, String body) throws IOException {
    exchange.sendResponseHeaders(status, 0);
    exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
    exchange.close();
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
