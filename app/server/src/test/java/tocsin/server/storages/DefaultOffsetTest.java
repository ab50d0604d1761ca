package tocsin.server.storages;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.testkit.Await.eventually;

import com.sun.net.httpserver.HttpServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.config.settings.Settings;
import tocsin.server.fixture.Installation;
import tocsin.yaml.Problems;

/// How old the samples are that groups on remote storages read.
@Tag("long")
class DefaultOffsetTest {
  private static final String EMPTY =
      "{'status':'success','data':{'resultType':'vector','result':[]}}";

  @TempDir Path root;

  @Test
  void onlyAStorageThatReceivesSamplesIsReadLateAndOnlyWithoutAnOffset() throws Throwable {
    Map<String, Duration> age = new ConcurrentHashMap<>();
    Map<String, Instant> firstQuery = new ConcurrentHashMap<>();
    HttpServer mock =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    mock.createContext(
        "/",
        exchange -> {
          String path = exchange.getRequestURI().getPath();
          String storage = path.split("/", -1)[1];
          String json = EMPTY;
          if (path.endsWith("/status/flags")) {
            json =
                "{'data':{'web.enable-remote-write-receiver':'%s'}}"
                    .formatted(!storage.equals("scraper"));
          } else {
            String form =
                exchange.getRequestURI()
                    + "&"
                    + new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            age.put(storage, Duration.between(timeIn(form), Instant.now()));
            firstQuery.putIfAbsent(storage, Instant.now());
          }
          byte[] body = json.replace('\'', '"').getBytes(UTF_8);
          exchange.sendResponseHeaders(200, body.length);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
    mock.start();
    Files.writeString(
        root.resolve("rules.yml"),
        """
        groups:
        - {name: scraper, rules: [{alert: A, expr: up == 0}]}
        - {name: receiver, rules: [{alert: B, expr: up == 1}]}
        - {name: explicit, query_offset: 0s, rules: [{alert: C, expr: up == 2}]}
        """);
    Files.writeString(
        root.resolve("tocsin.yml"),
        """
        rule_files: [rules.yml]
        evaluation: {interval: 1s}
        storages:
        - {name: scraper, query: {urls: ['MOCK/scraper']}}
        - {name: receiver, query: {urls: ['MOCK/receiver']}}
        - {name: explicit, query: {urls: ['MOCK/explicit']}}
        storage:
          groups:
          - {group: scraper, storage: scraper}
          - {group: receiver, storage: receiver}
          - {group: explicit, storage: explicit}
        """
            .replace("MOCK", "http://127.0.0.1:" + mock.getAddress().getPort()));
    try (var site = new Installation(root)) {

      site.tocsin("data", "--tocsin.config=" + root.resolve("tocsin.yml"));
      eventually(() -> assertThat(firstQuery).hasSize(3));
      assertThat(age.get("receiver")).isGreaterThanOrEqualTo(Duration.ofSeconds(30));
      assertThat(age.get("scraper")).isLessThan(Duration.ofSeconds(15));
      assertThat(age.get("explicit")).isLessThan(Duration.ofSeconds(15));
      assertThat(firstQuery.get("receiver"))
          .as("the first evaluation does not wait")
          .isBefore(firstQuery.get("scraper").plusSeconds(15));
    } finally {
      mock.stop(0);
    }
  }

  private static Instant timeIn(String form) {
    String time = URLDecoder.decode(form.replaceFirst("(?s).*[?&]time=([^&]*).*", "$1"), UTF_8);
    return Instant.ofEpochMilli(Math.round(Double.parseDouble(time) * 1_000));
  }

  @Test
  void anOffsetOfZeroCountsAsSet() {
    assertThat(read("evaluation: {query_offset: 0s}").setsQueryOffset()).isTrue();
    assertThat(read("evaluation: {interval: 1s}").setsQueryOffset()).isFalse();
  }

  private static Settings read(String yaml) {
    return Settings.read(Path.of("tocsin.yml"), yaml, new Problems());
  }

  @Test
  void theFlagsOfRemoteReadAreBesideItsPath() {
    assertThat(
            ScraperProbe.serversOfRead(
                List.of(URI.create("http://p/x/api/v1/read?a=b"), URI.create("http://p/read"))))
        .containsExactly(URI.create("http://p/x?a=b"));
  }
}
