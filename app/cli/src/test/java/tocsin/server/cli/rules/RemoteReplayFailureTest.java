package tocsin.server.cli.rules;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.server.cli.Cli;

class RemoteReplayFailureTest {
  @ParameterizedTest
  @CsvSource({"400, unsupported path", "401, unauthorized", "503, overloaded"})
  void aServerThatRefusesEverythingIsSoonLeftAlone(int status, String text, @TempDir Path folder)
      throws IOException {
    Path rules =
        Files.writeString(
            folder.resolve("rules.yml"),
            "groups: [{name: g, rules: [{alert: Down, expr: up == 0}]}]");
    var requests = new AtomicInteger();
    var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          requests.incrementAndGet();
          exchange.getRequestBody().readAllBytes();
          exchange.sendResponseHeaders(status, text.length());
          exchange.getResponseBody().write(text.getBytes(UTF_8));
          exchange.close();
        });
    server.start();
    try {
      String url = "--url=http://127.0.0.1:" + server.getAddress().getPort();
      assertThat(Cli.runSilently("replay", url, "--from=1h", "--rules=" + rules, "--strict"))
          .isEqualTo(3);
      assertThat(requests).hasValue(8);
    } finally {
      server.stop(0);
    }
  }
}
