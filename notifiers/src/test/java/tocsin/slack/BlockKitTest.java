package tocsin.slack;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.http.HttpSettings;
import tocsin.http.Secret;
import tocsin.http.Sink;
import tocsin.integration.AlertReference;
import tocsin.integration.Fixtures;
import tocsin.integration.Json;
import tocsin.notify.Notifier;
import tocsin.notify.SendRequest;
import tocsin.notify.SendResult;

final class BlockKitTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Sink.Reply OK =
      Sink.json(200, "{\"ok\":true,\"ts\":\"1.2\",\"channel\":\"C1\"}");
  private static final Sink.Reply INVALID =
      Sink.json(200, "{\"ok\":false,\"error\":\"invalid_blocks\",\"errors\":[\"at /blocks/0\"]}");
  private static final String BLOCKS =
      """
      buttons: {signing_secret: s}
      blocks:
      - {type: header, text: {type: plain_text, text: '{{ .CommonAnnotations.description }}'}}
      - type: section
        for_each: firing
        block_id: same
        text: {type: mrkdwn, text: '{{ .CommonAnnotations.description }}', verbatim: true}
        fields: [{type: plain_text, text: '{{ .CommonAnnotations.description }}'}]
        accessory: {type: button, text: {type: plain_text, text: Go}, url: '{{ "" }}'}
      - {type: context, elements: [{type: plain_text, text: 404}]}
      """;
  private static final String ONE_TEMPLATE =
      """
      color: danger
      buttons: {signing_secret: s}
      blocks: |
        [{"type": "divider", "block_id": null}{{ range .Alerts }},
         {"type": "section", "text": {"type": "plain_text", "text": {{ toJson .Annotations.description }}}}
        {{ end }}]
      """;

  private final Sink slack = new Sink();

  @AfterEach
  void stop() {
    slack.close();
  }

  /// Responds as Slack does to blocks that break its documented limits.
  private static void validating(Socket socket, Sink sink)
      throws IOException, InterruptedException {
    JsonNode blocks = JSON.readTree(sink.requests().getLast().body()).findPath("blocks");
    List<String> ids = blocks.findValuesAsText("block_id");
    boolean valid =
        blocks.size() <= 50
            && Set.copyOf(ids).size() == ids.size()
            && !blocks.toString().matches(".*(:\"\"|:\\[]|for_each).*")
            && blocks.valueStream().allMatch(BlockKitTest::fits);
    (valid ? OK : INVALID).to(socket, sink);
  }

  private static boolean fits(JsonNode block) {
    int limit = block.path("type").asText().equals("header") ? 150 : 3_000;
    return block.at("/text/text").asText().length() <= limit
        && Stream.concat(
                block.path("fields").findValuesAsText("text").stream(),
                block.findValuesAsText("value").stream())
            .allMatch(text -> text.length() <= 2_000);
  }

  private Notifier notifier(String yaml) throws Exception {
    return Fixtures.read(
        new SlackKind(),
        Fixtures.withTemplates(),
        "app_token: token\napp_url: " + slack.url() + "/chat.postMessage\n" + yaml);
  }

  private JsonNode last() throws IOException {
    return JSON.readTree(slack.requests().getLast().body());
  }

  @ParameterizedTest
  @ValueSource(strings = {"\"}],\"channel\":\"x", "a\\b\n\tc", "true", "a: [1]", "{{ .Status }}"})
  void alertTextStaysAString(String text) throws Exception {
    slack.then(BlockKitTest::validating);
    notifier(BLOCKS).send(SendRequest.first(Fixtures.group(1, text)));
    assertThat(last().at("/blocks/1/text/text").textValue()).isEqualTo(text);
    assertThat(last().at("/blocks/1/text/verbatim").booleanValue()).isTrue();
    assertThat(last().at("/blocks/1").has("accessory")).isFalse();
    assertThat(last().at("/blocks/2/elements/0/text").textValue()).isEqualTo("404");
    assertThat(last().path("text").asText()).startsWith("[FIRING:1]");
  }

  @Test
  void aLargeGroupFitsAndKeepsItsFooterAndButtons() throws Exception {
    slack.then(BlockKitTest::validating);
    notifier(BLOCKS).send(SendRequest.first(Fixtures.group(100, "🔥".repeat(4_000))));
    assertThat(last().at("/blocks/46").toString()).contains("and 55 more alerts");
    assertThat(last().at("/blocks/47").toString()).contains("404");
    assertThat(last().at("/blocks/48").toString()).contains("Acknowledge");
    assertThat(last().path("blocks")).hasSize(49);
  }

  @Test
  void updatesAndRepliesHaveBlocksAndAResolvedMessageHasNoButtons() throws Exception {
    slack.then(BlockKitTest::validating);
    notifier(BLOCKS + "update_message: true\nthread_replies: true")
        .send(
            SendRequest.first(
                Fixtures.notification(
                    Map.of("threadTs", "1.2", "channelId", "C1"), Fixtures.resolved("a"))));
    assertThat(slack.requests())
        .map(Sink.Request::target)
        .containsExactly("/chat.update", "/chat.postMessage");
    assertThat(slack.requests().getFirst().json()).containsEntry("attachments", List.of());
    assertThat(last().path("thread_ts").asText()).isEqualTo("1.2");
    assertThat(last().path("blocks")).hasSize(1);
  }

  @Test
  void rejectedOrFailingBlocksFallBackToTheAttachment() throws Exception {
    slack.then(
        INVALID, OK, Sink.text(400, "invalid_blocks"), OK, Sink.text(400, "never_seen_before"), OK);
    for (String cause : List.of("/blocks/0", "400", "never_seen_before", "template_error")) {
      Notifier notifier =
          notifier(
              cause.equals("template_error") ? BLOCKS.replace("404", "'{{ .Missing }}'") : BLOCKS);
      assertThat(notifier.send(SendRequest.first(Fixtures.group(1, "x"))))
          .isInstanceOf(SendResult.Delivered.class);
      assertThat(last().at("/attachments/0/title").asText()).startsWith("[FIRING:1]");
      assertThat(last().at("/attachments/1/blocks/0/elements")).hasSize(4);
      assertThat(Fixtures.degradations(notifier)).contains(cause);
    }
  }

  @Test
  void theShippedExampleRendersWithoutDegradation() throws Exception {
    slack.then(BlockKitTest::validating);
    String example = Files.readString(Path.of("../config/examples/slack/alertmanager.yml"));
    Notifier notifier =
        notifier(
            example
                .substring(example.lastIndexOf("send_resolved"))
                .replaceAll("(?m)^ {8}", "")
                .replace("buttons:", "buttons:\n  signing_secret: s"));
    notifier.send(
        SendRequest.first(Fixtures.notification(Fixtures.firing("a"), Fixtures.resolved("b"))));
    assertThat(slack.request().body())
        .contains(
            "#a30200", "Firing: HighCPU", "CPU high on a", "instance=a", "1 firing, 1 resolved");
    assertThat(Fixtures.degradations(notifier)).isEmpty();
  }

  @Test
  void invalidSettingsAreReportedWithTheirLines() {
    assertThat(
            Fixtures.problems(
                new SlackKind(),
                """
                blocks:
                - {type: sektion}
                - {type: header, text: {type: mrkdwn, text: x}}
                - {type: section, txet: x, for_each: label}
                - divider
                buttons: {silence: [0s, soon], allowed_users: ['@ops']}
                """))
        .contains(
            ":2: blocks[0].type",
            ":3: blocks[1].text.type",
            ":4: blocks[2].txet",
            ":4: blocks[2].for_each",
            ":5: blocks[3]",
            ":6: buttons: buttons need signing_secret",
            "positive duration",
            "soon",
            "member IDs");
  }

  private SlackClick click(String responseUrl) {
    return new SlackClick(
        "U1",
        "oncall",
        "buttons",
        SlackButtons.ACKNOWLEDGE,
        new AlertReference.Listed(Set.of(), Long.MAX_VALUE),
        Secret.of(responseUrl),
        Json.object(
            """
            {"blocks": [{"type": "image", "image_bytes": 1}, {"block_id": "buttons"}]}
            """));
  }

  @Test
  void aResponseIsRetriedAndThenPostedAsANewMessageButNeverToAnotherServer() throws Exception {
    var responder =
        new SlackResponder(
            Fixtures.defaults(Map.of()), HttpSettings.DEFAULT, Secret.of(slack.url()));
    var pauses = new ArrayList<Duration>();
    slack.then(Sink.reply(429, "Retry-After: 7\r\n", "rate_limited"), INVALID, OK);
    responder.confirm(click(slack.url()), "Done", Fixtures.NOW, pauses::add);
    assertThat(pauses).containsExactly(Duration.ofSeconds(7));
    assertThat(slack.requests())
        .map(request -> request.json().get("replace_original"))
        .containsExactly(true, true, false);
    assertThat(slack.requests().getFirst().body())
        .contains("Done by")
        .doesNotContain("image_bytes");
    try (var other = new Sink(OK)) {
      assertThat(responder.reject(click(other.url()), "No", pauses::add))
          .isInstanceOf(SendResult.Refused.class);
      assertThat(other.requests()).isEmpty();
    }
  }

  @Test
  void oneTemplateRendersAllBlocksWithinTheSameLimits() throws Exception {
    slack.then(BlockKitTest::validating);
    notifier(ONE_TEMPLATE).send(SendRequest.first(Fixtures.group(1, "\"{{ .Status }}\n")));
    assertThat(last().at("/blocks/1/text/text").textValue()).isEqualTo("\"{{ .Status }}\n");
    assertThat(last().has("attachments")).isFalse();
    notifier(ONE_TEMPLATE).send(SendRequest.first(Fixtures.group(60, "x".repeat(4_000))));
    assertThat(last().at("/blocks/47").toString()).contains("and 14 more blocks");
    assertThat(last().at("/blocks/48").toString()).contains("Acknowledge");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "[]", "[1]", "[null]", "{}", "[{\"type\": \"a\"b\"}]"})
  void aTemplateThatRendersNoListOfBlocksFallsBackToTheAttachment(String output) throws Exception {
    slack.then(OK);
    Notifier notifier = notifier("blocks: '{{ .CommonAnnotations.description }}'");
    notifier.send(SendRequest.first(Fixtures.group(1, output)));
    assertThat(last().at("/attachments/0/title").asText()).startsWith("[FIRING:1]");
    assertThat(Fixtures.degradations(notifier)).contains("blocks");
  }

  @Test
  void theBareNameOfATemplateIsRefused() {
    assertThat(Fixtures.problems(new SlackKind(), "{app_token: t, blocks: slack.blocks}"))
        .contains("or a template that renders one");
  }
}
