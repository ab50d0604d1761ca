package tocsin.server.events;

import com.google.common.base.CaseFormat;
import java.util.Locale;

/// The kinds of event, with their fields in Alertmanager's `EventData` message.
enum EventType {
  ALERTMANAGER_STARTUP_EVENT(1),
  ALERTMANAGER_SHUTDOWN_EVENT(2),
  ALERT_CREATED(3),
  ALERT_RESOLVED(4),
  ALERT_GROUPED(5),
  NOTIFICATION(6),
  SILENCE_CREATED(7),
  SILENCE_UPDATED(8),
  SILENCE_MUTED_ALERT(9),
  INHIBITION_MUTED_ALERT(10);

  private final int field;

  EventType(int field) {
    this.field = field;
  }

  /// The value of the metric label `event_type`.
  String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  ProtoMessage wrap(ProtoMessage payload) {
    return new ProtoMessage()
        .message(field, CaseFormat.UPPER_UNDERSCORE.to(CaseFormat.LOWER_CAMEL, name()), payload);
  }
}
