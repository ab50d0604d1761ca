package tocsin.slack;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.http.Sink;
import tocsin.integration.Fixtures;
import tocsin.integration.Json;
import tocsin.notify.Notifier;
import tocsin.notify.SendRequest;
import tocsin.notify.SendResult;
import tocsin.notify.SendResult.Delivered;
import tocsin.notify.SendResult.FailureReason;
import tocsin.notify.SendResult.Refused;
import tocsin.notify.SendResult.Retryable;

final class SlackTest {
  private static final Map<String, String> THREAD_DATA =
      Map.of("threadTs", "1.2", "channelId", "C042", "channelName", "#ops");

  private static Notifier notifier(String url) {
    return Fixtures.read(
        new SlackKind(),
        Map.of(),
        "{api_url: '" + url + "/services/secret-token', channel: '#ops'}");
  }

  private static Sink.Reply success() {
    return Sink.text(200, "ok");
  }

  private static Notifier bot(String url, String more) {
    return Fixtures.read(
        new SlackKind(),
        Map.of(),
        "{app_token: secret-token, app_url: '"
            + url
            + "/api/chat.postMessage', "
            + "channel: '#ops'"
            + more
            + "}");
  }

  @Test
  void theDefaultMessageIsUpstreams() throws InterruptedException {
    try (var sink = new Sink(success())) {
      notifier(sink.url()).send(SendRequest.first(Fixtures.notification(Fixtures.firing("a"))));
      assertThat(sink.request().target()).isEqualTo("/services/secret-token");
      assertThat(sink.request().header("Content-Type")).isEqualTo("application/json");
      assertThat(sink.request().json())
          .isEqualTo(
              Json.object(
                  """
                  {"channel":"#ops","username":"<slack.default.username>",
                   "icon_emoji":"<slack.default.iconemoji>",
                   "icon_url":"<slack.default.iconurl>",
                   "attachments":[{"title":"<slack.default.title>",
                    "title_link":"<slack.default.titlelink>",
                    "pretext":"<slack.default.pretext>",
                    "text":"<slack.default.text>",
                    "fallback":"<slack.default.fallback>",
                    "callback_id":"<slack.default.callbackid>",
                    "footer":"<slack.default.footer>",
                    "color":"<slack.default.color>",
                    "mrkdwn_in":["fallback","pretext","text"]}]}
                  """));
    }
  }

  private static final String EVERY_FIELD =
      """
      channel: '#{{ team }}'
      username: u
      color: '{{ status }}'
      title: <t>
      title_link: l
      pretext: p
      text: x
      message_text: m
      fallback: f
      callback_id: c
      footer: o
      icon_emoji: ':e:'
      icon_url: i
      image_url: im
      thumb_url: th
      link_names: true
      short_fields: true
      mrkdwn_in: [text]
      fields:
        - {title: a, value: b}
        - {title: c, value: d, short: false}
      actions:
        - {type: button, text: go, url: http://u, style: s, name: dropped}
        - type: button
          text: ask
          name: n
          value: v
          confirm: {text: sure, title: t, ok_text: y, dismiss_text: n}
      """;

  private static final String EVERY_FIELD_SENT =
      """
      {"channel":"#sre","username":"u","icon_emoji":":e:","icon_url":"i",\
      "link_names":true,"text":"m","attachments":[{\
      "title":"\\u003ct\\u003e","title_link":"l","pretext":"p","text":"x",\
      "fallback":"f","callback_id":"c","fields":[\
      {"title":"a","value":"b","short":true},\
      {"title":"c","value":"d","short":false}],"actions":[\
      {"type":"button","text":"go","url":"http://u","style":"s"},\
      {"type":"button","text":"ask","name":"n","value":"v","confirm":{\
      "text":"sure","title":"t","ok_text":"y","dismiss_text":"n"}}],\
      "image_url":"im","thumb_url":"th","footer":"o","color":"firing",\
      "mrkdwn_in":["text"]}]}
      """;

