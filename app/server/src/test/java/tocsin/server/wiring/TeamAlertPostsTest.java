package tocsin.server.wiring;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.testkit.Await.eventually;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.server.fixture.Endpoint;
import tocsin.server.fixture.Installation;

/// The settings of a team that apply when its alerts are posted.
@Tag("long")
final class TeamAlertPostsTest {
  @TempDir private Path folder;
  @AutoClose private final HttpClient client = HttpClient.newHttpClient();

  private HttpResponse<String> post(Endpoint member, String path, String body) throws Exception {
    return post(member, path, body, true);
  }

  private HttpResponse<String> post(Endpoint member, String path, String body, boolean asShop)
      throws Exception {
    var request = HttpRequest.newBuilder(URI.create(member.url() + path));
    if (asShop) {
      request.header("X-Scope-OrgID", "shop");
    }
    return client.send(
        request
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
            .build(),
        HttpResponse.BodyHandlers.ofString());
  }

  private static Duration lifetime(Endpoint member, String name) throws IOException {
    JsonNode alert = member.json("/api/v2/alerts?filter=alertname%3D" + name).get(0);
    return Duration.between(
        Instant.parse(alert.path("updatedAt").asText()),
        Instant.parse(alert.path("endsAt").asText()));
  }

  @Test
  void aScopeInTheWebConfigurationAloneKeepsTeamsFromInhibitingEachOther() throws Throwable {
    try (var site = new Installation(folder)) {
      Files.writeString(
          folder.resolve("alertmanager.yml"),
          "{route: {receiver: r}, receivers: [{name: r}], inhibit_rules:"
              + " [{source_matchers: [alertname=Source], target_matchers:"
              + " [alertname=Target]}]}");
      Path web =
          Files.writeString(
              folder.resolve("web.yml"),
              "trusted_proxy: {addresses: [127.0.0.1], user_header: X-Scope-OrgID,"
                  + " default_role: {role: editor, scope: {team: [shop, bank]}}}");
      Endpoint member = site.tocsin("data", "--web.config.file=" + web);
      post(
          member,
          "/api/v2/alerts",
          "[{'labels':{'alertname':'Source','team':'shop'}},{'labels':{'alertname':'Target','team':'shop'}},{'labels':{'alertname':'Target','team':'bank'}}]");
      var inhibited =
          HttpRequest.newBuilder(URI.create(member.url() + "/api/v2/alerts?active=false"))
              .header("X-Scope-OrgID", "user")
              .build();
      assertThat(client.send(inhibited, HttpResponse.BodyHandlers.ofString()).body())
          .contains("shop")
          .doesNotContain("bank");
    }
  }

  @Test
  void aTenantHasItsOwnResolveTimeoutAndARefusalNamesItsLimit() throws Throwable {
    try (var site = new Installation(folder)) {
      Path own =
          Files.writeString(
              folder.resolve("tocsin.yml"), "scopes: {label: team, limits: {max_alerts: 1}}");
      Endpoint member = site.tocsin("data", "--tocsin.config=" + own, "--web.enable-config-api");
      String routing =
          "alertmanager_config: '{global: {resolve_timeout: 7h}, route: {receiver: r},"
              + " receivers: [{name: r}]}'";
      eventually(() ->
          assertThat(post(member, "/mimir/api/v1/alerts", routing).statusCode()).isEqualTo(201));

      eventually(() -> {
        post(member, "/mimir/alertmanager/api/v2/alerts", "[{'labels':{'alertname':'Own'}}]");
        assertThat(lifetime(member, "Own")).hasHours(7);
      });
      var response =
          post(
              member,
              "/api/v2/alerts",
              "[{'labels':{'alertname':'Second','team':'shop'}},{'labels':{'alertname':'Other','team':'cart'}}]",
              false);

      assertThat(lifetime(member, "Other")).hasMinutes(5);
      assertThat(response.statusCode()).isEqualTo(503);
      assertThat(response.body())
          .contains("1 of 2 alerts rejected", "shop", "max_alerts of 1")
          .doesNotContain("cart");
    }
  }
}
