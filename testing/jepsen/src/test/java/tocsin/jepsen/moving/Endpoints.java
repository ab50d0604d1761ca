package tocsin.jepsen.moving;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import tocsin.jepsen.process.Http;

/// Targets to scrape, and receivers of JSON, by their path on one local port.
final class Endpoints implements AutoCloseable {
  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  private final Map<String, String> metrics = new ConcurrentHashMap<>();
  private final Map<String, List<JsonNode>> posted = new ConcurrentHashMap<>();

  Endpoints() throws IOException {
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.createContext("/", this::serve);
    server.start();
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath();
      if (exchange.getRequestMethod().equals("POST")) {
        posted(path).add(Http.parse(new String(exchange.getRequestBody().readAllBytes(), UTF_8)));
      }
      exchange.getResponseHeaders().set("Content-Type", "text/plain; version=0.0.4");
      exchange.sendResponseHeaders(200, 0);
      exchange.getResponseBody().write(metrics.getOrDefault(path, "").getBytes(UTF_8));
    }
  }

  String address() {
    return "127.0.0.1:" + server.getAddress().getPort();
  }

  void expose(String path, String text) {
    metrics.put(path, text);
  }

  /// The bodies that a path has received, oldest first.
  List<JsonNode> posted(String path) {
    return posted.computeIfAbsent(path, _ -> new CopyOnWriteArrayList<>());
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
