package tocsin.server.ui.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.testkit.Await.eventually;

import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tocsin.server.http.Errors;
import tocsin.server.http.HttpServer;
import tocsin.server.replay.Replays;
import tocsin.server.replay.Replays.State;
import tocsin.server.ui.FakeMaking;
import tocsin.server.ui.Site;
import tocsin.server.ui.page.Assets;

class ReplayPageTest {
  private static final Instant NOW = Instant.parse("2026-01-05T12:00:00Z");

  private final Replays replays = new Replays();
  private final HttpClient client = HttpClient.newHttpClient();
  private HttpServer server;

  @BeforeEach
  void start() throws Exception {
    var assets = new Assets();
    server =
        Site.serving(
            List.of(
                new Errors(List.of()),
                assets,
                new ReplayPage(
                    new ReplayPage.Replaying(replays, new FakeMaking()),
                    () -> NOW,
                    Site.rendering())));
  }

  @AfterEach
  void stop() {
    client.close();
    server.close();
    replays.close();
  }

  private HttpRequest.Builder to(String path) {
    int port = server.addresses().getFirst().getPort();
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/bell" + path));
  }

  private String get(String path) throws Exception {
    return client.send(to(path).build(), BodyHandlers.ofString()).body();
  }

  private HttpResponse<String> post(String rules, String site) throws Exception {
    String form =
        "last=1d&night=22:00-06:00&zone=Europe/Berlin&file="
            + encoded(FakeMaking.FILE)
            + "&config="
            + encoded("route: {receiver: own}")
            + "&rules="
            + encoded(rules);
    return client.send(
        to("/rules/replay")
            .header("Content-Type", "application/x-www-form-urlencoded")
            .header("Sec-Fetch-Site", site)
            .POST(BodyPublishers.ofString(form))
            .build(),
        BodyHandlers.ofString());
  }

  private String id() {
    return replays.all(Optional.empty()).getFirst().id();
  }

  private void awaitResult() {
    eventually(() ->
        assertThat(replays.find(id(), Optional.empty()).orElseThrow().state())
            .isNotInstanceOfAny(State.Waiting.class, State.Running.class));
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }

  @Test
  void theFormShowsTheLoadedFile() throws Exception {
    assertThat(get("/rules/replay"))
        .contains("vector(time()) &gt; 1767600000")
        .contains("/etc/rules/&lt;b&gt;.yml")
        .doesNotContain("<b>.yml");
    assertThat(get("/rules/replay?file=other.yml")).contains("no rule file other.yml is loaded");
  }

  @Test
  void theResultStartsWithAVerdict() throws Exception {
    HttpResponse<String> started =
        post(FakeMaking.RUNS.replace("1767600000", "1767700000"), "same-origin");
    assertThat(started.statusCode()).as(started.body()).isEqualTo(303);
    assertThat(started.headers().firstValue("Location")).hasValue("../rules/replay/" + id());
    awaitResult();
    assertThat(get("/rules/replay/" + id()))
        .contains("Different alerts, same total")
        .contains("22:00 to 06:00 Europe/Berlin)")
        .containsPattern("<b>Always</b></td><td[^>]*>1</td><td[^>]*>0</td><td[^>]*>1 fewer<")
        .contains("../../api/tocsin/v1/replay/" + id() + "/report.html");
    assertThat(get("/rules/replay?of=" + id()))
        .contains("vector(time()) &gt; 1767700000")
        .contains("route: {receiver: own}")
        .contains("value=\"Europe/Berlin\"")
        .contains("value=\"1d\"");
  }

  @Test
  void warningsAreFoldedIntoOneLine() throws Exception {
    post(
        "groups: [{name: g, rules: [{alert: A, expr: a > 1}, {alert: B, expr: b > 1}]}]",
        "same-origin");
    awaitResult();

    assertThat(get("/rules/replay/" + id()))
        .containsOnlyOnce("Incomplete.")
        .containsPattern(
            "<details class=\"panel warning\"><summary><b>Incomplete.</b> \\d warnings")
        .containsSubsequence("</summary><ul>", "read by A", "read by B", "</details>", "<table");
  }

  @Test
  void errorsAppearBesideTheSubmittedText() throws Exception {
    HttpResponse<String> refused = post("groups: [{rules: 3}]", "same-origin");
    assertThat(refused.statusCode()).isEqualTo(422);
    assertThat(refused.body())
        .contains("Groupname must not be empty")
        .contains("groups: [{rules: 3}]");
    assertThat(post(FakeMaking.RUNS, "cross-site").statusCode()).isEqualTo(403);
    assertThat(get("/rules/replay/r9")).contains("Replay r9 has expired");
  }
}
