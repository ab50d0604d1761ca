package tocsin.slack;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.FieldNamingPolicy;
import com.google.gson.GsonBuilder;
import com.slack.api.methods.request.chat.ChatPostMessageRequest;
import com.slack.api.model.block.ContextBlock;
import com.slack.api.model.block.ContextBlockElement;
import com.slack.api.model.block.HeaderBlock;
import com.slack.api.model.block.LayoutBlock;
import com.slack.api.model.block.SectionBlock;
import com.slack.api.model.block.composition.TextObject;
import com.slack.api.model.block.element.BlockElement;
import com.slack.api.util.json.GsonBlockElementFactory;
import com.slack.api.util.json.GsonContextBlockElementFactory;
import com.slack.api.util.json.GsonLayoutBlockFactory;
import com.slack.api.util.json.GsonTextObjectFactory;
import com.slack.api.util.json.UnknownPropertyDetectionAdapterFactory;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.alert.Alert;
import tocsin.http.Sink;
import tocsin.integration.Fixtures;
import tocsin.layout.ExampleAlerts;
import tocsin.layout.Message;
import tocsin.notify.Notification;
import tocsin.notify.Notifier;
import tocsin.notify.SendRequest;
import tocsin.notify.SendResult;

final class SlackLayoutTest {
  private static final Notification PODS = ExampleAlerts.ALL.get("pods");

  private static String send(String fields, Notification about, Sink.Reply... replies)
      throws Exception {
    try (var sink = replies.length == 0 ? new Sink(Sink.text(200, "ok")) : new Sink(replies)) {
      Notifier slack =
          Fixtures.read(
              new SlackKind(),
              Fixtures.withTemplates(),
              "{layout: tocsin, api_url: '%s', %s}".formatted(sink.url(), fields));
      assertThat(ExampleAlerts.withTrends(slack).send(SendRequest.first(about)))
          .isInstanceOf(SendResult.Delivered.class);
      return sink.requests().getLast().body();
    }
  }

  /// Slack's library refuses unknown fields. Its own set-up of these adapters needs its HTTP
  /// client.
  private static ChatPostMessageRequest parse(String body) {
    return new GsonBuilder()
        .setFieldNamingPolicy(FieldNamingPolicy.LOWER_CASE_WITH_UNDERSCORES)
        .registerTypeAdapter(LayoutBlock.class, new GsonLayoutBlockFactory(true))
        .registerTypeAdapter(TextObject.class, new GsonTextObjectFactory(true))
        .registerTypeAdapter(ContextBlockElement.class, new GsonContextBlockElementFactory(true))
        .registerTypeAdapter(BlockElement.class, new GsonBlockElementFactory(true))
        .registerTypeAdapterFactory(new UnknownPropertyDetectionAdapterFactory())
        .create()
        .fromJson(body, ChatPostMessageRequest.class);
  }

  private static List<TextObject> texts(ChatPostMessageRequest message) {
    return message.getBlocks().stream()
        .<TextObject>flatMap(block ->
            switch (block) {
              case HeaderBlock header -> Stream.of(header.getText());
              case SectionBlock section -> Stream.of(section.getText());
              case ContextBlock context ->
                  context.getElements().stream().map(TextObject.class::cast);
              default -> throw new AssertionError(block);
            })
        .toList();
  }

  @Test
  void everyMessageIsWithinSlacksLimits() throws Exception {
    for (var each : ExampleAlerts.ALL.entrySet()) {
      var message = parse(send("", each.getValue()));
      List<String> texts = texts(message).stream().map(TextObject::getText).toList();
      assertThat(message.getBlocks()).hasSizeBetween(3, 48);
      assertThat(texts.getFirst()).hasSizeLessThanOrEqualTo(150);
      assertThat(texts).allSatisfy(text -> assertThat(text).hasSizeBetween(1, 3_000));
      assertThat(String.join("", texts).length()).as(each.getKey()).isLessThan(13_000);
    }
  }

