package tocsin.pipeline;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tocsin.alert.Alert;
import tocsin.alerts.AlertStore;
import tocsin.alerts.Tracked;
import tocsin.cluster.ClusterTiming;
import tocsin.dispatch.Dispatcher;
import tocsin.duration.internal.Instants;
import tocsin.incident.Acknowledgements;
import tocsin.incident.Escalations;
import tocsin.inhibit.Inhibitor;
import tocsin.labels.Fingerprint;
import tocsin.loop.EventLoop;
import tocsin.nflog.LogEntry;
import tocsin.nflog.LogKey;
import tocsin.nflog.NotificationLog;
import tocsin.notify.Flush;
import tocsin.notify.Notifications;
import tocsin.outbox.Letter;
import tocsin.outbox.Letters;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Keeps the state from before a long outage, or from a backup, from sending or suppressing a page.
/// An alert is *old* if it was notified as firing, and ended [#LONG_OUTAGE] or more before this
/// member resumed, or only a rule's hold keeps it firing. Nobody knows whether it still fires:
///
/// - If it is sent again with its old start, its incident continues without a notification.
/// - If it is sent with a later start, it is a new incident, whatever the notification log says.
/// - Otherwise it is resolved once senders have had `resolve_timeout`. Until then its group, and
///   those that it inhibited, are flushed only if they have something new.
///
/// [AlertExpiryGrace] covers shorter outages. Confined to the pipeline's loop.
final class OutageRecovery {
    private static final Logger LOG = LoggerFactory.getLogger(OutageRecovery.class);

    /// Higher takes more new incidents for old ones after a restore. Lower pages again after a
    /// shorter outage for senders that give no start time.
    private static final Duration LONG_OUTAGE = Duration.ofMinutes(15);

    /// By default, heartbeats and rules wait as long as senders get, and then need an evaluation.
    private static final Duration MARGIN = Duration.ofMinutes(2);

    /// The shortest time for which a flush is postponed.
    private static final Duration MIN_WAIT = Duration.ofSeconds(5);

    private final Parts parts;
    private final EventLoop loop;
    private final AlertStore alerts;
    private final Notifications notifications;

    /// By group key, until the log has another entry.
    private final Map<String, Map<LogKey, OldEntry>> entries = new HashMap<>();

    /// The recent notified alerts of a backup, until they are posted again.
    private final Map<Fingerprint, InBackup> inBackup = new HashMap<>();

    private final Set<String> postponed = new HashSet<>();
    private Optional<Wait> wait = Optional.empty();

    /// @param held whether a rule keeps an alert firing only because samples may still come
    /// @param restored whether old state comes from a backup
    record Parts(
            EventLoop loop,
            AlertStore alerts,
            Notifications notifications,
            Dispatcher dispatcher,
            Escalations escalations,
            Predicate<Alert> held,
            boolean restored,
            Supplier<PipelineConfig> config) {}

    /// @param lastHeard for each old alert, the time after which its incident cannot have started
    private record OldEntry(Instant at, Map<Fingerprint, Instant> lastHeard) {}

    /// @param notified the times of its entries in the notification log
    private record InBackup(Instant lastHeard, Map<LogKey, Instant> notified) {}

    /// @param inhibitor has the old alerts that a sender may still refresh as firing
    private record Wait(Inhibitor inhibitor, Instant until) {}

    /// Notes the old alerts before senders can replace them.
    OutageRecovery(Parts parts) {
        this.parts = parts;
        this.loop = parts.loop();
        this.alerts = parts.alerts();
        this.notifications = parts.notifications();
        notifications.log().forEachUnresolved(this::noteOldAlerts);
        if (parts.restored()) {
            notifications.log().forEachUnresolved(this::noteRecentAlerts);
        }
        notifications.log().listen((key, entry) -> forgetUnless(key, entry.at()));
    }

    static boolean endedLongAgo(Alert alert, Instant now) {
        Instant then = now.minus(LONG_OUTAGE);
        return alert.isResolved(then) && alert.updatedAt().isBefore(then);
    }

    /// Call this when the member starts to notify, and after each pause of its process.
    void resumed() {
        notifications.log().forEachUnresolved(this::noteOldAlerts);
        notifications.letters().open().forEach(this::discardIfOutdated);
        Instant now = loop.now();
        Instant until = now.plus(parts.config().get().resolveTimeout()).plus(MARGIN);
        var next = new Wait(new Inhibitor(parts.config().get().inhibitRules()), until);
        entries.values().stream()
                .flatMap(ofGroup -> ofGroup.values().stream())
                .flatMap(entry -> entry.lastHeard().keySet().stream())
                .flatMap(id -> Stream.ofNullable(alerts.get(id)))
                .filter(alert -> alert.isExpired(now) && endedLongAgo(alert, now))
                .forEach(
                        alert -> next.inhibitor().observe(new Tracked(alert.endingAt(until)), now));
        wait = entries.isEmpty() ? Optional.empty() : Optional.of(next);
    }

