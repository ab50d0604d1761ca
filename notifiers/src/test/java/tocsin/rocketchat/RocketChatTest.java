package tocsin.rocketchat;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import tocsin.http.Sink;
import tocsin.integration.Fixtures;
import tocsin.integration.Json;
import tocsin.notify.Notifier;
import tocsin.notify.SendRequest;
import tocsin.notify.SendResult;
import tocsin.notify.SendResult.Refused;

final class RocketChatTest {
  private static Notifier notifier(String url) {
    return Fixtures.read(
        new RocketChatKind(),
        Map.of(),
        "{api_url: '"
            + url
            + "/', token: secret-token, token_id: id, channel: '#ops', color: red, "
            + "fields: [{title: a, value: b}], short_fields: true, "
            + "icon_url: /avatar/bot, title_link: 'http://t', "
            + "actions: [{type: x, text: t, url: 'http://u', msg: m}]}");
  }

  private static Sink.Reply success() {
    return Sink.json(200, "{\"success\":true}");
  }

  @Test
  void aMessageIsPosted() throws InterruptedException {
    try (var sink = new Sink(success())) {
      notifier(sink.url()).send(SendRequest.first(Fixtures.notification(Fixtures.firing("a"))));
      assertThat(sink.request().json())
          .isEqualTo(
              Json.object(
                  """
                  {"channel":"#ops","emoji":"<rocketchat.default.emoji>",
                   "avatar":"/avatar/bot","attachments":[{
                   "title":"<rocketchat.default.title>","title_link":"http://t",
                   "text":"<rocketchat.default.text>","color":"red",
                   "fields":[{"short":true,"title":"a","value":"b"}],
                   "actions":[{"type":"button","text":"t","url":"http://u","is_webview":false,"msg":"m",
                   "msg_in_chat_window":false}]}]}
                  """));
    }
  }

  @Test
  void anErrorResponseIsReported() throws InterruptedException {
    try (var sink = new Sink(Sink.json(200, "{\"success\":false,\"error\":\"no room\"}"))) {
      SendResult delivery =
          notifier(sink.url()).send(SendRequest.first(Fixtures.notification(Fixtures.firing("a"))));
      assertThat(((Refused) delivery).cause())
          .isEqualTo("channel \"#ops\": error response from Rocketchat: no room");
      assertThat(sink.request().header("X-Auth-Token")).isEqualTo("secret-token");
      assertThat(sink.request().header("X-User-Id")).isEqualTo("id");
      assertThat(sink.request().target()).isEqualTo("/api/v1/chat.postMessage");
    }
  }

  @Test
  void invalidSettingsAreReported() {
    assertThat(Fixtures.problems(new RocketChatKind(), "{}"))
        .contains("no global Rocketchat TokenID set");
    assertThat(Fixtures.problems(new RocketChatKind(), "{token_id: x}"))
        .contains("no global Rocketchat Token set");
  }

  @Test
  void theMessageTextStandsBesideTheAttachment() throws Exception {
    try (var sink = new Sink(success())) {
      Fixtures.read(
              new RocketChatKind(),
              Fixtures.withTemplates(),
              "{api_url: '"
                  + sink.url()
                  + "', token: t, token_id: i, message_text: '{{ .Status }}'}")
          .send(SendRequest.first(Fixtures.group(1, "x")));
      assertThat(sink.request().json()).containsEntry("text", "firing").containsKey("attachments");
    }
  }
}