  @Test
  void anAlertsTextIsNoMarkup() throws Exception {
    var message = parse(send("link_names: true", ExampleAlerts.ALL.get("hostile")));
    assertThat(message.getText()).doesNotContain("<", "@here");
    assertThat(texts(message))
        .filteredOn(text -> text.getType().equals("mrkdwn"))
        .isNotEmpty()
        .allSatisfy(text ->
            assertThat(text.getText())
                .doesNotContain("<!channel", " @here", "<https://evil", "javascript", "data:"));
  }

  @Test
  void itSaysWhatIsWrongAndWhatToDo() throws Exception {
    var message = parse(send("", PODS));
    assertThat(message.getText())
        .startsWith("[WARNING] KubePodCrashLooping on api-6d5f7c9b8-k8wzt");
    assertThat(texts(message).toString())
        .containsSubsequence(
            "keeps restarting",
            "*New (2)*",
            "k8wzt waits",
            "█ Now",
            "x2x9q waits",
            "*Resolved (1)*",
            "<https://runbooks.example.org/crash?a=1&amp;b=2|Runbook>",
            "|Acknowledge>",
            "|Silence>");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "title: MINE",
        "title_link: 'http://MINE'",
        "pretext: MINE",
        "text: MINE",
        "fallback: MINE",
        "message_text: MINE",
        "color: good, message_text: MINE",
        "color: MINE",
        "footer: MINE",
        "callback_id: MINE",
        "image_url: MINE",
        "thumb_url: MINE",
        "username: MINE",
        "fields: [{title: a, value: MINE}]",
        "actions: [{type: button, text: MINE, url: u}]",
        "buttons: {signing_secret: s}, title: MINE"
      })
  void aFieldOfTheUsersWins(String field) throws Exception {
    String body = send(field, PODS);
    assertThat(parse(body).toString()).contains("MINE", "|Silence>");
    assertThat(body.contains("keeps restarting")).isEqualTo(!field.startsWith("text"));
  }

  @Test
  void theUsersBlocksReplaceItUnlessTheyFail() throws Exception {
    String blocks = "blocks: [{type: section, text: {type: mrkdwn, text: '%s'}}]";
    assertThat(texts(parse(send(blocks.formatted("mine"), PODS))))
        .extracting(TextObject::getText)
        .containsExactly("mine");
    assertThat(send(blocks.formatted("{{ .Nothing }}"), PODS)).contains("keeps restarting");
    assertThat(send("text: '{{ .Nothing }}'", PODS)).contains("keeps restarting");
  }

  @Test
  void refusedBlocksBecomePlainText() throws Exception {
    assertThat(send("", PODS, Sink.text(400, "invalid_blocks"), Sink.text(200, "ok")))
        .contains("keeps restarting")
        .doesNotContain("blocks");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"title: T", "title: T, text: X", "text: X", "title: T, text: X, color: '#000000'"})
  void theStatusShowsBesideTheUsersFields(String fields) throws Exception {
    Alert alert = ExampleAlerts.firing("alertname=A severity=warning");
    assertThat(parse(send(fields, Fixtures.notification(alert))).toString())
        .contains("🟠")
        .doesNotContain("✅");
    assertThat(parse(send(fields, Fixtures.notification(alert.endingAt(Fixtures.NOW)))).toString())
        .contains("✅")
        .doesNotContain("🟠");
  }

  @Test
  void thePushTextNamesTheAlertWhateverTheUsersTitleSays() throws Exception {
    assertThat(parse(send("title: T", PODS)).getText())
        .startsWith("🟠 T · [WARNING] KubePodCrashLooping");
  }

  @Test
  void theUsersTextKeepsItsAttachmentAndAddressesStayLinks() throws Exception {
    var attachment =
        parse(send("text: 'See https://wiki.example/a'", PODS)).getAttachments().getFirst();
    assertThat(attachment.getText()).isEqualTo("See https://wiki.example/a");
    assertThat(attachment.getColor()).isEqualTo(Message.Tone.WARNING.colour());
    assertThat(attachment.getTitle()).contains("[WARNING] KubePodCrashLooping");

    assertThat(
            texts(
                    parse(
                        send(
                            "pretext: 'See https://wiki.example/a, or" + " <https://b.example|b>'",
                            PODS)))
                .getFirst()
                .getText())
        .isEqualTo("See <https://wiki.example/a>, or <https://b.example|b>");
  }
}
