package tocsin.nflog;

import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import tocsin.labels.Fingerprint;
import tocsin.replica.Versioned;

/// A snapshot of a log entry. A write based on it does not override what peers have written since.
///
/// @param inDoubt alerts in doubt: the receiver may have seen them firing, but the entry lacks them
public record Basis(Optional<Versioned<SharedEntry>> entry, Set<Fingerprint> inDoubt) {
  /// Copies the set.
  public Basis {
    inDoubt = Set.copyOf(inDoubt);
  }

  /// Adds the notified alerts that this member has not received to those in doubt, so that they
  /// still get a resolution.
  ///
  /// @param isKnown whether this member has an alert
  /// @param since unknown alerts of an older entry have resolved and passed their retention
  public Basis of(Predicate<Fingerprint> isKnown, Instant since) {
    Set<Fingerprint> firing =
        entry
            .map(known -> known.value().together())
            .filter(version -> version.at().isAfter(since))
            .map(LogEntry::notified)
            .orElse(Set.of());
    if (firing.stream().allMatch(isKnown)) {
      return this;
    }
    var widened = new HashSet<>(inDoubt);
    firing.stream().filter(isKnown.negate()).forEach(widened::add);
    return new Basis(entry, widened);
  }

  /// The alerts that may need a resolved notification.
  public Set<Fingerprint> open() {
    Set<Fingerprint> notified =
        entry.map(known -> known.value().together().awaited()).orElse(Set.of());
    if (inDoubt.isEmpty()) {
      return notified;
    }
    var open = new HashSet<>(notified);
    open.addAll(inDoubt);
    return open;
  }

  /// The alerts that the next entry carries over even if its notification omits them.
  Set<Fingerprint> kept() {
    var kept = new HashSet<>(inDoubt);
    entry.ifPresent(known -> kept.addAll(known.value().together().carriedOver()));
    return kept;
  }

  SharedEntry followedBy(LogEntry version) {
    return entry
        .map(before -> SharedEntry.after(before, version))
        .orElseGet(() -> SharedEntry.first(version));
  }

  /// The entry, with concurrent versions combined.
  public Optional<LogEntry> last() {
    return entry.map(known -> known.value().together());
  }
}
