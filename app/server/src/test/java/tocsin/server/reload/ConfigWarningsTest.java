package tocsin.server.reload;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.testkit.Await.eventually;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.server.fixture.Endpoint;
import tocsin.server.fixture.Installation;

@Tag("long")
class ConfigWarningsTest {
  private static final String PROBLEMS = "/api/tocsin/v1/problems";

  @TempDir Path root;

  @Test
  void warningsAreListedUntilAReloadCorrectsThem() throws Exception {
    Path own =
        Files.writeString(
            root.resolve("tocsin.yml"),
            "{rule_files: [absent.yml], otlp: {}, storage: {groups: [{group: g,"
                + " storage: local}]}}");
    Files.createDirectories(root.resolve("rules/..data"));
    try (var site = new Installation(root)) {
      Endpoint api =
          site.tocsin(
              "data",
              "--tocsin.config=" + own,
              "--rules=" + root.resolve("rules/*"),
              "--web.config.file=" + Files.createFile(root.resolve("web.yml")));
      eventually(() ->
          assertThat(api.get(PROBLEMS))
              .contains(
                  "config_warning", "absent.yml", "enable-otlp-receiver", "storage.groups[0]"));

      Files.writeString(own, "{}");
      api.send("POST", "/-/reload", "");
      eventually(() -> assertThat(api.get(PROBLEMS)).doesNotContain("config_warning"));
      assertThat(site.pages()).isEmpty();
    }
  }

  @Test
  void aSecretFileIsListedUntilItCanBeRead() throws Exception {
    try (var site = new Installation(root)) {
      Path secret = root.resolve("pager.url");
      site.configure(", {url_file: '" + secret + "'}");
      Endpoint api = site.tocsin("data");
      eventually(() -> assertThat(api.get(PROBLEMS)).contains("pager.url", "does not exist"));

      Files.createFile(secret);
      eventually(() -> assertThat(api.get(PROBLEMS)).contains("is empty"));

      Files.writeString(secret, site.receiverUrl());
      eventually(() -> assertThat(api.get(PROBLEMS)).doesNotContain("pager.url"));
      assertThat(site.pages()).isEmpty();
    }
  }

  @Test
  void aViewerDoesNotLearnWhichTokenIsAVariable() throws Exception {
    Path web =
        Files.writeString(
            root.resolve("web.yml"),
            "bearer_tokens: {operator: {token: '${OPERATOR_TOKEN}'}, b: {token:"
                + " 0123456789abcdef}}");
    try (var site = new Installation(root)) {
      Endpoint api = site.tocsin("data", "--web.config.file=" + web);
      eventually(() ->
          assertThat(send(api, "GET", PROBLEMS, "Authorization", "Bearer 0123456789abcdef").body())
              .contains("web.yml:1")
              .doesNotContainIgnoringCase("operator"));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "--log.level=info,,403",
    "--web.cors.origin=,,403",
    "--web.cors.origin=https://wall,,403",
    "--web.cors.origin=https://(a|wall).example,https://wall.example,200"
  })
  void onlyTheNamedSitesReadAndWriteAndUnnamedOnesAreReported(
      String flag, String allowed, int status) throws Exception {
    String[] other = {
      "Origin",
      "https://wall.example",
      "Sec-Fetch-Site",
      "cross-site",
      "Access-Control-Request-Method",
      "POST"
    };
    try (var site = new Installation(root)) {
      Endpoint api = site.tocsin("data", flag);
      for (String path :
          List.of(
              "/api/v2/alerts",
              "/api/v2/absent",
              "/api/v1/alerts",
              "/api/v1/query?query=1",
              "/api/v1/query")) {
        for (String method : List.of("GET", "OPTIONS")) {
          assertThat(
                  send(api, method, path, other)
                      .headers()
                      .firstValue("Access-Control-Allow-Origin"))
              .as(method + path)
              .isEqualTo(Optional.ofNullable(allowed));
        }
      }
      assertThat(send(api, "DELETE", "/api/v2/silence/" + api.silence("A"), other).statusCode())
          .isEqualTo(status);
      assertThat(
              send(api, "DELETE", "/api/v2/silence/" + api.silence("B"), "Origin", api.url())
                  .statusCode())
          .isEqualTo(200);
      if (!flag.startsWith("--web.cors.origin")) {
        eventually(() ->
            assertThat(api.get(PROBLEMS)).contains("cross_site_write", "https://wall.example"));
      }
    }
  }

  private static HttpResponse<String> send(
      Endpoint api, String method, String path, String... headers) throws Exception {
    try (var client = HttpClient.newHttpClient()) {
      return client.send(
          HttpRequest.newBuilder(URI.create(api.url() + path))
              .method(method, HttpRequest.BodyPublishers.noBody())
              .headers(headers)
              .build(),
          HttpResponse.BodyHandlers.ofString());
    }
  }
}
