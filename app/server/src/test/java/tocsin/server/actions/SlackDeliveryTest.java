package tocsin.server.actions;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.testkit.Await.eventually;

import com.fasterxml.jackson.databind.JsonNode;
import jakarta.ws.rs.POST;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.server.fixture.Endpoint;
import tocsin.server.fixture.Installation;

/// A member with the built-in layout, and what arrives at Slack.
@Tag("long")
final class SlackDeliveryTest {
  private static final String POST = "/chat.postMessage";
  private static final String EDIT = "/chat.update";
  private static final String ROUTES =
      """
      global: {slack_app_token: token, slack_app_url: '%1$s/chat.postMessage'}
      route: {receiver: chat, group_by: [alertname], group_wait: 2s, group_interval: 1s}
      receivers:
        - {name: chat, slack_configs: [{send_resolved: true, %2$s}]}
        - {name: hook, webhook_configs: [{url: '%1$s/hook'}]}
      """;

  @TempDir Path folder;
  private FakeSlack slack;
  private Installation site;

  @BeforeEach
  void open() throws IOException {
    slack = new FakeSlack();
    site = new Installation(folder);
  }

  @AfterEach
  void close() {
    site.close();
    slack.close();
  }

  private Endpoint start(String fields, String own) throws Exception {
    Files.writeString(folder.resolve("alertmanager.yml"), ROUTES.formatted(slack.url(), fields));
    return site.tocsin(
        "data",
        "--tocsin.config="
            + Files.writeString(
                folder.resolve("tocsin.yml"), "messages: {layout: tocsin}\n" + own));
  }

  @Test
  void aLimitOnEditsDelaysNoNewAlert() throws Throwable {
    slack.limited = request -> request.startsWith(EDIT);
    Endpoint member = start("channel: ops, update_message: true", "");
    member.fire("Disk/a", "Disk/b");
    slack.await(POST, "Disk on a, b");
    member.resolve("Disk/a");
    slack.await("limited", "1 resolved");
    member.fire("Other/x", "Disk/c");
    assertThat(slack.await(POST, "Other on x").has("thread_ts")).isFalse();
    JsonNode joined = slack.await(POST, "Disk on c, b");
    assertThat(joined.path("reply_broadcast").asBoolean()).isTrue();
    assertThat(joined.toString())
        .containsSubsequence(
            "*New (1)*", "🔴 c", "*Still firing (1)*", "🔴 b", "*Resolved (1)*", "✅ a");
  }

  @Test
  void anAlertReachesItsOwnChannel() throws Throwable {
    slack.limited = request -> request.endsWith("noisy");
    Endpoint member =
        start("channel: '{{ or .CommonLabels.instance `mixed` }}', thread_replies: true", "");
    member.fire("Load/noisy");
    slack.await("limited", "Load");
    member.fire("Disk/a");
    assertThat(slack.await(POST, "Disk on a").path("channel").asText()).isEqualTo("a");
    member.fire("Disk/b", "Load/b");
    assertThat(slack.await(POST, "Disk on b").path("channel").asText()).isEqualTo("mixed");
    assertThat(slack.await(POST, "Load on b").path("channel").asText()).isEqualTo("mixed");
  }

  @Test
  void aStepIsMoreThanAnEdit() throws Throwable {
    Endpoint member =
        start(
            "channel: ops, update_message: true",
            "outbox: {receivers: {chat: {escalations: [{receiver: chat, after:" + " 10s}]}}}");
    member.fire("Disk/a");
    assertThat(slack.await(POST, "reply_broadcast").toString()).contains("Still firing");
    member.resolve("Disk/a");
    slack.await(EDIT, "[RESOLVED]");
    assertThat(slack.received(POST)).hasSize(2);
  }

