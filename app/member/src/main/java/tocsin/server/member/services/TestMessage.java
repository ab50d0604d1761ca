package tocsin.server.member.services;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.notify.Notification;

/// A test notification. It is clearly marked and has its own group, so it cannot affect a real
/// incident.
final class TestMessage {
  private static final String REASON = "test";

  private TestMessage() {}

  static Notification firing(String receiver, Instant now) {
    Alert alert = alert(receiver, now, now.plus(Duration.ofMinutes(5)));
    return message(receiver, alert, now, Map.of());
  }

  /// Its resolved notification.
  static Notification resolved(String receiver, Instant now, Map<String, String> receiverData) {
    return message(receiver, alert(receiver, now, now), now, receiverData);
  }

  private static Alert alert(String receiver, Instant start, Instant end) {
    return new Alert(
        Labels.of(
            Map.of("alertname", "TocsinReceiverTest", "severity", "none", "tocsin_test", "true")),
        Labels.of(
            Map.of(
                "summary",
                "TEST: this is a test of the receiver " + receiver,
                "description",
                "This is a test notification from Tocsin. No action is needed.")),
        start,
        end,
        start,
        "",
        false);
  }

  private static Notification message(
      String receiver, Alert alert, Instant now, Map<String, String> receiverData) {
    String key = "{}:{tocsin_test=\"" + now.toEpochMilli() + "\"}";
    return new Notification(
        key,
        receiver,
        Labels.of("alertname", "TocsinReceiverTest"),
        Labels.EMPTY,
        List.of(alert),
        REASON,
        now,
        receiverData,
        key);
  }
}
