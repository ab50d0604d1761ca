package tocsin.nflog;

import tocsin.labels.Fingerprint;
import tocsin.replica.Versioned;

import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// What was known of an entry when a group was flushed. What others told meanwhile is not overruled
/// by it.
///
/// @param perhapsTold alerts that somebody may have heard of as firing, which the entry does not
///   say
public record Basis(Optional<Versioned<SharedEntry>> entry, Set<Fingerprint> perhapsTold) {
    /// Copies the set.
    public Basis {
        perhapsTold = Set.copyOf(perhapsTold);
    }

    /// The same for a writer who has not heard of all alerts yet. Of those that it does not know it
    /// cannot say a word, be it that they are over, and their end stays owed.
    ///
    /// @param isKnown whether it has heard of an alert
    /// @param since alerts that were told before may have been forgotten, and are over
    public Basis of(Predicate<Fingerprint> isKnown, Instant since) {
        Set<Fingerprint> firing =
                entry.map(known -> known.value().together())
                        .filter(word -> word.at().isAfter(since))
                        .map(LogEntry::standing)
                        .orElse(Set.of());
        if (firing.stream().allMatch(isKnown)) {
            return this;
        }
        var untold = new HashSet<>(perhapsTold);
        firing.stream().filter(isKnown.negate()).forEach(untold::add);
        return new Basis(entry, untold);
    }

    /// Everything whose end may be owed.
    public Set<Fingerprint> open() {
        Set<Fingerprint> told =
                entry.map(known -> known.value().together().awaited()).orElse(Set.of());
        if (perhapsTold.isEmpty()) {
            return told;
        }
        var open = new HashSet<>(told);
        open.addAll(perhapsTold);
        return open;
    }

    /// What the next word keeps, for it does not speak of it: not what it leaves out because it is
    /// muted.
    Set<Fingerprint> kept() {
        var kept = new HashSet<>(perhapsTold);
        entry.ifPresent(known -> kept.addAll(known.value().together().unspoken()));
        return kept;
    }

    SharedEntry followedBy(LogEntry word) {
        return entry.map(before -> SharedEntry.after(before, word))
                .orElseGet(() -> SharedEntry.first(word));
    }

    /// The entry, with concurrent versions combined.
    public Optional<LogEntry> last() {
        return entry.map(known -> known.value().together());
    }
}
