package tocsin.alert;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;

/// An alert: labels that identify it, annotations that describe it, and the stretch of time in
/// which its condition held. It is resolved from `endsAt` on; `updatedAt` says when it was last
/// received.
///
/// `timedOut` is set when the sender gave no end time, so `endsAt` is only an expiry time. This
/// distinguishes an expired alert from one that its sender resolved.
///
/// @param generatorUrl where the alert comes from, as sent; may be empty
/// @param offsets the UTC offsets in which the client wrote the start and the end
public record Alert(
    Labels labels,
    Labels annotations,
    Instant startsAt,
    Instant endsAt,
    Instant updatedAt,
    String generatorUrl,
    boolean timedOut,
    Offsets offsets) {

  /// Rejects an alert that has no labels, or that ends before it starts.
  public Alert {
    if (labels.isEmpty()) {
      throw new IllegalArgumentException("an alert needs at least one label");
    }
    if (endsAt.isBefore(startsAt)) {
      throw new IllegalArgumentException(
          "alert ends at " + endsAt + ", before it starts at " + startsAt);
    }
  }

  /// The UTC offsets of an alert's times. They affect only how the times are shown.
  public record Offsets(ZoneOffset start, ZoneOffset end) {
    /// Both times in UTC.
    public static final Offsets UTC = new Offsets(ZoneOffset.UTC, ZoneOffset.UTC);
  }

  /// An alert whose times are shown in UTC.
  public Alert(
      Labels labels,
      Labels annotations,
      Instant startsAt,
      Instant endsAt,
      Instant updatedAt,
      String generatorUrl,
      boolean timedOut) {
    this(labels, annotations, startsAt, endsAt, updatedAt, generatorUrl, timedOut, Offsets.UTC);
  }

  /// Creates an alert from a pooled description.
  public Alert(
      AlertPool.Description of,
      Instant startsAt,
      Instant endsAt,
      Instant updatedAt,
      boolean timedOut) {
    this(of.labels(), of.annotations(), startsAt, endsAt, updatedAt, of.generatorUrl(), timedOut);
  }

  /// The alert's identity.
  public Fingerprint fingerprint() {
    return labels.fingerprint();
  }

  /// The value of the label `alertname`; empty when there is none.
  public String name() {
    return labels.get(Labels.ALERT_NAME);
  }

  /// What people call it: its name, or its summary if the name says nothing about the failure.
  public String title() {
    String summary = annotations.get("summary");
    if (summary.isBlank() || !EventLabels.hasGenericName(labels)) {
      return name();
    }
    String line = summary.strip().lines().findFirst().orElse("");
    // The summary of a rule whose query has failed is about what the rule would have found.
    return EventLabels.isFailedQuery(labels) ? name() + ": " + line : line;
  }

  /// Whether it was posted with only an end. That is then its start too, and each refresh moves it.
  public boolean hasNoStart() {
    return startsAt.equals(endsAt);
  }

  /// Whether the alert has ended at `at`.
  public boolean isResolved(Instant at) {
    return !endsAt.isAfter(at);
  }

  /// Returns a copy with other labels.
  public Alert labelled(Labels others) {
    return new Alert(
        others, annotations, startsAt, endsAt, updatedAt, generatorUrl, timedOut, offsets);
  }

  /// A copy with other annotations.
  public Alert annotated(Labels others) {
    return new Alert(labels, others, startsAt, endsAt, updatedAt, generatorUrl, timedOut, offsets);
  }

  /// Returns a copy with another update time.
  public Alert heardAt(Instant time) {
    return new Alert(labels, annotations, startsAt, endsAt, time, generatorUrl, timedOut, offsets);
  }

  /// Returns a copy with another end time.
  public Alert endingAt(Instant end) {
    return new Alert(
        labels, annotations, startsAt, end, updatedAt, generatorUrl, timedOut, offsets);
  }

  /// Whether it has ended at `at` because it was not refreshed, as opposed to being resolved by its
  /// sender.
  public boolean isExpired(Instant at) {
    return isResolved(at) && endsAt.isAfter(updatedAt);
  }

  /// The time by which a working sender has refreshed it. Senders do so several times before an
  /// alert expires.
  public Instant refreshDueAt() {
    return updatedAt.plus(Duration.between(updatedAt, endsAt).dividedBy(2));
  }

  /// The same alert, with its times shown in these offsets.
  public Alert withOffsets(ZoneOffset start, ZoneOffset end) {
    return start.equals(offsets.start()) && end.equals(offsets.end())
        ? this
        : new Alert(
            labels,
            annotations,
            startsAt,
            endsAt,
            updatedAt,
            generatorUrl,
            timedOut,
            new Offsets(start, end));
  }

  /// The start as the client wrote it.
  public ZonedDateTime zonedStart() {
    return startsAt.atZone(offsets.start());
  }

  /// The end as the client wrote it.
  public ZonedDateTime zonedEnd() {
    return endsAt.atZone(offsets.end());
  }
}