  @Test
  void everyFieldIsSent() throws InterruptedException {
    try (var sink = new Sink(success())) {
      Fixtures.read(new SlackKind(), Map.of("slack_api_url", sink.url() + "/global"), EVERY_FIELD)
          .send(SendRequest.first(Fixtures.notification(Fixtures.firing("a"))));
      assertThat(sink.request().target()).isEqualTo("/global");
      assertThat(sink.request().body()).isEqualTo(EVERY_FIELD_SENT);
    }
  }

  @Test
  void aWebhookResponseOtherThanOkIsAFailure() throws InterruptedException {
    try (var sink = new Sink(Sink.text(200, "no_text"))) {
      SendResult delivery =
          notifier(sink.url()).send(SendRequest.first(Fixtures.notification(Fixtures.firing("a"))));
      assertThat(((Refused) delivery).cause())
          .isEqualTo("channel \"#ops\": received an error response from Slack: no_text");
    }
  }

  @Test
  void rocketChatResponsesAreUnderstood() throws InterruptedException {
    try (var sink = new Sink(Sink.json(200, "{\"success\":true}"))) {
      assertThat(
              notifier(sink.url())
                  .send(SendRequest.first(Fixtures.notification(Fixtures.firing("a")))))
          .isInstanceOf(Delivered.class);
    }
    try (var sink = new Sink(Sink.json(200, "{\"success\":false,\"error\":\"no\"}"))) {
      assertThat(
              notifier(sink.url())
                  .send(SendRequest.first(Fixtures.notification(Fixtures.firing("a")))))
          .isInstanceOf(Refused.class);
    }
  }

  @Test
  void aBotStoresTheMessageId() throws InterruptedException {
    try (var sink = new Sink(Sink.json(200, "{\"ok\":true,\"ts\":\"1.2\",\"channel\":\"C042\"}"))) {
      SendResult delivery =
          bot(sink.url(), ", update_message: true")
              .send(SendRequest.first(Fixtures.notification(Fixtures.firing("a"))));
      assertThat(delivery).isEqualTo(new Delivered(THREAD_DATA, "ok"));
      assertThat(sink.request().header("Authorization")).isEqualTo("Bearer secret-token");
      assertThat(sink.request().json()).doesNotContainKeys("ts", "thread_ts");
    }
  }

  @Test
  void aBotUpdatesItsMessage() throws InterruptedException {
    try (var sink = new Sink(Sink.json(200, "{\"ok\":true,\"ts\":\"1.2\",\"channel\":\"C042\"}"))) {
      SendResult delivery =
          bot(sink.url(), ", update_message: true")
              .send(SendRequest.first(Fixtures.notification(THREAD_DATA, Fixtures.resolved("a"))));
      assertThat(delivery).isEqualTo(new Delivered(THREAD_DATA, "ok"));
      assertThat(sink.request().target()).isEqualTo("/api/chat.update");
      assertThat(sink.request().json()).containsEntry("ts", "1.2").containsEntry("channel", "C042");
    }
  }

  @Test
  void aBotRepliesInTheThread() throws InterruptedException {
    try (var sink = new Sink(Sink.json(200, "{\"ok\":true,\"ts\":\"9.9\",\"channel\":\"C042\"}"))) {
      SendResult delivery =
          bot(sink.url(), ", thread_replies: true")
              .send(SendRequest.first(Fixtures.notification(THREAD_DATA, Fixtures.resolved("a"))));
      assertThat(delivery).isEqualTo(new Delivered(THREAD_DATA, "ok"));
      assertThat(sink.request().target()).isEqualTo("/api/chat.postMessage");
      assertThat(sink.request().json())
          .containsEntry("thread_ts", "1.2")
          .containsEntry("channel", "C042");
    }
  }

