package tocsin.outbox;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import tocsin.alert.Alert;
import tocsin.incident.continuity.Continuity;
import tocsin.incident.continuity.Continuity.Evidence;
import tocsin.labels.Fingerprint;

/// An outbox entry: the undelivered notification of one group to one integration. A newer state of
/// the group replaces it.
///
/// @param since when the notification became due
/// @param lastAt when the entry last changed
/// @param firing the alerts to send as firing, including those that resolved while they waited
/// @param resolved the alerts to send as resolved
/// @param reason the value of the metric label `reason`
/// @param cause the provider's error, without secrets
/// @param ends copies of resolved alerts, which the alert store keeps only for hours; as many as
///   fit
public record OutboxEntry(
    State state,
    Instant since,
    Instant lastAt,
    int attempts,
    Set<Fingerprint> firing,
    Set<Fingerprint> resolved,
    String reason,
    String cause,
    List<Alert> ends) {
  private static final int MAX_CAUSE_LENGTH = 1000;
  private static final int MAX_COPY_BYTES = 128 << 10;

  /// Applies the size limits.
  public OutboxEntry {
    if (cause.length() > MAX_CAUSE_LENGTH) {
      cause = cause.substring(0, MAX_CAUSE_LENGTH) + "…";
    }
    firing = Set.copyOf(firing);
    resolved = Set.copyOf(resolved);
    ends = fitting(ends);
  }

  /// The state of an entry.
  public enum State {
    /// It will be tried again.
    PENDING,
    /// An operator asked for a retry.
    ASKED,
    /// It was rejected or missed its deadline.
    DEAD,
    /// It was delivered, or nothing is left to send now.
    SETTLED,
    /// An operator discarded it.
    DROPPED;

    /// The name in the API, CLI and metrics.
    public String word() {
      return switch (this) {
        case PENDING, ASKED -> "pending";
        case DEAD -> "dead";
        case SETTLED -> "settled";
        case DROPPED -> "dropped";
      };
    }
  }

  /// Whether it is pending or a dead letter.
  public boolean isOpen() {
    return switch (state) {
      case PENDING, ASKED, DEAD -> true;
      case SETTLED, DROPPED -> false;
    };
  }

  /// Whether the entry has these alerts in their state at `now`, and not an earlier occurrence of
  /// one of them.
  public boolean holds(List<Alert> alerts, Instant now) {
    var endedAt = new HashMap<Fingerprint, Instant>();
    ends.forEach(copy -> endedAt.put(copy.fingerprint(), copy.endsAt()));
    for (Alert alert : alerts) {
      Fingerprint id = alert.fingerprint();
      if (!(alert.isResolved(now) ? resolved : firing).contains(id)
          || Continuity.isNew(alert, endedAt.getOrDefault(id, lastAt), Evidence.END_FLUSHED)) {
        return false;
      }
    }
    return true;
  }

  /// Whether every alert of the entry had resolved when it was written.
  public boolean isAllResolved() {
    return ends.stream().map(Alert::fingerprint).collect(Collectors.toSet()).containsAll(firing);
  }

  boolean has(Set<Fingerprint> otherFiring, Set<Fingerprint> otherResolved, List<Alert> copies) {
    return firing.equals(otherFiring)
        && resolved.equals(otherResolved)
        && ends.size() == fitting(copies).size();
  }

  OutboxEntry as(State now, Instant at) {
    boolean settled = now == State.SETTLED;
    return new OutboxEntry(
        now,
        now == State.ASKED ? at : since,
        at,
        attempts,
        settled ? Set.of() : firing,
        settled ? Set.of() : resolved,
        reason,
        cause,
        settled ? List.of() : ends);
  }

  private static List<Alert> fitting(List<Alert> all) {
    var fitting = new ArrayList<Alert>(all.size());
    int left = MAX_COPY_BYTES;
    for (Alert alert : all) {
      left -= size(alert);
      if (left < 0) {
        break;
      }
      fitting.add(alert);
    }
    return List.copyOf(fitting);
  }

  private static int size(Alert alert) {
    return 64 + alert.labels().toString().length() + alert.annotations().toString().length();
  }
}