    private void noteOldAlerts(LogKey key) {
        LogEntry entry = notifications.log().last(key).orElseThrow();
        if (entry.at().plus(LONG_OUTAGE).isAfter(loop.now())) {
            return;
        }
        for (Fingerprint id : entry.awaited()) {
            Alert alert = alerts.get(id);
            if (alert == null || endedLongAgo(alert, loop.now()) || isKeptFiring(alert)) {
                entries.computeIfAbsent(key.group(), _ -> new HashMap<>())
                        .computeIfAbsent(key, _ -> new OldEntry(entry.at(), new HashMap<>()))
                        .lastHeard()
                        .putIfAbsent(
                                id,
                                alert == null
                                        ? entry.at()
                                                .plus(ClusterTiming.DEFAULT.maxSourceClockSkew())
                                        : Instants.later(alert.updatedAt(), alert.startsAt()));
            }
        }
    }

    /// A rule that catches up gives an old version a new expiry. That can arrive before its hold.
    private boolean isKeptFiring(Alert alert) {
        Instant now = loop.now();
        return alert.updatedAt().plus(LONG_OUTAGE).isBefore(now)
                && !alert.isResolved(now)
                && alert.isResolved(now.plus(LONG_OUTAGE));
    }

    private void noteRecentAlerts(LogKey key) {
        LogEntry entry = notifications.log().last(key).orElseThrow();
        for (Fingerprint id : entry.awaited()) {
            Alert alert = alerts.get(id);
            if (alert != null && !endedLongAgo(alert, loop.now())) {
                Instant lastHeard = Instants.later(alert.updatedAt(), alert.startsAt());
                inBackup.computeIfAbsent(id, _ -> new InBackup(lastHeard, new HashMap<>()))
                        .notified()
                        .put(key, entry.at());
            }
        }
    }

    /// The store merges a posted alert with one of a backup that has not expired, and keeps the old
    /// start. So only the posted version shows a new incident. One without a start shows nothing.
    void posted(Alert alert) {
        InBackup old = inBackup.isEmpty() ? null : inBackup.remove(alert.fingerprint());
        if (old == null
                || !alert.startsAt().isAfter(old.lastHeard())
                || alert.startsAt().equals(alert.updatedAt())) {
            return;
        }
        Acknowledgements acks = parts.escalations().acks();
        Optional.ofNullable(alerts.get(alert.fingerprint()))
                .filter(stored ->
                        acks.of(stored)
                                .filter(ack -> ack.at().isBefore(alert.startsAt()))
                                .isPresent())
                .ifPresent(
                        stored -> acks.withdraw(stored, "Tocsin, because the alert fired again"));
        old.notified()
                .forEach((key, at) -> {
                    if (notifications
                            .log()
                            .last(key)
                            .filter(last -> last.at().equals(at))
                            .isPresent()) {
                        entries.computeIfAbsent(key.group(), _ -> new HashMap<>())
                                .computeIfAbsent(key, _ -> new OldEntry(at, new HashMap<>()))
                                .lastHeard()
                                .put(alert.fingerprint(), Instant.EPOCH);
                    }
                });
    }

    /// A rule takes a held alert that fires again for the same incident, and keeps its start. But
    /// that incident may have been resolved after the backup.
    void firesAgain(String group, Fingerprint held) {
        if (parts.restored()) {
            entries.getOrDefault(group, Map.of())
                    .values()
                    .forEach(old -> old.lastHeard().replace(held, Instant.EPOCH));
        }
    }

    private void forgetUnless(LogKey key, Instant at) {
        entries.computeIfPresent(
                key.group(),
                (_, ofGroup) -> {
                    ofGroup.computeIfPresent(key, (_, old) -> old.at().equals(at) ? old : null);
                    return ofGroup.isEmpty() ? null : ofGroup;
                });
    }

