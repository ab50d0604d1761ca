package tocsin.server.release;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Everything that a release sends requests to while a fixture is recorded, on loopback. A request
/// gets no response until its path has one. Closing it also ends the generator's processes.
final class FixtureMock implements AutoCloseable {
  private final Map<String, Response> responses = new ConcurrentHashMap<>();
  private final Set<String> requested = ConcurrentHashMap.newKeySet();
  private final HttpServer server;

  private record Response(int status, String body) {}

  FixtureMock() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setExecutor(Thread::startVirtualThread);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            exchange.getRequestBody().readAllBytes();
            Response response = awaitResponse(exchange.getRequestURI().getPath());
            if (response.status() == 429) {
              exchange.getResponseHeaders().set("Retry-After", "600");
            }
            byte[] body = response.body().getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(response.status(), body.length == 0 ? -1 : body.length);
            exchange.getResponseBody().write(body);
          }
        });
    server.start();
  }

  private Response awaitResponse(String path) throws IOException {
    requested.add(path);
    try {
      FixtureProcess.await("a response to " + path, () -> responses.containsKey(path));
    } catch (Exception e) {
      throw new IOException(e);
    }
    return responses.get(path);
  }

  /// Sets the response to a path, also for the requests that wait.
  void respond(String path, int status, String body) {
    responses.put(path, new Response(status, body));
  }

  boolean wasRequested(String path) {
    return requested.contains(path);
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  @Override
  public void close() {
    ProcessHandle.current().children().forEach(ProcessHandle::destroyForcibly);
    server.stop(0);
  }
}
