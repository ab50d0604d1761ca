package tocsin.server.wiring;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.testkit.Await.eventually;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.net.FreePort;
import tocsin.server.fixture.Endpoint;
import tocsin.server.fixture.Installation;

/// Whom whole members admit, with no flag other than the web configuration.
@Tag("long")
final class AccessByDefaultTest {
  private static final String TOKEN = "0123456789abcdef";
  private static final String LOGIN = "bearer_tokens: {a: {token: " + TOKEN + ", role: admin}}";

  @TempDir private Path root;

  @Test
  void aLoginShutsStrangersOutOfTheClusterAndKeepsItsMembers() throws Throwable {
    Path file = Files.writeString(root.resolve("web.yml"), "{}");
    String web = "--web.config.file=" + file;
    String seed = address();
    String peer = "--cluster.peer=" + seed;
    try (var site = new Installation(root)) {
      Endpoint a = site.tocsin(endpoint(), "a", seed, web);
      Endpoint b = site.tocsin(endpoint(), "b", address(), peer);
      String first = a.silence("First");
      eventually(() -> b.get("/api/v2/silence/" + first));

      Files.writeString(file, LOGIN);
      Endpoint stranger =
          site.tocsin(endpoint(), "stranger", address(), peer, "--cluster.settle-timeout=1s");
      String foreign = stranger.silence("Foreign");
      eventually(() ->
          assertThat(get(a, "/api/tocsin/v1/problems", TOKEN).body())
              .contains("peer_shut_out", "--cluster.peer", "--cluster.secret-file"));
      eventually(() ->
          assertThat(stranger.get("/api/tocsin/v1/problems"))
              .contains("peer_lost", "does not admit this member"));
      assertThat(stranger.get("/api/v2/silences")).doesNotContain(first);
      assertThat(get(a, "/api/v2/silences", TOKEN).body()).doesNotContain(foreign);
      site.stop(stranger);

      // The seed names no peer, and its peer returns at another address.
      for (boolean hasList : List.of(true, false)) {
        site.stop(b);
        site.stop(a);
        if (!hasList) {
          Files.delete(root.resolve("a/known-members"));
        }
        site.tocsin(a, "a", seed, web);
        site.tocsin(b, "b", address(), peer);
        String later = b.silence("Later" + hasList);
        eventually(() -> assertThat(get(a, "/api/v2/silences", TOKEN).body()).contains(later));
      }
    }
  }

  @Test
  void aMemberThatAPeerHasAdmittedIsAdmittedToo() throws Throwable {
    String web = "--web.config.file=" + Files.writeString(root.resolve("web.yml"), LOGIN);
    List<String> addresses = List.of(address(), address(), address());
    List<String> peers = addresses.stream().map(each -> "--cluster.peer=" + each).toList();
    try (var site = new Installation(root)) {
      Endpoint seed =
          site.tocsin(endpoint(), "a", addresses.get(0), web, peers.get(1), peers.get(2));
      Endpoint b = site.tocsin(endpoint(), "b", addresses.get(1), web, peers.get(0));
      Endpoint c = site.tocsin(endpoint(), "c", addresses.get(2), peers.get(0));
      eventually(() -> assertThat(get(b, "/api/v2/status", TOKEN).body()).contains(addresses));

      site.stop(seed);
      String silence = c.silence("Later");
      eventually(() -> assertThat(get(b, "/api/v2/silences", TOKEN).body()).contains(silence));
    }
  }

  @Test
  void aTokenThatIsAVariableAdmitsNobody() throws Exception {
    List<String> variables =
        List.of(
            "${OPERATOR_TOKEN}",
            "${OPERATOR_TOKEN:-x}",
            "$(OPERATOR_TOKEN)",
            "$OPERATOR_TOKEN_1",
            "$operator_token_1",
            "{{ operator_token }}");
    Files.writeString(root.resolve("token"), "${TOKEN_IN_A_FILE}\n");
    var text =
        new StringBuilder(
            "bearer_tokens:\n  a: {token: " + TOKEN + "}\n  b: {token_file: token}\n");
    variables.forEach(
        each -> text.append("  t%d: {token: '%s'}\n".formatted(variables.indexOf(each), each)));
    try (var site = new Installation(root)) {
      Endpoint api =
          site.tocsin(
              "data", "--web.config.file=" + Files.writeString(root.resolve("web.yml"), text));

      for (String each : variables) {
        assertThat(get(api, "/api/v2/alerts", each).statusCode()).as(each).isEqualTo(401);
      }
      assertThat(get(api, "/api/v2/alerts", "${TOKEN_IN_A_FILE}").statusCode()).isEqualTo(401);
      assertThat(get(api, "/api/v2/alerts", TOKEN).statusCode()).isEqualTo(200);
    }
  }

  @Test
  void withoutALoginOnlyAWrongTokenIsRefused() throws Exception {
    Path settings =
        Files.writeString(
            root.resolve("tocsin.yml"),
            """
            on_call:
              heartbeats:
                backup: {timeout: 1h, token: %s}
                open: {timeout: 1h}
                unreadable: {timeout: 1h, token_file: absent}
            """
                .formatted(TOKEN));
    Path empty = Files.writeString(root.resolve("web.yml"), "{}");
    for (String flag : List.of("--log.level=info", "--web.config.file=" + empty)) {
      try (var site = new Installation(root)) {
        Endpoint api = site.tocsin("data", "--tocsin.config=" + settings, flag);
        String ping = "/api/tocsin/v1/heartbeats/%s/ping";

        assertThat(get(api, ping.formatted("backup"), "wrong").statusCode()).isEqualTo(401);
        assertThat(get(api, "/v2/heartbeats/backup/ping?apiKey=a", "b").statusCode())
            .isEqualTo(401);
        assertThat(get(api, ping.formatted("backup"), TOKEN).statusCode()).isEqualTo(200);
        assertThat(api.get(ping.formatted("backup"))).contains("backup");
        assertThat(get(api, ping.formatted("open"), "any").statusCode()).isEqualTo(200);
        assertThat(get(api, ping.formatted("unreadable"), "any").statusCode()).isEqualTo(200);
      }
    }
  }

  private static Endpoint endpoint() {
    return new Endpoint(FreePort.find());
  }

  private static String address() {
    return "127.0.0.1:" + FreePort.find();
  }

  private static HttpResponse<String> get(Endpoint api, String path, String token)
      throws Exception {
    try (var client = HttpClient.newHttpClient()) {
      return client.send(
          HttpRequest.newBuilder(URI.create(api.url() + path))
              .header("Authorization", "Bearer " + token)
              .build(),
          HttpResponse.BodyHandlers.ofString());
    }
  }
}
