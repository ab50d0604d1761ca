package tocsin.pipeline.internal;

import tocsin.alert.Alert;
import tocsin.duration.internal.Instants;
import tocsin.labels.Fingerprint;
import tocsin.nflog.LogKey;
import tocsin.nflog.NotificationLog;
import tocsin.notify.Muting.Cause;
import tocsin.pipeline.internal.BacklogEntry.Phase;
import tocsin.pipeline.internal.BacklogEntry.Skip;
import tocsin.pipeline.internal.EndedAlerts.Lifetime;
import tocsin.routing.Route;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Finds the incidents in the alert store that have had no notification, although the complete
/// samples call for one. While a sender lagged, an alert inhibited them that had ended or never
/// fired, they were held, or they were found too late for a flush. Those that have ended are
/// notified as missed incidents, and the others through [MuteExemptions]. A resolution that such an
/// alert has muted is sent too. Confined to the pipeline's loop.
final class HiddenIncidents {
    private static final BacklogTiming TIMING = BacklogTiming.DEFAULT;

    /// Muting is reported by cause, and a route that has had its turn is closest to a time
    /// interval.
    private static final Skip NOTIFIED =
            new Skip(Cause.MUTE_TIME, List.of("notified"), "it was notified as it began");

    private final Backlog.Parts parts;
    private final DeliveryProgress progress;
    private final Function<List<Lifetime>, PastMuting> past;

    /// How long sources were taken to fire. Each has one stored alert, and they are soon cleared.
    private final List<Lifetime> believed = new ArrayList<>();

    private final EndedAlerts endedTargets = new EndedAlerts(5_000, Duration.ofHours(3));
    private final Set<Fingerprint> unnotified = new LinkedHashSet<>();
    private final Set<Fingerprint> foundLate = new LinkedHashSet<>();

    /// The incidents of which rewinds have found that only a part was sent.
    private final Map<Fingerprint, Alert> longer = new LinkedHashMap<>();

    /// @param past judges by the known occurrences of alerts, and the given ones
    HiddenIncidents(
            Backlog.Parts parts,
            DeliveryProgress progress,
            Function<List<Lifetime>, PastMuting> past) {
        this.parts = parts;
        this.progress = progress;
        this.past = past;
    }

    /// Keeps the times of an ended alert that may have been inhibited, since its next occurrence
    /// replaces it in the store.
    void remember(Alert alert) {
        Instant now = parts.loop().now();
        if (alert.isResolved(now) && parts.routing().get().canBeInhibited(alert)) {
            endedTargets.observe(alert, now);
        }
    }

    /// Call it before a rule's alert is resolved or held.
    void ends(Alert ended) {
        seenLive(ended)
                .filter(stored -> !stored.isResolved(parts.loop().now()))
                .filter(stored -> parts.holds().isSource(stored.labels()))
                .map(stored -> Lifetime.of(soFar(stored)))
                .filter(source ->
                        ended.endsAt()
                                .plus(TIMING.step())
                                .isBefore(Instants.earlier(source.end(), ended.updatedAt())))
                .ifPresent(source -> doubt(parts.holds().withoutGaps(source)));
    }

    /// Call it before a rule's alert is resolved. A hold may have kept it from some routes.
    void resolved(Alert ended) {
        Alert stored = parts.alerts().get(ended.fingerprint());
        if (stored != null && parts.holds().isHeld(stored)) {
            List<String> routes = unaware(stored).stream().map(Route::id).toList();
            if (!routes.isEmpty()) {
                parts.holds().leaveOut(ended, routes);
            }
        }
    }

