package tocsin.telegram;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tocsin.http.Sink;
import tocsin.integration.Fixtures;
import tocsin.integration.Json;
import tocsin.notify.Notifier;
import tocsin.notify.SendRequest;
import tocsin.notify.SendResult;
import tocsin.notify.SendResult.Refused;
import tocsin.notify.SendResult.Retryable;

final class TelegramTest {
  private static Notifier notifier(String url) {
    return Fixtures.read(
        new TelegramKind(),
        Map.of(),
        "{api_url: '"
            + url
            + "', bot_token: secret-token, chat_id: -123, "
            + "message_thread_id: 7, disable_notifications: true}");
  }

  private static Sink.Reply success() {
    return Sink.json(200, "{\"ok\":true}");
  }

  @Test
  void aMessageIsSent() throws InterruptedException {
    try (var sink = new Sink(success())) {
      notifier(sink.url()).send(SendRequest.first(Fixtures.notification(Fixtures.firing("a"))));
      assertThat(sink.request().json())
          .isEqualTo(
              Json.object(
                  """
                  {"chat_id":"-123","text":"html:<telegram.default.message>","parse_mode":"HTML",
                   "disable_web_page_preview":"true","disable_notification":"true","message_thread_id":"7"}
                  """));
    }
  }

  @Test
  void theRetryDelayIsReadFromTheBody() throws InterruptedException {
    try (var sink =
        new Sink(
            Sink.json(
                429,
                "{\"ok\":false,\"description\":\"slow\","
                    + "\"parameters\":{\"retry_after\":5}}"))) {
      SendResult delivery =
          notifier(sink.url()).send(SendRequest.first(Fixtures.notification(Fixtures.firing("a"))));
      assertThat(((Retryable) delivery).pause()).isEqualTo(Duration.ofSeconds(5));
    }
  }

  @Test
  void invalidSettingsAreReported() {
    assertThat(Fixtures.problems(new TelegramKind(), "{}"))
        .contains("missing bot_token or bot_token_file on telegram_config");
    assertThat(Fixtures.problems(new TelegramKind(), "{bot_token: x}"))
        .contains("missing chat_id or chat_id_file on telegram_config");
    assertThat(Fixtures.problems(new TelegramKind(), "{bot_token: x, chat_id: 1, parse_mode: y}"))
        .contains("unknown parse_mode on telegram_config");
  }

  @Test
  void theNewIdOfAMigratedGroupIsShown() throws InterruptedException {
    String reply =
        "{\"ok\":false,\"description\":\"upgraded\",\"parameters\":{\"migrate_to_chat_id\":-1001234567890}}";
    try (var sink = new Sink(Sink.json(400, reply))) {
      assertThat(
              notifier(sink.url())
                  .send(SendRequest.first(Fixtures.notification(Fixtures.firing("a")))))
          .isInstanceOfSatisfying(
              Refused.class,
              refused -> assertThat(refused.cause()).endsWith("set chat_id to -1001234567890"));
      assertThat(sink.requests()).hasSize(2);
    }
  }

  private static Sink.Reply upgraded() {
    return Sink.json(400, "{\"ok\":false,\"parameters\":{\"migrate_to_chat_id\":-1001000000042}}");
  }

  private static Sink.Reply refusal(String description) {
    return Sink.json(400, "{\"ok\":false,\"description\":\"Bad Request: " + description + "\"}");
  }

  /// Sends a message, which must be delivered, and returns what was reported.
  private static String deliver(Sink sink) throws InterruptedException {
    Notifier notifier = notifier(sink.url());
    assertThat(notifier.send(SendRequest.first(Fixtures.notification(Fixtures.firing("a")))))
        .isInstanceOf(SendResult.Delivered.class);
    return Fixtures.degradations(notifier);
  }

  @Test
  void aMessageFollowsAnUpgradedGroup() throws InterruptedException {
    try (var sink = new Sink(upgraded(), success())) {
      assertThat(deliver(sink))
          .isEqualTo(
              "rejected_recipient: the group has a new ID, so set chat_id to -1001000000042");
      assertThat(sink.requests().getLast().body())
          .isEqualTo(sink.requests().getFirst().body().replace("-123", "-1001000000042"));
    }
  }

  @Test
  void aTopicThatTheUpgradedGroupLacksIsLeftOut() throws InterruptedException {
    try (var sink = new Sink(upgraded(), refusal("message thread not found"), success())) {
      assertThat(deliver(sink)).contains("set chat_id", "message_thread_id");
      assertThat(sink.requests().getLast().json())
          .containsEntry("chat_id", "-1001000000042")
          .doesNotContainKey("message_thread_id");
    }
  }

  @Test
  void plainTextFollowsAnUpgradedGroupToo() throws InterruptedException {
    try (var sink = new Sink(upgraded(), refusal("can't parse entities"), upgraded(), success())) {
      assertThat(deliver(sink)).contains("set chat_id", "plain text");
      assertThat(sink.requests().getLast().json())
          .containsEntry("chat_id", "-1001000000042")
          .doesNotContainKey("parse_mode");
    }
  }

  /// Without the setting, it would take 10 s.
  @Test
  @Timeout(8)
  void aRequestEndsAtItsTimeout() throws InterruptedException {
    try (var sink = new Sink(Sink.hang())) {
      Notifier notifier =
          Fixtures.read(
              new TelegramKind(),
              Map.of(),
              "{api_url: '" + sink.url() + "', bot_token: secret, chat_id: 1, timeout: 70ms}");
      assertThat(((Retryable) notifier.send(SendRequest.first(Fixtures.group(1, "x")))).cause())
          .contains("timed out");
    }
  }
}
