package tocsin.server.wiring;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.testkit.Await.eventually;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.server.fixture.Installation;

@Tag("long")
class RefusedRequestsTest {
  private static final String VIEWER = "a-token-of-a-viewer";

  @TempDir Path root;

  @Test
  void explainMentionsSendersWhoseCredentialsAreRefused() throws Throwable {
    Path web =
        Files.writeString(
            root.resolve("web.yml"), "bearer_tokens: {viewer: {token: " + VIEWER + "}}");
    Path rules =
        Files.writeString(
            root.resolve("rules.yml"),
            "groups: [{name: g, rules: [{alert: Full, expr: disk_full > 0}]}]");
    try (var site = new Installation(root);
        var client = HttpClient.newHttpClient()) {
      String api =
          site.tocsin(
                      "data",
                      "--web.config.file=" + web,
                      "--web.route-prefix=/am",
                      "--rules=" + rules)
                  .url()
              + "/am/api";
      assertThat(send(client, "POST", api + "/v2/alerts", VIEWER).statusCode()).isEqualTo(403);
      assertThat(send(client, "POST", api + "/v1/write", "a-mistyped-secret").statusCode())
          .isEqualTo(401);

      String explain = api + "/tocsin/v1/explain?filter=alertname%3D";
      eventually(() ->
          assertThat(send(client, "GET", explain + "Posted", VIEWER).body())
              .contains("alerts-refused", "from 127.0.0.1 got status 403"));
      eventually(() ->
          assertThat(send(client, "GET", explain + "Full", VIEWER).body())
              .contains("write-refused", "status 401")
              .doesNotContain("mistyped"));
    }
  }

  private static HttpResponse<String> send(
      HttpClient client, String method, String url, String token) throws Exception {
    return client.send(
        HttpRequest.newBuilder(URI.create(url))
            .version(HttpClient.Version.HTTP_1_1)
            .header("Authorization", "Bearer " + token)
            .header("Content-Type", "application/json")
            .method(method, BodyPublishers.noBody())
            .build(),
        BodyHandlers.ofString());
  }
}
