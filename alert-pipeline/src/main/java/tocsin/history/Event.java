package tocsin.history;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tocsin.history.detail.Detail;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.reason.Description;

/// One step in the life of one or more alerts.
///
/// @param labels the alert's labels if it was received, updated, resolved or expired; otherwise
///   empty
/// @param group the group key, or empty
/// @param receiver the receiver, or for a delivery its integration: `pager/webhook[0]`
/// @param detail the text of `description` as its member wrote it, without secrets; only for people
/// @param description the typed form of `detail`
public record Event(
    Instant at,
    Kind kind,
    List<Fingerprint> alerts,
    Labels labels,
    String group,
    String receiver,
    String detail,
    EventData data,
    Description description) {
  /// In a storm, one group can hold every alert.
  static final int MAX_ALERTS = 10_000;

  /// Copies the list, and truncates it if it is too long.
  public Event {
    if (alerts.size() > MAX_ALERTS) {
      detail = detail + " (and " + (alerts.size() - MAX_ALERTS) + " more alerts)";
      alerts = alerts.subList(0, MAX_ALERTS);
    }
    alerts = List.copyOf(alerts);
  }

  /// An event whose detail is only text. Readers with a scope do not see that text.
  public Event(
      Instant at,
      Kind kind,
      List<Fingerprint> alerts,
      Labels labels,
      String group,
      String receiver,
      String detail,
      EventData data) {
    this(at, kind, alerts, labels, group, receiver, detail, data, new Detail.Unknown(detail));
  }

  /// An event whose detail is derived from its description.
  public Event(
      Instant at,
      Kind kind,
      List<Fingerprint> alerts,
      Labels labels,
      String group,
      String receiver,
      Description description,
      EventData data) {
    this(at, kind, alerts, labels, group, receiver, description.text(), data, description);
  }

  /// An event without structured data.
  public Event(
      Instant at,
      Kind kind,
      List<Fingerprint> alerts,
      Labels labels,
      String group,
      String receiver,
      String detail) {
    this(at, kind, alerts, labels, group, receiver, detail, EventData.Marker.NONE);
  }

  /// An event of one alert, outside any group.
  public static Event of(Instant at, Kind kind, Labels alert, String detail) {
    return new Event(at, kind, List.of(alert.fingerprint()), alert, "", "", detail);
  }

  /// An event of one alert, outside any group, with a typed detail.
  public static Event of(Instant at, Kind kind, Labels alert, Description description) {
    return new Event(
        at, kind, List.of(alert.fingerprint()), alert, "", "", description, EventData.Marker.NONE);
  }

  /// An event of a group.
  public static Event of(
      Instant at,
      Kind kind,
      List<Fingerprint> alerts,
      String group,
      String receiver,
      Description description) {
    return new Event(
        at, kind, alerts, Labels.EMPTY, group, receiver, description, EventData.Marker.NONE);
  }

  /// Whether it may concern more alerts than it lists.
  public boolean mayOmitAlerts() {
    return alerts.size() == MAX_ALERTS;
  }

  /// Returns a copy with structured data.
  public Event with(EventData other) {
    return new Event(at, kind, alerts, labels, group, receiver, detail, other, description);
  }

  /// Returns a copy that lists only one of its alerts.
  public Event only(Fingerprint alert) {
    return only(alert, firing().contains(alert));
  }

  /// The same for a caller that knows whether the alert is among the [#firing] ones.
  public Event only(Fingerprint alert, boolean isFiring) {
    EventData own = data instanceof EventData.Sent ? new EventData.Sent(isFiring ? 1 : 0) : data;
    return new Event(at, kind, List.of(alert), labels, group, receiver, detail, own, description);
  }

  /// The alerts that a delivery reported as firing. For an event written by 0.1.0, all of them.
  public List<Fingerprint> firing() {
    return data instanceof EventData.Sent(int firing)
        ? alerts.subList(0, Math.clamp(firing, 0, alerts.size()))
        : alerts;
  }

  /// The alerts that a delivery reported as resolved.
  public List<Fingerprint> resolved() {
    return alerts.subList(firing().size(), alerts.size());
  }

  /// The receiver without its integration.
  public String receiverName() {
    int slash = receiver.lastIndexOf('/');
    return slash >= 0 && receiver.endsWith("]") ? receiver.substring(0, slash) : receiver;
  }

  /// What happened.
  public enum Kind {
    /// An alert started firing.
    RECEIVED("received"),
    /// The annotations of a firing alert changed.
    UPDATED("updated"),
    /// A limit rejected an alert.
    REFUSED("refused"),
    /// An alert's sender resolved it.
    RESOLVED("resolved"),
    /// An alert was not refreshed in time.
    EXPIRED("expired"),
    /// An alert joined a group.
    GROUPED("grouped"),
    /// A source alert muted it at a flush.
    INHIBITED("inhibited"),
    /// A silence muted it at a flush.
    SILENCED("silenced"),
    /// A time interval muted its group at a flush.
    TIME_MUTED("time-muted"),
    /// A responder acknowledged an alert.
    ACKNOWLEDGED("acknowledged"),
    /// An acknowledgement was withdrawn.
    UNACKNOWLEDGED("unacknowledged"),
    /// A responder added a note.
    NOTE("note"),
    /// A notification was unnecessary, or was left to a peer.
    HELD("held"),
    /// A member started an attempt.
    CLAIMED("claimed"),
    /// An integration accepted a notification.
    DELIVERED("delivered"),
    /// The notification log showed that a peer delivered a notification.
    DELIVERED_BY_PEER("told-elsewhere"),
    /// An attempt failed and will be retried.
    RETRIED("retried"),
    /// An attempt failed and will not be retried before the next flush.
    FAILED("failed"),
    /// A copy of a silence, for replays.
    SILENCE("silence"),
    /// A member could not write some events.
    EVENTS_LOST("events-lost");

    private final String word;

    Kind(String word) {
      this.word = word;
    }

    /// The name in files and in the JSON field `event`.
    public String word() {
      return word;
    }

    /// The name on pages, on the command line and in the JSON field `type`.
    public String type() {
      return this == DELIVERED_BY_PEER ? "delivered-by-peer" : word;
    }

    /// Finds a kind by either name.
    public static Optional<Kind> named(String name) {
      return Stream.of(values())
          .filter(kind -> kind.word.equals(name) || kind.type().equals(name))
          .findFirst();
    }

    /// Whether it reports a delivered notification.
    public boolean isDelivery() {
      return this == DELIVERED || this == DELIVERED_BY_PEER;
    }

    /// Whether it reports a failed attempt.
    public boolean isFailure() {
      return this == RETRIED || this == FAILED;
    }

    /// Whether it reports that alerts were left out of a notification.
    public boolean isMuting() {
      return this == INHIBITED || this == SILENCED || this == TIME_MUTED;
    }
  }
}