  @Test
  void orBoth() throws InterruptedException {
    try (var sink = new Sink(Sink.json(200, "{\"ok\":true,\"ts\":\"9.9\",\"channel\":\"C042\"}"))) {
      bot(sink.url(), ", update_message: true, thread_replies: true")
          .send(SendRequest.first(Fixtures.notification(THREAD_DATA, Fixtures.resolved("a"))));
      assertThat(sink.requests())
          .extracting(Sink.Request::target)
          .containsExactly("/api/chat.update", "/api/chat.postMessage");
    }
  }

  @ParameterizedTest
  @CsvSource({"false, 200, - 1.2", "true, 200, - 1.2 - 1.2", "true, 429, - 1.2 - 1.2"})
  void updatesInAThreadBeginWithACopyIfTheMessageWillBeEdited(
      boolean update, int second, String threads) throws InterruptedException {
    String posted = "{\"ok\":true,\"ts\":\"1.2\",\"channel\":\"C042\"}";
    try (var sink =
        new Sink(
            Sink.json(200, posted),
            Sink.json(second, posted.replace("1.2", "9.9")),
            Sink.json(200, posted))) {
      var bot = bot(sink.url(), ", post_updates_to_thread: true, update_message: " + update);
      var first =
          (Delivered) bot.send(SendRequest.first(Fixtures.notification(Fixtures.firing("a"))));
      bot.send(
          SendRequest.first(Fixtures.notification(first.receiverData(), Fixtures.resolved("a"))));
      assertThat(sink.requests())
          .map(each -> each.json().getOrDefault("thread_ts", "-").toString())
          .containsExactly(threads.split(" "));
      assertThat(Fixtures.degradations(bot).contains("copied")).isEqualTo(second != 200);
    }
  }

  @Test
  void aDeletedMessageIsPostedAgain() throws InterruptedException {
    try (var sink =
        new Sink(
            Sink.json(200, "{\"ok\":false,\"error\":\"message_not_found\"}"),
            Sink.json(200, "{\"ok\":true,\"ts\":\"3.4\",\"channel\":\"C042\"}"))) {
      SendResult delivery =
          bot(sink.url(), ", update_message: true")
              .send(SendRequest.first(Fixtures.notification(THREAD_DATA, Fixtures.firing("a"))));
      assertThat(((Delivered) delivery).receiverData()).containsEntry("threadTs", "3.4");
      assertThat(sink.requests().getLast().target()).isEqualTo("/api/chat.postMessage");
      assertThat(sink.requests().getLast().json())
          .containsEntry("channel", "#ops")
          .doesNotContainKey("ts");
    }
  }

  private static Sink.Reply error(String name) {
    return Sink.json(200, "{\"ok\":false,\"error\":\"" + name + "\"}");
  }

  @ParameterizedTest
  @CsvSource({
    "thread_replies, restricted_action_thread_locked",
    "thread_replies, cannot_reply_to_message",
    "thread_replies, never_seen_before",
    "update_message, block_mismatch",
    "update_message, never_seen_before"
  })
  void aRefusedFollowUpBecomesANewMessage(String setting, String error)
      throws InterruptedException {
    try (var sink = new Sink(error(error), Sink.json(200, "{\"ok\":true}"))) {
      assertThat(
              bot(sink.url(), ", " + setting + ": true")
                  .send(
                      SendRequest.first(Fixtures.notification(THREAD_DATA, Fixtures.firing("a")))))
          .isInstanceOf(Delivered.class);
      assertThat(sink.requests().getLast().json())
          .containsKey("attachments")
          .doesNotContainKeys("ts", "thread_ts");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "update_failed",
        "team_added_to_org",
        "external_channel_migrating",
        "org_login_required"
      })
  void aTemporaryErrorIsRetriedWithoutASecondMessage(String error) throws InterruptedException {
    try (var sink = new Sink(error(error))) {
      assertThat(
              bot(sink.url(), ", update_message: true")
                  .send(
                      SendRequest.first(Fixtures.notification(THREAD_DATA, Fixtures.firing("a")))))
          .isInstanceOf(Retryable.class);
      assertThat(sink.requests()).hasSize(1);
    }
  }

