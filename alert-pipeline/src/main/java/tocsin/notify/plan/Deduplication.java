package tocsin.notify.plan;

import com.google.common.collect.Sets;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import tocsin.alert.Alert;
import tocsin.incident.Acknowledgement;
import tocsin.labels.Fingerprint;
import tocsin.nflog.LogEntry;

/// Compares a notification with the notification log. The rules are Alertmanager's, except that an
/// alert that fires again after a muted resolution counts as new.
///
/// @param last the notification log entry
/// @param open alerts that the receiver has, or may have, seen firing and not resolved
/// @param repeatBefore a notification older than this is repeated
/// @param unrepeated alerts that are repeated in any case, because a repeat in parts lacks them
/// @param acknowledgement gives an acknowledgement if every one of these alerts has one
public record Deduplication(
    Optional<LogEntry> last,
    Set<Fingerprint> open,
    boolean sendResolved,
    Instant repeatBefore,
    Set<Fingerprint> unrepeated,
    Function<List<Alert>, Optional<Acknowledgement>> acknowledgement) {
  /// Why these alerts must be sent, if they must.
  public Optional<SendReason> sendReason(Set<Fingerprint> firing, Set<Fingerprint> resolved) {
    if (firing.isEmpty()) {
      boolean wasFiring =
          last.filter(entry -> !entry.firing().isEmpty()).isPresent()
              || !Collections.disjoint(open, resolved);
      return wasFiring ? Optional.of(SendReason.ALL_RESOLVED) : Optional.empty();
    }
    Set<Fingerprint> notified = notified();
    if (!notified.containsAll(firing)) {
      return Optional.of(notified.isEmpty() ? SendReason.FIRST : SendReason.NEW_ALERTS);
    }
    LogEntry entry = last.orElseThrow();
    if (sendResolved && !entry.resolved().containsAll(resolved)) {
      return Optional.of(SendReason.SOME_RESOLVED);
    }
    return isRepeatDue() || !Collections.disjoint(unrepeated, firing)
        ? Optional.of(SendReason.REPEAT)
        : Optional.empty();
  }

  /// Whether the last notification is old enough to be repeated.
  public boolean isRepeatDue() {
    return last.filter(entry -> entry.at().isBefore(repeatBefore)).isPresent();
  }

  /// The alerts that a notification is sent for, as opposed to those that it only lists. They are
  /// all of its alerts if it is sent for none in particular.
  public List<Alert> due(Selection selection) {
    List<Alert> due = selection.alerts().stream().filter(alert -> isDue(alert, selection)).toList();
    return due.isEmpty() ? selection.alerts() : due;
  }

  private boolean isDue(Alert alert, Selection selection) {
    Fingerprint id = alert.fingerprint();
    if (alert.isResolved(selection.at())) {
      return sendResolved && last.filter(entry -> entry.resolved().contains(id)).isEmpty();
    }
    return selection.unsent().contains(id)
        || unrepeated.contains(id)
        || (isRepeatDue() && acknowledgement.apply(List.of(alert)).isEmpty());
  }

  /// The alerts that have ended, and are in a notification only because none has delivered them for
  /// certain.
  Set<Fingerprint> endedUndelivered(Selection selection) {
    Set<Fingerprint> ended = Selection.ids(selection.late());
    if (sendResolved) {
      ended.addAll(Sets.difference(Sets.intersection(selection.resolved(), open), notified()));
    }
    return ended;
  }

  /// A part of a selection. Its delivery leaves the other alerts as the log has them.
  Selection part(Selection whole, Set<Fingerprint> ids) {
    Set<Fingerprint> others = Sets.difference(Selection.ids(whole.alerts()), ids).immutableCopy();
    Set<Fingerprint> stillResolved =
        Sets.difference(Sets.intersection(others, whole.resolved()), Selection.ids(due(whole)));
    Set<Fingerprint> stillNotified =
        Sets.difference(Sets.intersection(others, notified()), stillResolved);
    Set<Fingerprint> withheld =
        Sets.difference(Sets.intersection(others, whole.firing()), Selection.ids(whole.late()));
    return new Selection(
        whole.alerts().stream().filter(alert -> ids.contains(alert.fingerprint())).toList(),
        Set.copyOf(Sets.intersection(ids, whole.firing())),
        Set.copyOf(Sets.intersection(ids, whole.resolved())),
        Set.copyOf(Sets.intersection(ids, whole.unsent())),
        whole.late().stream().filter(alert -> ids.contains(alert.fingerprint())).toList(),
        whole.overflow(),
        new Selection.Omitted(
            Set.copyOf(Sets.union(whole.omitted().stillNotified(), stillNotified)),
            whole.omitted().keepOpen(),
            whole.omitted().mutedResolved(),
            Set.copyOf(stillResolved),
            Set.copyOf(withheld)),
        whole.despite(),
        whole.at());
  }

  private Set<Fingerprint> notified() {
    return last.map(LogEntry::notified).orElse(Set.of());
  }

  /// Why [#sendReason] was empty.
  public SkipReason skipReason(Set<Fingerprint> firing) {
    if (last.isEmpty()) {
      return new SkipReason.NeverNotified();
    }
    Instant at = last.get().at();
    return firing.isEmpty() ? new SkipReason.AlreadyResolved(at) : new SkipReason.Unchanged(at);
  }
}
