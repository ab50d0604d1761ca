package tocsin.server.docs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.testkit.Await.eventually;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.server.fixture.Endpoint;
import tocsin.server.fixture.Installation;

/// Sends the manual's recipe to a mock, and checks what a real ntfy requires.
@Tag("long")
final class NtfyRecipeTest {
  private final List<String> bodies = new CopyOnWriteArrayList<>();

  @TempDir Path folder;

  @Test
  void aLargeGroupFitsAndItsLinkOpensItsAlerts() throws Throwable {
    HttpServer ntfy = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    ntfy.createContext(
        "/",
        exchange -> {
          bodies.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    ntfy.start();
    try (var site = new Installation(folder)) {
      String recipe =
          Manual.examples()
              .map(Manual.Example::text)
              .filter(text -> text.contains("https://ntfy.example/"))
              .findFirst()
              .orElseThrow();
      Files.writeString(folder.resolve("ntfy.token"), "token");
      Files.writeString(
          folder.resolve("alertmanager.yml"),
          recipe.replace("https://ntfy.example", "http://127.0.0.1:" + ntfy.getAddress().getPort())
              + "route: {receiver: ana-ntfy, group_wait: 1s, group_interval: 1s}");
      Endpoint member = site.tocsin("data");
      member.fire(
          IntStream.range(0, 150).mapToObj(i -> "😀".repeat(200) + "/" + i).toArray(String[]::new));
      eventually(() -> assertThat(bodies.toString()).contains("firing: 150 alerts"));

      JsonNode message = new ObjectMapper().readTree(bodies.getLast());
      assertThat(bodies.getLast()).hasSizeLessThan(8_192);
      assertThat(message.get("priority").intValue()).isEqualTo(5);
      assertThat(message.get("message").textValue()).startsWith("😀").hasSizeLessThan(1_024);
      URI link = URI.create(message.get("click").textValue());
      assertThat(member.get(link.getPath() + "?" + link.getQuery()))
          .contains("Acknowledge 100 alerts");
    } finally {
      ntfy.stop(0);
    }
  }
}
