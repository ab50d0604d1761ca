package tocsin.benchmarks.alerts;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/// A webhook receiver that appends each body to a file. Arguments: port, file.
public final class WebhookLog {
  private WebhookLog() {}

  public static void main(String[] arguments) throws IOException {
    Path file = Files.createFile(Path.of(arguments[1]));
    var address =
        new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(arguments[0]));
    HttpServer server = HttpServer.create(address, 0);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            Files.write(file, exchange.getRequestBody().readAllBytes(), StandardOpenOption.APPEND);
            exchange.sendResponseHeaders(200, -1);
          }
        });
    server.start();
  }
}
