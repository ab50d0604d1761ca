package tocsin.late.missed;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tocsin.alert.Alert;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.late.hold.Period;
import tocsin.notify.Muting;
import tocsin.reason.Reason;

/// A missed incident, or a firing alert that waits for the earlier incidents of its labels.
///
/// @param alert with its original times
/// @param since when the phase began
/// @param owner the member that advances it
/// @param skips by route ID, the routes that would not have notified the incident
public record BacklogEntry(
    Alert alert, Phase phase, Instant since, String owner, Map<String, Skip> skips) {
  /// Copies the map.
  public BacklogEntry {
    skips = Map.copyOf(skips);
  }

  /// Identifies an incident.
  public record Key(Fingerprint alert, Instant startsAt) {
    public static Key of(Alert alert) {
      return of(alert.labels(), alert.startsAt());
    }

    public static Key of(Labels alert, Instant start) {
      return new Key(alert.fingerprint(), Instant.ofEpochMilli(start.toEpochMilli()));
    }
  }

  /// The phases, in order. An entry never goes back.
  public enum Phase {
    /// It is not in the alert store yet.
    WAITING,
    /// The alert store has it as firing, although it has ended.
    FIRING,
    /// It is kept so that it is not notified again.
    DONE
  }

  /// Why a route would not have notified an incident.
  ///
  /// @param mute the stage that muted it, if one did
  /// @param by what that stage reports
  /// @param text the reason for people
  public record Skip(Reason reason, Optional<Muting.Cause> mute, List<String> by, String text) {
    static final Skip TOO_SHORT =
        new Skip(
            Reason.ENDED_BEFORE_FLUSH, Optional.empty(), List.of(), "it ended within group_wait");
    public static final Skip NOTIFIED =
        new Skip(Reason.NOT_NEEDED, Optional.empty(), List.of(), "it was notified as it began");

    /// Copies the list.
    public Skip {
      by = List.copyOf(by);
    }

    public static Skip muted(Muting.Cause cause, List<String> by, String text) {
      Reason reason =
          switch (cause) {
            case INHIBITION -> Reason.INHIBITED;
            case SILENCE -> Reason.SILENCED;
            case ACTIVE_TIME, MUTE_TIME -> Reason.TIME_MUTED;
          };
      return new Skip(reason, Optional.of(cause), by, text);
    }
  }

  public static BacklogEntry waiting(Alert alert, Instant now, String owner) {
    return new BacklogEntry(alert, Phase.WAITING, now, owner, Map.of());
  }

  /// Whether a stored alert is a version of an incident that has ended. It can have another start,
  /// if it was sent before a rewind found the real one, or by the other side of a partition.
  public static boolean isVersionOf(Alert incident, Alert stored) {
    return Key.of(stored).equals(Key.of(incident))
        || (!stored.isResolved(incident.updatedAt())
            && !stored.updatedAt().isAfter(incident.updatedAt())
            && stored.startsAt().isBefore(incident.endsAt()));
  }

  public Key key() {
    return Key.of(alert);
  }

  /// Whether the incident has ended, as opposed to an alert that still fires.
  public boolean isMissed() {
    return alert.isResolved(alert.updatedAt());
  }

  /// Whether this alert waits as firing, and a later version of it has an earlier start.
  public boolean isSupersededBy(Alert version) {
    return phase == Phase.WAITING
        && !isMissed()
        && version.startsAt().isBefore(key().startsAt())
        && !version.isResolved(alert.startsAt())
        && !version.updatedAt().isBefore(alert.updatedAt());
  }

  public BacklogEntry with(Alert version) {
    return new BacklogEntry(version, phase, since, owner, skips);
  }

  public BacklogEntry in(Phase next, Instant at) {
    return new BacklogEntry(alert, next, at, owner, skips);
  }

  BacklogEntry ownedBy(String member) {
    return new BacklogEntry(alert, phase, since, member, skips);
  }

  /// Whether its turn has come, and this is a resolution of the same incident from before that.
  boolean follows(Alert stored) {
    return phase == Phase.FIRING
        && stored.isResolved(stored.updatedAt())
        && stored.updatedAt().isBefore(since)
        && Period.of(stored).overlaps(Period.of(alert));
  }

  public BacklogEntry skipping(Map<String, Skip> routes) {
    return new BacklogEntry(alert, phase, since, owner, routes);
  }

  /// Says where the incident came from, as a clause for the history and for explanations.
  public String origin() {
    return "found in a backlog, fired from "
        + Instant.ofEpochSecond(alert.startsAt().getEpochSecond())
        + " to "
        + Instant.ofEpochSecond(alert.endsAt().getEpochSecond());
  }
}
