package tocsin.notify;

import java.util.List;
import java.util.Map;
import tocsin.alert.Alert;
import tocsin.receipt.Urgency;

/// One attempt to send a notification. Only the notification is stored; the other fields are
/// derived again for each attempt.
///
/// @param recipients the only ones to send it to; empty for all
/// @param traceHeaders the W3C trace context of the attempt; empty without tracing
public record SendRequest(
    Notification notification,
    SendContext context,
    List<String> recipients,
    Map<String, String> traceHeaders) {
  /// A request to all recipients, for whom every alert is new, as for a test or a preview.
  public static SendRequest first(Notification notification) {
    return new SendRequest(notification, SendContext.FIRST, List.of(), Map.of());
  }

  /// How much a firing alert needs the recipient.
  public Urgency urgency(Alert alert) {
    return context.urgency().getOrDefault(alert.fingerprint(), Urgency.NEW);
  }

  /// Whether the request is meant for one of the integration's recipients.
  public boolean isFor(String recipient) {
    return recipients.isEmpty() || recipients.contains(recipient);
  }

  /// A copy with a trace context.
  public SendRequest withTraceHeaders(Map<String, String> headers) {
    return new SendRequest(notification, context, recipients, Map.copyOf(headers));
  }
}
