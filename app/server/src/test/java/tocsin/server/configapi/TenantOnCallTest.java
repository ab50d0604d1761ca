package tocsin.server.configapi;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.server.configapi.Client.CONFIG;
import static tocsin.server.configapi.Client.expect;
import static tocsin.testkit.Await.eventually;

import java.net.http.HttpResponse;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
final class TenantOnCallTest {
  private static final String PATH = "/api/tocsin/v1/config/on-call";
  private static final String SCHEDULES = "/api/tocsin/v1/schedules";
  private static final String ROUTING =
      """
      alertmanager_config: |
        route: {receiver: pager, group_wait: 0s}
        receivers:
        - {name: pager}
        - {name: phone, webhook_configs: [{url: '%s{{ onCall "db" | join "-" }}'}]}
      """;
  private static final String ON_CALL =
      """
      on_call:
        people: {ana: {notify: [{receiver: phone}]}, ben: {notify: [{receiver: phone}]}}
        schedules:
          db: {fallback: phone, rotations: [{people: [%s], start: '2020-01-01T00:00', length: 1w}]}
      outbox: {receivers: {pager: {escalations: [{schedule: db, after: 0s}]}}}
      """;

  private static HttpResponse<String> put(Client client, String text) throws Exception {
    return client.send("PUT", PATH, text.getBytes(UTF_8));
  }

  private static void assertOnCall(Client client, String person) throws Throwable {
    eventually(
        () -> assertThat(client.json(SCHEDULES).at("/0/onCall/0").asText()).isEqualTo(person));
  }

  @Test
  void aTenantsSchedulePagesThroughItsUploadedReceivers(@TempDir Path folder) throws Throwable {
    try (var cluster = new ProxiedCluster(folder, 1)) {
      Client shop = cluster.as("root").of("shop");
      Client bank = cluster.as("root").of("bank");
      String routing = ROUTING.formatted(cluster.hook(""));
      String ana = ON_CALL.formatted("ana");
      assertThat(expect(400, put(shop, ana))).contains("Alertmanager configuration first");
      expect(201, shop.post(CONFIG, routing));

      assertThat(expect(400, put(cluster.as("root"), ana))).contains("belongs in tocsin.yml");
      assertThat(expect(400, put(shop, ana.replace("fallback: phone", "fallback: file"))))
          .contains("on_call:4", "undefined receiver");
      assertThat(
              expect(
                  400, put(shop, "on_call: {heartbeats: {a: {timeout: 1h, token_file:" + " a}}}")))
          .contains("token_file");
      assertThat(expect(400, put(shop, "route: {receiver: phone}"))).contains("route");
      expect(400, put(shop, ""));
      expect(404, shop.get(PATH));

      expect(200, put(shop, ana));
      assertOnCall(shop, "ana");
      expect(
          200,
          shop.with("Content-Type", "application/json")
              .post("/api/v2/alerts", "[{\"labels\": {\"alertname\": \"Down\"}}]"));
      eventually(() -> assertThat(cluster.pages()).containsExactly("ana Down"));
      assertThat(expect(200, shop.get(PATH))).isEqualTo(ana);
      assertThat(expect(200, shop.get(CONFIG))).doesNotContain("on_call");
      assertThat(bank.json(SCHEDULES)).isEmpty();
      expect(404, bank.get(PATH));
      assertThat(expect(400, shop.post(CONFIG, routing.replace("phone", "other"))))
          .contains("on_call:2", "undefined receiver");

      expect(200, put(shop, ON_CALL.formatted("ben")));
      assertOnCall(shop, "ben");
      String first = shop.json(PATH + "/versions").at("/versions/1/id").asText();
      expect(200, shop.post(PATH + "/rollback?version=" + first, ""));
      assertOnCall(shop, "ana");
      expect(200, shop.delete(PATH));
      assertOnCall(shop, "");
    }
  }

  @Test
  void aTeamPagesAnothersScheduleAndSeesOnlyWhoAnswered(@TempDir Path folder) throws Throwable {
    try (var cluster = new ProxiedCluster(folder, 1)) {
      Client shop = cluster.as("root").of("shop");
      Client bank = cluster.as("root").of("bank");
      expect(201, shop.post(CONFIG, ROUTING.formatted(cluster.hook(""))));
      expect(200, put(shop, ON_CALL.formatted("ana")));
      assertOnCall(shop, "ana");
      String pages = "/api/tocsin/v1/pages";
      String request = "{\"receiver\": \"%s\", \"note\": \"Is it up?\"}";
      String refusal = expect(400, bank.post(pages, request.formatted("phone")));
      assertThat(refusal).contains("nobody was paged", "pager").doesNotContain("/phone");

      String receiver =
          shop.json("/api/v2/receivers").findValuesAsText("name").stream()
              .filter(name -> name.endsWith("pager"))
              .findFirst()
              .orElseThrow();
      expect(200, bank.post(pages, request.formatted(receiver)));
      eventually(() -> assertThat(cluster.pages()).containsExactly("ana TocsinPage"));
      assertThat(bank.json("/api/v2/alerts")).isEmpty();
      expect(200, shop.post("/api/tocsin/v1/acks", "{\"matchers\": [\"alertname=TocsinPage\"]}"));
      eventually(() ->
          assertThat(bank.json(pages).findValuesAsText("answeredBy")).containsExactly("root"));
      assertThat(shop.json("/api/v2/alerts")).isEmpty();
      assertThat(cluster.as("root").of("other").json(pages)).isEmpty();
    }
  }
}