    /// Applies the incidents of one alert that a rewind has found, oldest first.
    ///
    /// @param ended its occurrences that have been resolved, if it is a source
    void rewound(List<Alert> incidents, List<Lifetime> ended) {
        Alert last = incidents.getLast();
        if (!parts.holds().leftOut(last.labels()).isEmpty()) {
            incidents.forEach(incident -> lengthened(incident).ifPresent(this::judgeWholeSoon));
        }
        boolean isSource = parts.holds().isSource(last.labels());
        if (!isSource && !parts.routing().get().canBeInhibited(last)) {
            return;
        }
        Instant now = parts.loop().now();
        Optional<Alert> stored = seenLive(last);
        var known = new ArrayList<>(ended);
        stored.ifPresent(
                alert -> known.add(Lifetime.of(alert.isResolved(now) ? alert : soFar(alert))));
        var before = new LinkedHashSet<>(withoutGaps(known));
        parts.holds()
                .correct(
                        stored.filter(alert -> !alert.isResolved(now)).orElse(last).startsAt(),
                        known.stream().map(Lifetime::end).reduce(Instant.MIN, Instants::later),
                        incidents);
        if (isSource) {
            withoutGaps(known).forEach(before::remove);
            doubt(List.copyOf(before));
        }
    }

    /// An ended alert without the start and the end in which, by a rewind, it did not fire.
    private Alert asItFired(Alert ended) {
        List<Lifetime> fired = parts.holds().withoutGaps(Lifetime.of(ended));
        return fired.isEmpty()
                ? ended.endingAt(ended.startsAt())
                : withTimes(
                        ended,
                        new Lifetime(
                                ended.labels(), fired.getFirst().start(), fired.getLast().end()));
    }

    private List<Lifetime> withoutGaps(List<Lifetime> occurrences) {
        return occurrences.stream()
                .flatMap(each -> parts.holds().withoutGaps(each).stream())
                .toList();
    }

    /// The stored alert with the times of an ended incident, if it was resolved as a part of that.
    private Optional<Alert> lengthened(Alert incident) {
        Instant now = parts.loop().now();
        return Optional.ofNullable(parts.alerts().get(incident.fingerprint()))
                .filter(stored ->
                        stored.isResolved(now)
                                && incident.isResolved(incident.updatedAt())
                                && incident.startsAt().isBefore(stored.endsAt())
                                && stored.startsAt().isBefore(incident.endsAt())
                                && lengthOf(stored)
                                                .plus(TIMING.step())
                                                .compareTo(lengthOf(incident))
                                        < 0)
                .map(stored -> withTimes(stored, Lifetime.of(incident)));
    }

    private static Duration lengthOf(Alert ended) {
        return Duration.between(ended.startsAt(), ended.endsAt());
    }

    private Alert withTimes(Alert stored, Lifetime times) {
        return new Alert(
                stored.labels(),
                stored.annotations(),
                times.start(),
                times.end(),
                Instants.later(parts.loop().now(), times.end()),
                stored.generatorUrl(),
                false);
    }

    /// The stored version of an alert, unless that is a missed incident.
    private Optional<Alert> seenLive(Alert alert) {
        return Optional.ofNullable(parts.alerts().get(alert.fingerprint()))
                .filter(stored -> !parts.table().isMissed(stored));
    }

    /// Ends an open alert now, or where its hold began. A peer's clock may be ahead.
    private Alert soFar(Alert open) {
        Instant end = parts.holds().endOf(open).orElse(parts.loop().now());
        return open.endingAt(Instants.later(end, open.startsAt()));
    }

    private void doubt(List<Lifetime> sources) {
        if (!sources.isEmpty()) {
            searchSoon();
            believed.addAll(sources);
        }
    }

    /// Notes an alert that is being resolved, and that some route has not got.
    void unnotified(Fingerprint alert) {
        searchSoon();
        unnotified.add(alert);
    }

    /// Notes an open alert that has fired at times when it was not stored as firing.
    void foundLate(Fingerprint alert) {
        searchSoon();
        foundLate.add(alert);
    }

    private void judgeWholeSoon(Alert incident) {
        searchSoon();
        longer.put(incident.fingerprint(), incident);
    }

    /// Other corrections follow within a moment, also from other members.
    private void searchSoon() {
        if (believed.isEmpty() && unnotified.isEmpty() && foundLate.isEmpty() && longer.isEmpty()) {
            parts.loop().after(TIMING.sourceWait(), this::search);
        }
    }

