package tocsin.nflog;

import java.time.Instant;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import tocsin.labels.Fingerprint;

/// The last notification of a group to an integration.
///
/// An alert in both `firing` and `needsResolution` resolved while muted. It needs no resolution,
/// and its next occurrence counts as new. It stays in `firing`, because Alertmanager's
/// deduplication of the rest of the group depends on that.
///
/// @param needsResolution alerts that the receiver may have seen firing earlier. They need a
///   resolution, and are sent again while they fire
/// @param receiverData state that the integration keeps for its next notification
public record LogEntry(
    Instant at,
    Set<Fingerprint> firing,
    Set<Fingerprint> resolved,
    Set<Fingerprint> needsResolution,
    Map<String, String> receiverData,
    Instant expiresAt) {
  /// Copies the collections.
  public LogEntry {
    firing = Set.copyOf(firing);
    resolved = Set.copyOf(resolved);
    needsResolution = Set.copyOf(needsResolution);
    receiverData = Map.copyOf(receiverData);
  }

  /// The alerts that the receiver has, or may have, seen firing and not resolved.
  public Set<Fingerprint> open() {
    if (needsResolution.isEmpty()) {
      return firing;
    }
    var open = new HashSet<>(firing);
    open.addAll(needsResolution);
    return open;
  }

  /// The alerts that need a resolved notification.
  public Set<Fingerprint> awaited() {
    if (needsResolution.isEmpty()) {
      return firing;
    }
    var awaited = new HashSet<>(notified());
    awaited.addAll(carriedOver());
    return awaited;
  }

  /// Whether [#awaited] has an alert.
  public boolean awaits(Fingerprint alert) {
    return firing.contains(alert) != needsResolution.contains(alert);
  }

  /// The firing alerts that count as notified.
  public Set<Fingerprint> notified() {
    return without(firing, needsResolution);
  }

  /// The notified alerts that resolved without a notification.
  Set<Fingerprint> resolvedWhileMuted() {
    return without(firing, notified());
  }

  /// The alerts that need a resolution but were not in this notification.
  Set<Fingerprint> carriedOver() {
    return without(needsResolution, firing);
  }

  private static Set<Fingerprint> without(Set<Fingerprint> ids, Set<Fingerprint> others) {
    if (ids.isEmpty() || others.isEmpty()) {
      return ids;
    }
    return ids.stream().filter(id -> !others.contains(id)).collect(Collectors.toSet());
  }

  /// Whether this is the same notification as `before`, with no further alert to resolve.
  boolean addsNothingTo(LogEntry before) {
    return at.equals(before.at)
        && resolved.equals(before.resolved)
        && before.awaited().containsAll(awaited());
  }

  /// A copy with other firing and outstanding alerts.
  LogEntry with(Set<Fingerprint> nextFiring, Set<Fingerprint> nextOutstanding) {
    return new LogEntry(at, nextFiring, resolved, nextOutstanding, receiverData, expiresAt);
  }

  /// Applies an inherited notification that is not older than this entry. A later one replaces it,
  /// and the same one only adds alerts. No outstanding resolution is lost.
  LogEntry inheriting(LogEntry sent) {
    if (sent.at.isAfter(at)) {
      return sent.with(sent.firing, without(without(awaited(), sent.firing), sent.resolved));
    }
    var allFiring = new HashSet<>(firing);
    allFiring.addAll(without(sent.firing, needsResolution));
    var allResolved = new HashSet<>(resolved);
    allResolved.addAll(without(sent.resolved, needsResolution));
    return new LogEntry(at, allFiring, allResolved, needsResolution, receiverData, expiresAt);
  }

  LogEntry until(Instant end) {
    return new LogEntry(at, firing, resolved, needsResolution, receiverData, end);
  }
}
