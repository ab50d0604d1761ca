package tocsin.alerts;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import tocsin.alert.Alert;
import tocsin.alert.EventLabels;
import tocsin.duration.Instants;
import tocsin.replica.Replication;

/// Merges versions of an alert as Alertmanager does. Versions with overlapping time ranges become
/// one that starts with the earlier. Otherwise the newer version wins.
public final class AlertMerge {
  /// If two members received a firing and a resolved version at the same instant, the resolved one
  /// is newer.
  private static final Comparator<Alert> BY_AGE =
      Comparator.comparing(Alert::updatedAt)
          .thenComparing(Alert::startsAt)
          .thenComparing(Alert::endsAt, Comparator.reverseOrder())
          .thenComparing(Alert::annotations)
          .thenComparing(Alert::generatorUrl);

  private AlertMerge() {}

  /// Merges a posted version into the stored one.
  public static Alert onto(Alert known, Alert posted) {
    return overlap(known, posted) ? merge(known, posted) : posted;
  }

  /// Merges the versions of several sources. Their order does not matter.
  ///
  /// @param versions at least one version
  public static Alert of(Collection<Alert> versions, Instant now) {
    Alert newest = Collections.max(versions, BY_AGE);
    if (EventLabels.isEvent(newest.labels())) {
      // Nothing repeats an event, so a wrong guess would last. The record of its key has the order.
      return newest;
    }
    return versions.stream()
        .sorted(BY_AGE)
        .reduce((known, posted) ->
            resolutionWins(known, posted, now)
                ? known
                : isNewOccurrence(known, posted)
                    ? posted
                    : onto(stillFiring(known, posted), posted))
        .orElseThrow();
  }

  /// A version that a member has left behind expires, although others refresh the alert. That is no
  /// resolution, whose end would count against that of a real one.
  private static Alert stillFiring(Alert known, Alert posted) {
    Instant then = posted.updatedAt();
    return posted.isResolved(then) && known.isResolved(then) && !known.isResolved(known.updatedAt())
        ? known.endingAt(then.plusMillis(1))
        : known;
  }

  /// Whether `posted` is a later occurrence. Its writer must have seen a resolution in between, or
  /// it would have kept the earlier start.
  private static boolean isNewOccurrence(Alert known, Alert posted) {
    return posted.startsAt().isAfter(known.updatedAt());
  }

  /// Whether other members' versions of `known` could still be firing once `posted` has passed its
  /// retention. The alert would then return at the next start.
  static boolean endsMuchSooner(Alert known, Alert posted) {
    return Duration.between(Instants.later(posted.endsAt(), posted.updatedAt()), known.endsAt())
            .toHours()
        > 0;
  }

  /// Makes a posted alert newer than the known version, even if a member with a fast clock received
  /// that one.
  static Alert after(Alert known, Alert posted, Instant now) {
    Instant received = known.updatedAt();
    if (!posted.isResolved(now)
        && known.isResolved(received)
        && known.startsAt().equals(posted.startsAt())
        && posted.updatedAt().isBefore(received.plus(Replication.CLOCKS_APART))) {
      return posted.heardAt(received.plus(Replication.CLOCKS_APART));
    }
    return posted.updatedAt().isBefore(received) ? posted.heardAt(received.plusMillis(1)) : posted;
  }

  /// Whether a resolution overrides another member's firing version. A new occurrence would have a
  /// new start, so the firing version is the older one despite its timestamp.
  private static boolean resolutionWins(Alert end, Alert other, Instant now) {
    return end.startsAt().equals(other.startsAt())
        && end.updatedAt().isBefore(now.plus(Replication.CLOCKS_APART))
        && !end.timedOut()
        && end.isResolved(end.updatedAt())
        && !other.isResolved(other.updatedAt())
        && other.updatedAt().isBefore(end.updatedAt().plus(Replication.CLOCKS_APART));
  }

  private static boolean overlap(Alert known, Alert posted) {
    return within(posted.endsAt(), known) || within(posted.startsAt(), known);
  }

  private static boolean within(Instant at, Alert alert) {
    return at.isAfter(alert.startsAt()) && at.isBefore(alert.endsAt());
  }

  private static Alert merge(Alert known, Alert posted) {
    boolean postedIsOlder = posted.updatedAt().isBefore(known.updatedAt());
    Alert newer = postedIsOlder ? known : posted;
    Alert older = postedIsOlder ? posted : known;
    Instant start =
        older.startsAt().isBefore(newer.startsAt()) ? older.startsAt() : newer.startsAt();
    // Judge as of the newer version's arrival. Later, an expiry looks like a resolution.
    Instant then = newer.updatedAt();
    boolean olderCounts = newer.isResolved(then) ? older.isResolved(then) : !older.timedOut();
    Instant end =
        olderCounts && older.endsAt().isAfter(newer.endsAt()) ? older.endsAt() : newer.endsAt();
    return new Alert(
            newer.labels(),
            newer.annotations(),
            start,
            end,
            newer.updatedAt(),
            newer.generatorUrl(),
            newer.timedOut())
        .withOffsets(
            (start.equals(newer.startsAt()) ? newer : older).offsets().start(),
            (end.equals(newer.endsAt()) ? newer : older).offsets().end());
  }
}
