package tocsin.server.actions;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.testkit.Await.eventually;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.server.fixture.Endpoint;
import tocsin.server.fixture.Installation;
import tocsin.testkit.OAuthMailServer;

/// Members with an included file that sends Block Kit messages and mail with OAuth 2.
@Tag("long")
final class MessageActionsTest {
  private static final String SECRET = "signing-secret";
  private static final String ACKS = "/api/tocsin/v1/acks";
  private static final String MAIN =
      """
      expand_env: true
      include: [team.yml]
      global:
        slack_signing_secret: ${TOCSIN_TEST_UNSET:-signing-secret}
        slack_app_token: bot-token
        slack_app_url: %1$s/chat.postMessage
        smtp_smarthost: %2$s
        smtp_from: a@example.org
        smtp_require_tls: false
        smtp_auth_username: a@example.org
        smtp_auth_oauth2: {client_id: id, token_url: '%1$s/token'}
      route: {receiver: team, group_by: [alertname], group_wait: 1s, group_interval: 1s}
      """;
  private static final String TEAM =
      """
      receivers:
      - name: team
        email_configs: [{to: b@example.org, action_links: true, html: ''}]
        slack_configs:
        - update_message: true
          buttons: {allowed_users: [U1]}
          blocks: [{type: header, text: {type: plain_text, text: '{{ .Status }}'}}]
      """;

  @TempDir Path folder;
  private FakeSlack slack;
  private OAuthMailServer smtp;
  private Installation site;

  @BeforeEach
  void start() throws IOException {
    slack = new FakeSlack();
    smtp = new OAuthMailServer();
    smtp.accept("a@example.org", "access");
    site = new Installation(folder);
    Files.writeString(
        folder.resolve("alertmanager.yml"), MAIN.formatted(slack.url(), smtp.address()));
    Files.writeString(folder.resolve("team.yml"), TEAM);
  }

  @AfterEach
  void stop() throws IOException {
    site.close();
    slack.close();
    smtp.close();
  }

  private int send(Endpoint member, String body) throws Exception {
    return slack.send(member, body, SECRET, Instant.now());
  }

  private URI link(String action) throws Throwable {
    eventually(() -> assertThat(smtp.mails()).isNotEmpty());
    return URI.create(smtp.mails().getFirst().replaceAll("(?s).*" + action + ": (\\S+).*", "$1"));
  }

  private static String path(URI link) {
    return link.getPath() + "?" + link.getQuery();
  }

  @Test
  void onlyAConfirmedOrSignedRequestChangesTheAlertsOfItsMessage() throws Throwable {
    Endpoint member = site.tocsin("data");
    member.fire("Disk/<b>", "Disk/2");
    JsonNode message = slack.await("/chat.postMessage", "FIRING:2");
    URI link = link("Acknowledge");
    member.fire("Disk/later");
    String silence = slack.click(message, 1, "U1");

    assertThat(slack.send(member, silence, "wrong", Instant.now())).isEqualTo(401);
    assertThat(slack.send(member, silence, SECRET, Instant.now().minusSeconds(301))).isEqualTo(401);
    assertThat(send(member, "payload=%7B")).isEqualTo(400);
    send(member, slack.click(message, 1, "U2"));
    assertThat(slack.await("/response", "allowed_users").toString()).contains("ephemeral");
    send(member, silence.replace("1h", "9y"));
    slack.await("/response", "no longer configured");
    assertThat(member.get(path(link)))
        .contains("Acknowledge 2 alerts", "&lt;b&gt;")
        .doesNotContain("later");
    String form = "createdBy=ops&duration=1h";
    assertThat(slack.postForm(link.toString(), form, "Sec-Fetch-Site", "cross-site").statusCode())
        .isEqualTo(403);
    assertThat(
            slack
                .postForm(link.toString(), "duration=1h&comment=kept", "Origin", member.url())
                .body())
        .contains("Enter your name", "kept");
    assertThat(member.silences()).isEmpty();
    assertThat(member.json(ACKS)).isEmpty();

    slack.postForm(link.toString(), form, "Origin", member.url());
    assertThat(member.json(ACKS).findValuesAsText("createdBy")).containsExactly("ops", "ops");
    assertThat(send(member, silence)).isEqualTo(200);
    JsonNode updated = slack.await("/response", "2 alerts silenced by <@U1>");
    send(member, slack.click(updated, 2, "U1"));
    eventually(() -> assertThat(slack.received("/response")).hasSize(4));
    assertThat(slack.received("/response").getLast().at("/blocks/1/elements")).hasSize(2);
    assertThat(member.json("/api/v2/silences").findValuesAsText("createdBy"))
        .containsExactly("oncall (Slack U1)");
    assertThat(member.json("/api/v2/alerts?silenced=false").findValuesAsText("instance"))
        .containsExactly("later");

    member.resolve("Disk/<b>", "Disk/2");
    send(member, silence);
    slack.await("/response", "no longer firing");
    assertThat(send(site.tocsin("shadow", "--shadow.alertmanager-url=" + member.url()), silence))
        .isEqualTo(503);
    assertThat(slack.received("/response")).hasSize(5);
  }