    private void search() {
        PastMuting truth = past.apply(List.of());
        List<Lifetime> sources = List.copyOf(believed);
        PastMuting belief = past.apply(sources);
        Predicate<Alert> doubted = truth.inhibitedBy(sources);
        Set<Fingerprint> certain = Set.copyOf(unnotified);
        Set<Fingerprint> late = Set.copyOf(foundLate);
        Instant since =
                believed.stream().map(Lifetime::start).reduce(Instant.MAX, Instants::earlier);
        var stored = new ArrayList<Alert>();
        parts.alerts().forEach(each -> stored.add(each.alert()));
        believed.clear();
        unnotified.clear();
        foundLate.clear();
        List<Alert> whole = List.copyOf(longer.values());
        longer.clear();
        Instant now = parts.loop().now();
        Set<Fingerprint> reopened =
                reopen(
                        stored.stream()
                                .filter(each ->
                                        each.isResolved(now) && doubted.test(each.endingAt(now)))
                                .toList(),
                        truth);
        for (Alert incident : whole) {
            if (reopened.contains(incident.fingerprint())) {
                judgeWholeSoon(incident);
            } else {
                judgeWhole(incident, truth);
            }
        }
        late.stream().filter(this::isQueued).forEach(this::foundLate);
        for (Alert alert : stored) {
            Fingerprint id = alert.fingerprint();
            if (!alert.isResolved(now)) {
                if (!isQueued(id) && (late.contains(id) || doubted.test(alert))) {
                    judgeOpen(alert, truth);
                }
            } else if (certain.contains(id) || alert.endsAt().isAfter(since)) {
                int before =
                        certain.contains(id)
                                ? Integer.MAX_VALUE
                                : skipsBefore(alert, belief).size();
                judgeEnded(alert, truth, before, reopened.contains(id));
            }
        }
        replacedSince(since).forEach(incident -> judgeReplaced(incident, truth, belief));
    }

    /// The targets that ended after a time and have fired again, with the later one's annotations.
    private List<Alert> replacedSince(Instant time) {
        var replaced = new ArrayList<Alert>();
        endedTargets.forEach(earlier -> {
            Alert last = parts.alerts().get(earlier.labels().fingerprint());
            if (last != null
                    && earlier.end().isAfter(time)
                    && !earlier.end().isAfter(last.startsAt())) {
                replaced.add(withTimes(last, earlier));
            }
        });
        return replaced;
    }

    private void judgeReplaced(Alert incident, PastMuting truth, PastMuting belief) {
        List<Route> routes = routes(incident);
        BacklogTable table = parts.table();
        if (belief.skips(incident, routes).size() == routes.size()
                && truth.skips(asItFired(incident), routes).size() < routes.size()
                && table.of(incident).isEmpty()
                && table.hasRoom(incident)) {
            var _ =
                    table.put(
                            BacklogEntry.waiting(
                                    incident, incident.updatedAt(), parts.peers().self()));
        }
    }

    /// The store has another incident of an alert until its earlier ones are done.
    private boolean isQueued(Fingerprint alert) {
        return !parts.table().pending(alert).isEmpty();
    }

    private void judgeOpen(Alert alert, PastMuting truth) {
        List<Route> unaware = unaware(alert);
        Map<String, Skip> skips = truth.skips(soFar(alert), unaware);
        List<String> due =
                unaware.stream().map(Route::id).filter(id -> !skips.containsKey(id)).toList();
        if (!due.isEmpty()) {
            parts.exemptions().grant(alert, due);
        }
    }