  @Test
  void aRefusedAttachmentBecomesTheSummary() throws InterruptedException {
    try (var sink =
        new Sink(error("attachment_payload_limit_exceeded"), Sink.json(200, "{\"ok\":true}"))) {
      assertThat(
              bot(sink.url(), "")
                  .send(SendRequest.first(Fixtures.notification(Fixtures.firing("a")))))
          .isInstanceOf(Delivered.class);
      assertThat(sink.requests().getLast().json()).containsOnlyKeys("channel", "text");
      assertThat(sink.requests().getLast().body()).contains("[FIRING:1] HighCPU");
    }
  }

  @Test
  void slackErrorsAreClassified() throws InterruptedException {
    try (var sink =
        new Sink(
            Sink.json(200, "{\"ok\":false,\"error\":\"ratelimited\"}"),
            Sink.json(200, "{\"ok\":false,\"error\":\"invalid_auth\"}"),
            Sink.json(200, "{\"ok\":false,\"error\":\"channel_not_found\"}"),
            Sink.json(200, "<html>"))) {
      Notifier bot = bot(sink.url(), "");
      var about = Fixtures.notification(Fixtures.firing("a"));
      assertThat(((Retryable) bot.send(SendRequest.first(about))).reason())
          .isEqualTo(FailureReason.RATE_LIMITED);
      assertThat(((Refused) bot.send(SendRequest.first(about))).reason())
          .isEqualTo(FailureReason.AUTH_ERROR);
      assertThat(((Refused) bot.send(SendRequest.first(about))).reason())
          .isEqualTo(FailureReason.CLIENT_ERROR);
      assertThat(bot.send(SendRequest.first(about))).isInstanceOf(Retryable.class);
    }
  }

  @Test
  void invalidSettingsAreReportedWithTheirLines() {
    assertThat(Fixtures.problems(new SlackKind(), "{channel: x}"))
        .contains("no Slack API URL nor App token set either inline or in a file");
    assertThat(Fixtures.problems(new SlackKind(), "{api_url: 'ftp://x'}"))
        .contains("alertmanager.yml:1: api_url: unsupported scheme");
    assertThat(Fixtures.problems(new SlackKind(), "{api_url: http://x, app_token: y}"))
        .contains(
            "at most one of api_url/api_url_file & app_token/app_token_file must be"
                + " configured");
    assertThat(Fixtures.problems(new SlackKind(), "{api_url: http://x, update_message: true}"))
        .contains("update_message can only be used".substring(15));
    assertThat(
            Fixtures.problems(
                new SlackKind(),
                """
                api_url: http://x
                fields:
                - {value: x}
                actions:
                - {type: x}
                """))
        .contains("alertmanager.yml:3")
        .contains("missing title in Slack field configuration")
        .contains("missing text in Slack action configuration")
        .contains("missing name or url in Slack action configuration");
    assertThat(Fixtures.problems(new SlackKind(), "{api_url: http://x, chanel: x}"))
        .contains("unknown field \"chanel\" in slack_config");
  }

  /// Slack echoes the message, so a success response can be large.
  @Test
  void aLongResponseIsReadCompletely() throws InterruptedException {
    String response =
        "{\"message\":\"%s\",\"ok\":true,\"ts\":\"1.2\",\"channel\":\"C042\"}"
            .formatted("x".repeat(100_000));
    try (var sink = new Sink(Sink.json(200, response))) {
      SendResult delivery =
          bot(sink.url(), "").send(SendRequest.first(Fixtures.notification(Fixtures.firing("a"))));
      assertThat(delivery).isInstanceOf(Delivered.class);
    }
  }
}
