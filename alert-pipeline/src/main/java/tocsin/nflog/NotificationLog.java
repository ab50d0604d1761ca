package tocsin.nflog;

import tocsin.labels.Fingerprint;
import tocsin.loop.EventLoop;
import tocsin.replica.ReplicatedMap;
import tocsin.replica.Stamp;
import tocsin.replica.Versioned;
import tocsin.replica.WriteResult;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// The memory that keeps one event to one page: before anyone tells anything, the log is asked;
/// after telling, it is written. Confined to the loop of its map.
public final class NotificationLog {
    /// Of how many alerts that were told, and then muted or forgotten, the end is still owed.
    private static final int MOST_OWED = 1000;

    /// For how long it is remembered that somebody was told of an alert and not of its end. An
    /// alert may be acknowledged, silenced, or its end undeliverable for that long.
    public static final Duration REMEMBERED = Duration.ofDays(30);

    private final ReplicatedMap<LogKey, SharedEntry> map;
    private final EventLoop loop;
    private final Duration retention;
    private final List<BiConsumer<LogKey, LogEntry>> listeners = new ArrayList<>();

    /// A log that keeps entries for `retention`, and longer while an end is owed.
    public NotificationLog(
            ReplicatedMap<LogKey, SharedEntry> map, EventLoop loop, Duration retention) {
        this.map = map;
        this.loop = loop;
        this.retention = retention;
        map.watch((key, before, after) ->
                after.map(SharedEntry::together)
                        .filter(entry ->
                                before.map(SharedEntry::together)
                                        .filter(entry::saysNoMoreThan)
                                        .isEmpty())
                        .ifPresent(entry -> listeners.forEach(each -> each.accept(key, entry))));
    }

    /// Adds someone to be told of entries, of this member's and of others', when they say something
    /// new.
    public void listen(BiConsumer<LogKey, LogEntry> listener) {
        listeners.add(listener);
    }

    /// What was last told, if anything that is still remembered.
    public Optional<LogEntry> last(LogKey key) {
        return map.get(key).map(SharedEntry::together);
    }

    /// When it was last told, in the order of all writes.
    public Optional<Stamp> stamp(LogKey key) {
        return map.versioned(key).map(Versioned::stamp);
    }

    /// The member that told it last; empty when nothing is remembered.
    public String teller(LogKey key) {
        return map.versioned(key).map(found -> found.stamp().member()).orElse("");
    }

    /// What one has to know of an entry to add to it later.
    ///
    /// @param perhapsTold alerts that somebody may have heard of as firing, which the log does not
    ///   say
    public Basis basis(LogKey key, Set<Fingerprint> perhapsTold) {
        return new Basis(map.versioned(key), perhapsTold);
    }

    private static Set<Fingerprint> owed(
            Basis basis, Set<Fingerprint> firing, Set<Fingerprint> resolved) {
        return basis.kept().stream()
                .filter(id -> !firing.contains(id) && !resolved.contains(id))
                .sorted()
                .limit(MOST_OWED)
                .collect(Collectors.toSet());
    }

    /// Notes that something was told just now.
    ///
    /// @param basis from when the group was flushed
    /// @param repeatInterval of the route
    public CompletionStage<Void> record(
            LogKey key,
            Basis basis,
            Set<Fingerprint> firing,
            Set<Fingerprint> resolved,
            Map<String, String> receiverData,
            Duration repeatInterval) {
        return map.put(
                key, next(basis, delivered(basis, firing, resolved, receiverData), repeatInterval));
    }

    /// Like [#record], but reports how far the write got and does not wait for a stuck disk.
    public CompletionStage<WriteResult> recordDelivery(
            LogKey key,
            Basis basis,
            Set<Fingerprint> firing,
            Set<Fingerprint> resolved,
            Map<String, String> receiverData,
            Duration repeatInterval) {
        return map.write(
                key, next(basis, delivered(basis, firing, resolved, receiverData), repeatInterval));
    }

    private LogEntry delivered(
            Basis basis,
            Set<Fingerprint> firing,
            Set<Fingerprint> resolved,
            Map<String, String> receiverData) {
        return new LogEntry(
                loop.now(),
                firing,
                resolved,
                owed(basis, firing, resolved),
                receiverData,
                Instant.EPOCH);
    }

    /// Calls back for the key of each entry that still needs a resolved notification.
    public void forEachUnresolved(Consumer<LogKey> action) {
        map.forEach((key, entry) -> {
            if (!entry.together().awaited().isEmpty()) {
                action.accept(key);
            }
        });
    }

    /// Notes that a group let go of alerts whose end nobody was told: if they fire anew, it is
    /// news. Everything else stands as it was told.
    public void letGo(LogKey key, Basis basis, Set<Fingerprint> ended, Duration repeatInterval) {
        last(key)
                .ifPresent(last -> {
                    Set<Fingerprint> owed = new HashSet<>(owed(basis, last.firing(), ended));
                    owed.addAll(last.letGo());
                    last.firing().stream().filter(ended::contains).forEach(owed::add);
                    map.put(key, next(basis, last.saying(last.firing(), owed), repeatInterval));
                });
    }

    /// Notes that alerts fire anew, and nobody knows whether the end before that was heard: they
    /// are told as if they had not been, and their end is owed as it was.
    public void doubt(LogKey key, Basis basis, Set<Fingerprint> anew, Duration repeatInterval) {
        last(key)
                .ifPresent(last -> {
                    Set<Fingerprint> firing = new HashSet<>(last.firing());
                    firing.removeAll(anew);
                    Set<Fingerprint> owed = new HashSet<>(owed(basis, firing, Set.of()));
                    owed.addAll(last.letGo());
                    owed.addAll(anew);
                    map.put(key, next(basis, last.saying(firing, owed), repeatInterval));
                });
    }

    private SharedEntry next(Basis basis, LogEntry word, Duration repeatInterval) {
        Duration kept =
                word.awaited().isEmpty()
                        ? briefly(repeatInterval)
                        : briefly(repeatInterval).plus(longer(retention, REMEMBERED));
        return basis.followedBy(word.until(loop.now().plus(kept)));
    }

    /// What was told so long ago that upstream's log would have forgotten it. It is remembered for
    /// the sake of the alerts that still fire since then, and says nothing of any that began later.
    public Optional<LogEntry> old(LogKey key, Duration repeatInterval) {
        Instant latest = loop.now().minus(briefly(repeatInterval));
        return last(key).filter(entry -> entry.at().isBefore(latest));
    }

    /// How long upstream keeps every entry. Once all ends were told, nothing hangs on it. Until
    /// then it is added to the long time: what fires is told again after each repeat interval, so
    /// that an acknowledgement may be so much younger than the entry it relies on.
    private Duration briefly(Duration repeatInterval) {
        Duration twice = repeatInterval.multipliedBy(2);
        return twice.compareTo(retention) < 0 ? twice : retention;
    }

    private static Duration longer(Duration a, Duration b) {
        return a.compareTo(b) > 0 ? a : b;
    }
}