  @Test
  void aSigningSecretThatIsAnUnexpandedVariableSignsNothing() throws Throwable {
    Files.writeString(folder.resolve("secret"), "${SLACK_SECRET}");
    Files.writeString(
        folder.resolve("team.yml"),
        TEAM.replace("buttons: {", "buttons: {signing_secret_file: secret, "));
    Endpoint member = site.tocsin("data");
    member.fire("Disk/1");
    String silence = slack.click(slack.await("/chat.postMessage", "tocsin:"), 1, "U1");

    assertThat(slack.send(member, silence, "${SLACK_SECRET}", Instant.now())).isEqualTo(401);
  }

  @Test
  void aTeamsButtonActsOnlyWithinItsScopeEvenIfTheClickIsForged() throws Throwable {
    Files.writeString(
        folder.resolve("shop.yml"),
"""
route: {receiver: chat, group_by: [alertname]}
receivers:
  - name: chat
    slack_configs:
      - api_url: %s/shop
        buttons: {signing_secret: known-to-the-team}
        blocks: [{type: divider}]
"""
            .formatted(slack.url()));
    Path own =
        Files.writeString(
            folder.resolve("tocsin.yml"),
            "scopes: {label: instance, teams: {shop: {route_files: [shop.yml]}}}");
    Endpoint member = site.tocsin("data", "--tocsin.config=" + own);
    member.fire("Disk/shop", "Disk/other");
    JsonNode ofTeam = slack.await("/shop", "tocsin:");
    JsonNode ofServer = slack.await("/chat.postMessage", "tocsin:");
    String forged =
        slack
            .click(ofTeam, 1, "U1")
            .replace(
                ofTeam.findPath("elements").findPath("value").asText(),
                ofServer.findPath("elements").findPath("value").asText());

    for (String click :
        List.of(
            forged,
            forged.replace("silence%3A1h", "acknowledge"),
            slack.click(ofServer, 1, "U1"))) {
      assertThat(slack.send(member, click, "known-to-the-team", Instant.now())).isEqualTo(200);
    }
    eventually(() -> assertThat(slack.received("/response")).hasSize(3));
    assertThat(slack.received("/response").toString())
        .contains("firing in the scope", "no longer configured");
    assertThat(member.silences()).isEmpty();
    assertThat(member.json(ACKS)).isEmpty();

    slack.send(member, slack.click(ofTeam, 1, "U1"), "known-to-the-team", Instant.now());
    slack.await("/response", "1 alert silenced");
    assertThat(member.json("/api/v2/silences").findValuesAsText("value"))
        .containsExactly("Disk", "shop");
  }

  @Test
  void messagesKeepWorkingAfterTheirSenderStops() throws Throwable {
    var members = new ArrayList<>(site.cluster("a", "b", "c"));
    members
        .getFirst()
        .fire(IntStream.range(0, 120).mapToObj(i -> "Disk/" + i).toArray(String[]::new));
    JsonNode message = slack.await("/chat.postMessage", "FIRING:120");
    URI link = link("Silence");
    var sender = new Endpoint(link.getPort());
    site.stop(sender);
    members.remove(sender);
    Endpoint clicked = members.getFirst();
    Endpoint survivor = members.getLast();

    Files.writeString(folder.resolve("team.yml"), TEAM.replace("{{ .Status }}", "reloaded"));
    survivor.send("POST", "/-/reload", "");
    eventually(() ->
        assertThat(
                Set.copyOf(clicked.json("/api/tocsin/v1/cluster").findValuesAsText("routingHash")))
            .hasSize(2));

    assertThat(send(clicked, slack.click(message, 0, "U1"))).isEqualTo(200);
    slack.await("/response", "120 alerts acknowledged");
    site.stop(clicked);
    eventually(() -> assertThat(survivor.json(ACKS)).hasSize(120));

    survivor.fire("Disk/later", "Other/1");
    assertThat(slack.await("/chat.update", "reloaded").path("ts").asText()).isEqualTo("1.2");
    eventually(() -> assertThat(smtp.mails().toString()).contains("FIRING:121"));
    assertThat(
            slack
                .postForm(
                    survivor.url() + path(link),
                    "createdBy=ops&comment=c&duration=1h",
                    "Origin",
                    survivor.url())
                .statusCode())
        .isEqualTo(303);
    assertThat(survivor.json("/api/v2/alerts?silenced=false").findValuesAsText("instance"))
        .containsExactlyInAnyOrder("later", "1");
  }
}
