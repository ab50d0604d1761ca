package tocsin.incident;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import tocsin.alert.Alert;
import tocsin.duration.Instants;
import tocsin.history.Event;
import tocsin.history.EventData;
import tocsin.history.detail.Detail;
import tocsin.incident.continuity.Continuity;
import tocsin.incident.continuity.Continuity.Evidence;
import tocsin.labels.Fingerprint;

/// A responder's acknowledgement of one occurrence of an alert.
///
/// @param episode the start of that occurrence
/// @param turn orders changes: a withdrawal beats its acknowledgement, and a new acknowledgement
///   beats the withdrawal. It is [#JOINED] for an alert that has joined a taken group
/// @param until when it expires, so that a forgotten alert pages again
public record Acknowledgement(
    Instant episode,
    int turn,
    String by,
    String comment,
    Instant at,
    Instant until,
    boolean withdrawn) {
  /// Lower than any other turn, so that whatever a person does wins.
  static final int JOINED = -1;

  /// Whether the alert has it only because it joined a group that its author had taken.
  public boolean isJoined() {
    return turn == JOINED;
  }

  /// Whether it is in force for an alert.
  public boolean holds(Alert alert, Instant now) {
    return !withdrawn && !Instants.isFromFuture(at, now) && now.isBefore(until) && isFor(alert);
  }

  /// Whether the alert continues the incident that was acknowledged.
  boolean isFor(Alert alert) {
    return !Continuity.isNew(alert, episode, Evidence.ACKNOWLEDGED);
  }

  /// The author, expiry and comment as text.
  public String words() {
    return "by "
        + by
        + (isJoined() ? ", who has its group, until " : " until ")
        + until.truncatedTo(ChronoUnit.SECONDS)
        + (comment.isEmpty() ? "" : ": " + comment);
  }

  /// The history event for this change.
  public Event event(Fingerprint alert, Instant now) {
    return withdrawn
        ? about(alert, now, Event.Kind.UNACKNOWLEDGED, "by " + by)
        : about(alert, now, Event.Kind.ACKNOWLEDGED, words())
            .with(new EventData.Acknowledged(until));
  }

  private static Event about(Fingerprint alert, Instant now, Event.Kind kind, String detail) {
    return Event.of(now, kind, List.of(alert), "", "", new Detail.Quote(detail));
  }

  Acknowledgement withdraw(String who, Instant now) {
    return new Acknowledgement(episode, turn, who, comment, now, until, true);
  }
}
