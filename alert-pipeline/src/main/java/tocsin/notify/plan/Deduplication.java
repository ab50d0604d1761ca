package tocsin.notify.plan;

import java.time.Instant;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import tocsin.labels.Fingerprint;
import tocsin.nflog.LogEntry;

/// Compares a notification with the notification log. The rules are Alertmanager's, except that an
/// alert that fires again after a muted resolution counts as new.
///
/// @param open alerts that still need a resolved notification
/// @param repeatBefore a notification older than this is repeated
public record Deduplication(
    Optional<LogEntry> last, Set<Fingerprint> open, boolean sendResolved, Instant repeatBefore) {
  /// Why these alerts must be sent, if they must.
  public Optional<SendReason> sendReason(Set<Fingerprint> firing, Set<Fingerprint> resolved) {
    if (firing.isEmpty()) {
      boolean wasFiring =
          last.filter(entry -> !entry.firing().isEmpty()).isPresent()
              || !Collections.disjoint(open, resolved);
      return wasFiring ? Optional.of(SendReason.ALL_RESOLVED) : Optional.empty();
    }
    Set<Fingerprint> notified = last.map(LogEntry::notified).orElse(Set.of());
    if (!notified.containsAll(firing)) {
      return Optional.of(notified.isEmpty() ? SendReason.FIRST : SendReason.NEW_ALERTS);
    }
    LogEntry entry = last.orElseThrow();
    if (sendResolved && !entry.resolved().containsAll(resolved)) {
      return Optional.of(SendReason.SOME_RESOLVED);
    }
    return entry.at().isBefore(repeatBefore) ? Optional.of(SendReason.REPEAT) : Optional.empty();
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
