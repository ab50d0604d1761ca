package tocsin.server.wiring;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.testkit.Await.eventually;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.net.FreePort;
import tocsin.server.fixture.TestMember;

/// One member with small memory limits.
@Tag("long")
final class OverloadTest {
  private static final String ADDRESS = "127.0.0.1:" + FreePort.find();
  private static final HttpClient CLIENT =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private static TestMember member;

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    Path config =
        Files.writeString(
            folder.resolve("am.yml"), "route: {receiver: none}\nreceivers: [{name: none}]\n");
    Path rules =
        Files.writeString(
            folder.resolve("rules.yml"),
"""
groups:
- name: test
  interval: 1s
  rules:
  - {alert: Heavy, expr: 'max_over_time(vector(1)[10d:1s])'}
  - {alert: Light, expr: 'vector(1)'}
""");
    member =
        TestMember.start(
            "--config.file=" + config,
            "--rules=" + rules,
            "--storage.path=" + folder.resolve("data"),
            "--web.listen-address=" + ADDRESS,
            "--cluster.listen-address=",
            "--memory.alert-limit=1MB",
            "--memory.rule-limit=1MB",
            "--memory.request-limit=1MB");
  }

  @AfterAll
  static void stop() {
    CLIENT.shutdownNow();
    member.close();
  }

  @Test
  void anAlertFloodIsRetryableAndNamedWhileOtherAlertsAreAccepted() throws Exception {
    var flood = post("Flood", 2_000);

    assertThat(flood.statusCode()).isEqualTo(503);
    assertThat(flood.body()).contains("Flood");
    assertThat(post("Flood", 10).statusCode()).as("refreshes").isEqualTo(200);
    assertThat(post("Page", 1).statusCode()).isEqualTo(200);
    await("/api/v2/alerts?filter=alertname%3DTocsinOverloaded", "\"offender\":\"Flood\"");
    assertThat(get("/metrics"))
        .contains("tocsin_memory_overloaded{offender=\"Flood\",use=\"alerts\"} 1");
  }

  @Test
  void onlyTheOffendingRuleFails() throws Exception {
    await("/api/v2/alerts", "Light");
    await("/status", "Heavy");
    assertThat(get("/api/v1/rules?rule_name%5B%5D=Heavy")).contains("not enough memory");
  }

  @Test
  void aLongQueryFitsIntoTheUrl() throws Exception {
    assertThat(get("/api/v1/query?query=42" + "+".repeat(900_000))).contains("\"42\"");
  }

  private static void await(String path, String text) {
    eventually(() -> assertThat(get(path)).contains(text));
  }

  private static HttpResponse<String> post(String name, int count) throws Exception {
    String alerts =
        IntStream.range(0, count)
            .mapToObj(i -> "{\"labels\":{\"alertname\":\"" + name + "\",\"id\":\"" + i + "\"}}")
            .collect(Collectors.joining(",", "[", "]"));
    return CLIENT.send(
        request("/api/v2/alerts")
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(alerts))
            .build(),
        HttpResponse.BodyHandlers.ofString());
  }

  private static String get(String path) throws Exception {
    return CLIENT.send(request(path).build(), HttpResponse.BodyHandlers.ofString()).body();
  }

  private static HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create("http://" + ADDRESS + path));
  }
}
