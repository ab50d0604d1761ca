package tocsin.outbox;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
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

  /// Whether a drop covers a notification. It does for one repeat interval, and only if the entry
  /// has these occurrences in their present state.
  ///
  /// @param due gives the alerts that the notification is sent for
  public boolean drops(Supplier<List<Alert>> due, Duration repeat, Instant now) {
    if (state != State.DROPPED || !now.isBefore(lastAt.plus(repeat))) {
      return false;
    }
    var endedAt = new HashMap<Fingerprint, Instant>();
    ends.forEach(copy -> endedAt.put(copy.fingerprint(), copy.endsAt()));
    for (Alert alert : due.get()) {
      Fingerprint id = alert.fingerprint();
      if (!(alert.isResolved(now) ? resolved : firing).contains(id)
          || isNew(alert, endedAt.getOrDefault(id, lastAt))) {
        return false;
      }
    }
    return true;
  }

  /// The undelivered alerts of a dropped entry that have ended. No later notification has them.
  ///
  /// @param open the alerts that the receiver has or may have
  public Set<Fingerprint> droppedAndEnded(
      Function<Fingerprint, @Nullable Alert> latest, Set<Fingerprint> open, Instant now) {
    if (state != State.DROPPED) {
      return Set.of();
    }
    return firing.stream()
        .filter(id -> !open.contains(id))
        .flatMap(id -> Stream.ofNullable(latest.apply(id)))
        .filter(alert -> alert.isResolved(now) && !isNew(alert, lastAt))
        .map(Alert::fingerprint)
        .collect(Collectors.toSet());
  }

  /// Whether the entry has the resolution of an alert's latest occurrence.
  public boolean resolves(Fingerprint id, Function<Fingerprint, @Nullable Alert> latest) {
    if (!resolved.contains(id)) {
      return false;
    }
    Alert alert = latest.apply(id);
    return alert == null || !isNew(alert, lastAt);
  }

  private static boolean isNew(Alert alert, Instant known) {
    return Continuity.isNew(alert, known, Evidence.END_FLUSHED);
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
