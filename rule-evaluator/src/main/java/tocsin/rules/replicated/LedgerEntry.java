package tocsin.rules.replicated;

import java.time.Instant;
import tocsin.alert.EndTimes;
import tocsin.rules.RuleAlert;
import tocsin.rules.replicated.AlertTimeline.Span;

/// One incident of an alert, as its receivers know it. It is opened once and closed once.
///
/// @param id the start with which it was first sent
/// @param start its start, which a rewind can move back
/// @param openedAt when it was first sent, not counting the settle time
/// @param fromBacklog whether a rewind found it
/// @param updatedAt the update time of the message that gave it its status
public record LedgerEntry(
    Instant id,
    Instant start,
    Instant openedAt,
    boolean fromBacklog,
    Status status,
    Instant updatedAt) {
  /// What the receivers were last sent.
  public sealed interface Status {}

  public record Open() implements Status {}

  /// The fold has ended the incident at `end`, and its resolution waits until `until` at most.
  public record Held(Instant end, Instant until) implements Status {}

  /// Its resolution was sent.
  ///
  /// @param withdrawn whether a rewind showed that the alert never fired
  public record Closed(Instant end, boolean withdrawn) implements Status {}

  public static LedgerEntry of(Instant start, Status status, Instant at) {
    return new LedgerEntry(start, start, at, false, status, at);
  }

  public LedgerEntry with(Status next, Instant at) {
    return new LedgerEntry(id, start, openedAt, fromBacklog, next, at);
  }

  public LedgerEntry startingAt(Instant earlier) {
    return new LedgerEntry(id, earlier, openedAt, fromBacklog, status, updatedAt);
  }

  /// The update time of the last message that was based on a majority's samples, or changed it. The
  /// state of an alert that no longer fires can arrive before its entry is closed, and then has the
  /// time of the resolution.
  public Instant lastConfirmed(RuleAlert alert) {
    return alert
        .lastSentAt()
        .filter(sent -> RuleAlerts.isFiring(alert) && sent.isAfter(updatedAt))
        .orElse(updatedAt);
  }

  /// The end that it gets if a rewind shows that it never fired.
  public Instant withdrawnEnd() {
    return EndTimes.withdrawnEnd(start);
  }

  /// Whether it is firing for its receivers.
  public boolean isOpen() {
    return !(status instanceof Closed);
  }

  /// Whether its resolution was sent. An entry that only gave way to another has no length.
  public boolean wasResolved() {
    return status instanceof Closed closed && closed.end().isAfter(id);
  }

  /// Whether both its first message and its last one followed those of another entry.
  public boolean wasSentAfter(LedgerEntry other) {
    return openedAt.isAfter(other.openedAt) && updatedAt.isAfter(other.updatedAt);
  }

  public boolean overlaps(Span incident) {
    return start.isBefore(incident.end())
        && !(status instanceof Closed closed && !incident.start().isBefore(closed.end()));
  }
}