  @Test
  void aSilencedAlertIsResolvedIfItWasNotified() throws Throwable {
    Endpoint member = start("channel: ops, update_message: true", "");
    member.fire("Disk/a", "Disk/b");
    slack.await(POST, "Disk on a, b");
    member.silence("Disk");
    member.fire("Disk/unseen");
    member.resolve("Disk/a");
    // Flushes pass, and none may say "resolved" while b fires.
    member.fire("Other/c");
    slack.await(POST, "Other on c");
    member.resolve("Disk/b", "Disk/unseen");
    assertThat(slack.await(EDIT, "[RESOLVED] Disk on a, b").toString())
        .doesNotContain("elsewhere", "unseen");
    assertThat(slack.received(EDIT)).hasSize(1);
    assertThat(slack.received(POST)).as("one for each group").hasSize(2);
  }

  @Test
  void aFailedTemplateIsReportedWhereverItsMessageIs() throws Throwable {
    Endpoint member = start("text: '{{ .Annotations.summary }}'", "");
    String error = "evaluate field Annotations";
    assertThat(member.get("/receiver?name=chat")).contains("ExampleDiskFull", error);
    assertThat(slack.received(POST)).isEmpty();
    assertThat(member.send("POST", "/api/tocsin/v1/receivers/chat/test", ""))
        .contains("delivered", error);
    member.fire("Disk/a");
    eventually(() ->
        assertThat(member.get("/api/tocsin/v1/explain?filter=alertname=Disk"))
            .contains("A template of chat/slack[0] failed", error));
    assertThat(member.get("/receiver?name=chat")).contains("Disk on a");
  }

  @Test
  void mustacheSeesTheWebhooksFields() throws Throwable {
    Endpoint member =
        start(
            "",
            """
            outbox: {receivers: {chat: {escalations: [{receiver: hook, after: 1s}]}}}
            mustache:
              - receiver: hook
                integration: webhook
                fields:
                  max_alerts: 1
                  payload:
                    a: '{{! text }}{{status}}: {{commonLabels.a.b}}'
                    b: 'v{{version}} {{truncatedAlerts}} {{groupKey}}'
            """);
    member.send(
        "POST",
        "/api/v2/alerts",
        "[{'labels':{'a.b':'x','i':'1'}},{'labels':{'a.b':'x','i':'2'}}]");
    assertThat(slack.await("/hook", "v4 1 {}:{}").path("a").asText()).isEqualTo("firing: x");
  }

  /// A preview has the trend of a message, and can be repeated if a slow machine lets it time out.
  @Test
  void aTrendReadsOnlyTheTeamsSeries() throws Throwable {
    Files.writeString(
        folder.resolve("rules.yml"),
        """
        groups:
          - name: all
            interval: 1s
            rules:
              - {record: load, expr: vector(7), labels: {team: shop, host: a}}
              - {record: load, expr: vector(100), labels: {team: bank, host: a}}
              - {alert: Own, expr: 'sum(load) > 50'}
        """);
    Files.writeString(
        folder.resolve("routes.yml"),
        "{route: {receiver: r}, receivers: [{name: r, slack_configs: [{channel: shop}]}]}");
    Endpoint member =
        start(
            "",
            "rule_files: [rules.yml]\n"
                + "scopes: {label: team, teams: {shop: {route_files: [routes.yml]}}}");
    slack.await(POST, "Own");
    eventually(
        () -> assertThat(member.get("/receiver?name=chat")).contains("Now 107, threshold 50"));
    member.send(
        "POST",
        "/api/v2/alerts",
        "[{'labels':{'alertname':'Load','team':'shop','host':'a'},'generatorURL':'"
            + slack.url()
            + "/graph?g0.expr=sum+by(host)(load)%3E5'}]");
    eventually(() ->
        assertThat(slack.received(POST).stream().map(JsonNode::toString))
            .filteredOn(each -> each.contains("Load on a"))
            .isNotEmpty()
            .noneMatch(each -> each.contains("Now 107")));
    eventually(() ->
        assertThat(member.get("/receiver?name=shop/routes/r")).contains("Now 7, threshold 5"));
    assertThat(slack.received("/graph")).isEmpty();
  }
}
