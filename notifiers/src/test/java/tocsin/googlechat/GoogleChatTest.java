package tocsin.googlechat;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.alert.Alert;
import tocsin.http.Sink;
import tocsin.integration.Fixtures;
import tocsin.integration.Json;
import tocsin.labels.Labels;
import tocsin.notify.Notification;
import tocsin.notify.Notifier;
import tocsin.notify.SendContext;
import tocsin.notify.SendRequest;
import tocsin.notify.SendResult;
import tocsin.receipt.Urgency;

final class GoogleChatTest {
  private static Notifier chat(Sink sink) {
    return Fixtures.read(
        new GoogleChatKind(),
        Map.of(),
        "{webhook_url: '%s/messages?key=k&token=t'}".formatted(sink.url()));
  }

  private static Notification keyed(String idempotencyKey, Map<String, String> data, Alert alert) {
    return new Notification(
        "{}:{}",
        "chat",
        Labels.EMPTY,
        Labels.EMPTY,
        List.of(alert),
        "",
        Fixtures.NOW,
        data,
        idempotencyKey);
  }

  @ParameterizedTest
  @CsvSource({"NEW,false,later", "ACKNOWLEDGED,true,later", "ACKNOWLEDGED,false,first"})
  void aNewAlertOrAStepStartsAThread(Urgency urgency, boolean isStep, String thread)
      throws Exception {
    Alert alert = Fixtures.firing("a");
    var request =
        new SendRequest(
            keyed("later", Map.of("threadKey", "first"), alert),
            new SendContext(Map.of(alert.fingerprint(), urgency), isStep, 0, 0),
            List.of(),
            Map.of());
    try (var sink = new Sink(Sink.json(200, "{}"))) {
      SendResult result = chat(sink).send(request);

      assertThat(sink.requests().getFirst().json().get("thread"))
          .isEqualTo(Map.of("threadKey", thread));
      assertThat(((SendResult.Delivered) result).receiverData()).containsEntry("threadKey", thread);
    }
  }

  @Test
  void aResolutionIsAReplyInTheGroupsThread() throws Exception {
    try (var sink = new Sink(Sink.json(200, "{}"))) {
      var first =
          (SendResult.Delivered)
              chat(sink).send(SendRequest.first(keyed("one", Map.of(), Fixtures.firing("a"))));
      var _ =
          chat(sink)
              .send(SendRequest.first(keyed("two", first.receiverData(), Fixtures.resolved("a"))));
      var _ = chat(sink).send(SendRequest.first(keyed("three", Map.of(), Fixtures.firing("a"))));

      assertThat(sink.requests())
          .allMatch(each ->
              each.target()
                  .equals(
                      "/messages?key=k&token=t&messageReplyOption=REPLY_MESSAGE_FALLBACK_TO_NEW_THREAD"))
          .map(each ->
              Json.text(Json.object(each.json().get("thread")), "threadKey")
                  + " "
                  + each.json().get("text"))
          .containsExactly(
              "one 🔴 [CRITICAL] HighCPU on a",
              "one ✅ [RESOLVED] HighCPU on a",
              "three 🔴 [CRITICAL] HighCPU on a");
    }
  }

  @Test
  void aRefusedCardBecomesText() throws Exception {
    try (var sink =
        new Sink(
            Sink.json(400, "{\"error\":{\"message\":\"Invalid JSON payload\"}}"),
            Sink.json(200, "{}"))) {
      Notifier chat = chat(sink);
      assertThat(chat.send(SendRequest.first(Fixtures.notification(Fixtures.firing("a")))))
          .isInstanceOf(SendResult.Delivered.class);
      assertThat(sink.requests().getLast().body())
          .contains("CPU high on a", "threadKey")
          .doesNotContain("cardsV2");
      assertThat(Fixtures.degradations(chat)).contains("without its card: Invalid JSON payload");
    }
  }
}