    /// An undelivered page is not sent if both its deadline and its alert ended during the outage.
    /// Resolutions still are.
    private void discardIfOutdated(Letters.Entry entry) {
        var pending = entry.letter();
        Instant deadline =
                pending.since()
                        .plus(parts.config().get().outbox().of(entry.key().receiver()).deadline());
        if (pending.state() == Letter.State.DEAD
                || deadline.plus(LONG_OUTAGE).isAfter(loop.now())) {
            return;
        }
        var firing = new HashSet<>(pending.firing());
        if (!firing.removeIf(
                id ->
                        Stream.ofNullable(alerts.get(id))
                                .allMatch(alert -> endedLongAgo(alert, loop.now())))) {
            return;
        }
        LOG.atWarn()
                .addKeyValue("key", entry.key())
                .addKeyValue("alerts", pending.firing().size() - firing.size())
                .log(
                        "Undelivered alerts discarded: they have ended, and their deadline passed"
                                + " while this member was down");
        if (firing.isEmpty() && pending.resolved().isEmpty()) {
            notifications.letters().settle(entry.key());
        } else {
            notifications
                    .letters()
                    .waits(
                            entry.key(),
                            pending.since(),
                            new Letters.Contents(firing, pending.resolved(), pending.ends()));
        }
    }

    /// Whether a flush may go on. If not, it is repeated later.
    boolean admit(Flush flush) {
        boolean recorded = false;
        for (var old : List.copyOf(entries.getOrDefault(flush.key(), Map.of()).entrySet())) {
            recorded |= recordNewIncidents(old.getKey(), old.getValue(), flush);
        }
        if (recorded) {
            // Peers must see the old escalation stop before the new one starts, or they restore it.
            loop.after(ClusterTiming.DEFAULT.ackTimeout(), () -> flushAgain(flush.key()));
            return false;
        }
        wait = wait.filter(current -> loop.now().isBefore(current.until()));
        if (wait.isEmpty() || !waitsForSenders(flush)) {
            return true;
        }
        if (postponed.add(flush.key())) {
            loop.after(
                    Collections.max(List.of(flush.route().groupWait(), MIN_WAIT)),
                    () -> {
                        postponed.remove(flush.key());
                        flushAgain(flush.key());
                    });
        }
        return false;
    }

    private void flushAgain(String group) {
        parts.dispatcher().revive(Set.of(group), List.of());
    }

    /// Returns whether there were any.
    private boolean recordNewIncidents(LogKey key, OldEntry old, Flush flush) {
        var refired = new HashSet<Fingerprint>();
        for (Alert alert : flush.alerts()) {
            if (alert.startsAt()
                    .isAfter(old.lastHeard().getOrDefault(alert.fingerprint(), Instant.MAX))) {
                old.lastHeard().remove(alert.fingerprint());
                refired.add(alert.fingerprint());
            } else if (isCurrent(alert)) {
                // The incident has continued, so the log is right about it from now on.
                old.lastHeard().replace(alert.fingerprint(), Instant.MAX);
            }
        }
        if (refired.isEmpty()) {
            return false;
        }
        parts.escalations().recordResolved(flush.key(), flush.route().receiver(), refired);
        NotificationLog log = notifications.log();
        refired.retainAll(log.last(key).map(LogEntry::notified).orElse(Set.of()));
        if (!refired.isEmpty()) {
            log.doubt(key, log.basis(key, Set.of()), refired, flush.route().repeatInterval());
        }
        return true;
    }

    private boolean isCurrent(Alert alert) {
        return !alert.isResolved(loop.now())
                && alert.updatedAt().plus(LONG_OUTAGE).isAfter(loop.now())
                && !parts.held().test(alert);
    }

    private boolean waitsForSenders(Flush flush) {
        Instant now = loop.now();
        var notified = new HashSet<Fingerprint>();
        entries.getOrDefault(flush.key(), Map.of())
                .values()
                .forEach(old -> notified.addAll(old.lastHeard().keySet()));
        boolean waits = false;
        for (Alert alert : flush.alerts()) {
            if (alert.isResolved(now)) {
                waits |=
                        notified.contains(alert.fingerprint())
                                && alert.isExpired(now)
                                && endedLongAgo(alert, now);
            } else if (wasInhibited(alert)) {
                waits = true;
            } else if (notified.contains(alert.fingerprint())) {
                // The copy in a flush has no end.
                Alert stored = alerts.get(alert.fingerprint());
                waits |= (stored != null && isKeptFiring(stored)) || parts.held().test(alert);
            } else {
                return false;
            }
        }
        return waits;
    }

    /// Whether an old alert inhibited this one, and has not been heard of since.
    private boolean wasInhibited(Alert target) {
        return wait.flatMap(each -> each.inhibitor().muting(target.labels(), loop.now()))
                .map(alerts::get)
                .filter(source ->
                        endedLongAgo(source, loop.now()) && !source.isResolved(target.startsAt()))
                .isPresent();
    }
}