    /// Has the muted resolutions of incidents sent after all, if nothing muted their real ends.
    /// Returns the alerts that had one. They are judged later, or a skip would mute it again.
    private Set<Fingerprint> reopen(List<Alert> ended, PastMuting truth) {
        record Target(LogKey key, Duration repeatInterval) {}
        var due = new LinkedHashMap<Target, Set<Fingerprint>>();
        for (Alert alert : ended) {
            for (Route route : routes(alert)) {
                parts.routing()
                        .get()
                        .keys(route, alert)
                        .filter(key -> parts.mutedResolutions().contains(key, alert))
                        .filter(_ -> !truth.mutesEnd(alert, route))
                        .map(key -> new Target(key, route.repeatInterval()))
                        .forEach(target ->
                                due.computeIfAbsent(target, _ -> new HashSet<>())
                                        .add(alert.fingerprint()));
            }
        }
        NotificationLog log = parts.notifications().log();
        due.forEach((target, alerts) ->
                log.doubt(
                        target.key(),
                        log.basis(target.key(), Set.of()),
                        alerts,
                        target.repeatInterval()));
        return due.values().stream().flatMap(Set::stream).collect(Collectors.toSet());
    }

    private List<Route> unaware(Alert alert) {
        return routes(alert).stream().filter(route -> !progress.isOpen(alert, route)).toList();
    }

    /// An incident whose hold ran out may have been longer, and the routes that it left out get it
    /// then.
    private void judgeWhole(Alert incident, PastMuting truth) {
        List<String> leftOut = parts.holds().leftOut(incident.labels());
        Alert whole = withTimes(incident, Lifetime.of(incident));
        List<Route> routes = routes(whole);
        Map<String, Skip> skips =
                skips(whole, routes, truth, route -> !leftOut.contains(route.id()));
        if (skips.size() < routes.size()) {
            queue(whole, skips);
            parts.holds().leaveOut(whole, List.of());
        }
    }

    /// An entry that changed after the incident had ended has judged all of it.
    private Map<String, Skip> skipsBefore(Alert alert, PastMuting belief) {
        return parts.table()
                .of(alert)
                .filter(entry -> !entry.since().isBefore(alert.endsAt()))
                .map(BacklogEntry::skips)
                .orElseGet(() -> belief.skips(alert, routes(alert)));
    }

    /// @param reopened whether its resolution is about to be sent. Its other routes wait for that
    private void judgeEnded(Alert alert, PastMuting truth, int skippedBefore, boolean reopened) {
        List<Route> routes = routes(alert);
        Map<String, Skip> skips =
                skips(asItFired(alert), routes, truth, route -> progress.hasResolved(alert, route));
        if (skips.size() >= Math.min(skippedBefore, routes.size())) {
            return;
        }
        if (reopened) {
            unnotified(alert.fingerprint());
        } else {
            queue(alert.heardAt(parts.loop().now()), skips);
        }
    }

    /// The routes that would not have notified an incident, and those that already have.
    private static Map<String, Skip> skips(
            Alert incident, List<Route> routes, PastMuting truth, Predicate<Route> hasNotified) {
        var skips = new HashMap<>(truth.skips(incident, routes));
        routes.stream().filter(hasNotified).forEach(route -> skips.put(route.id(), NOTIFIED));
        return skips;
    }

    private List<Route> routes(Alert alert) {
        return parts.routing().get().routes(alert);
    }

    /// An entry that is done stays so, and a millisecond more gives the incident another. A route
    /// that still awaits its resolution is not skipped.
    private void queue(Alert alert, Map<String, Skip> judged) {
        var skips = new HashMap<>(judged);
        skips.keySet().retainAll(unaware(alert).stream().map(Route::id).toList());
        BacklogTable table = parts.table();
        if (!isQueued(alert.fingerprint()) && table.hasRoom(alert)) {
            Alert incident =
                    new Alert(
                            alert.labels(),
                            alert.annotations(),
                            alert.startsAt().minusMillis(table.of(alert).isPresent() ? 1 : 0),
                            alert.endsAt(),
                            alert.updatedAt(),
                            alert.generatorUrl(),
                            false);
            var _ =
                    table.put(
                            new BacklogEntry(
                                    incident,
                                    Phase.FIRING,
                                    alert.updatedAt(),
                                    parts.peers().self(),
                                    skips));
        }
    }
}
