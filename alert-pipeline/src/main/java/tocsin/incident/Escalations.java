package tocsin.incident;

import org.jspecify.annotations.Nullable;

import tocsin.alert.Alert;
import tocsin.labels.Fingerprint;
import tocsin.loop.EventLoop;
import tocsin.loop.EventLoop.Timer;
import tocsin.oncall.internal.OnCallConfig;
import tocsin.oncall.internal.Page;
import tocsin.oncall.internal.Paging;
import tocsin.oncall.internal.Roster;
import tocsin.oncall.internal.Step;
import tocsin.oncall.internal.StepPages;
import tocsin.outbox.OutboxTerms;
import tocsin.outbox.Terms.Escalation;
import tocsin.replica.ReplicatedMap;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;

/// Finds alerts that were not acknowledged in time. Confined to the loop of its map.
///
/// Only the start of each alert's escalation is stored: the first flush that had it unmuted. An
/// acknowledgement moves the start to its own expiry. [Paging] derives the pages from that, and the
/// notification log shows which have been sent. Whenever a page becomes due, this class requests a
/// flush of the group, and the planner decides what to send.
public final class Escalations {
    /// Members that flush this soon after the scheduled time take that as the start, and so agree.
    private static final Duration PUNCTUAL = Duration.ofSeconds(1);

    private final ReplicatedMap<IncidentKey, Incident> map;
    private final Acknowledgements acks;
    private final EventLoop loop;
    private final Map<IncidentKey, Watch> watches = new HashMap<>();
    private final Set<Fingerprint> changedAlerts = new HashSet<>();
    private final Set<String> changedSchedules = new HashSet<>();
    private OutboxTerms terms = OutboxTerms.DEFAULT;
    private OnCallConfig onCall = OnCallConfig.NONE;
    private Function<String, Optional<Roster>> rosters = _ -> Optional.empty();
    private StepPages.Refusals refuses = (_, _, _) -> false;
    private @Nullable Consumer<String> flush;

    /// One time at which a receiver is due, for the alerts that have one start.
    private record Due(Instant start, String receiver, Instant at) {}

    /// What this member has flushed for an incident, and when it will look again.
    private static final class Watch {
        Set<Due> flushed = new HashSet<>();
        @Nullable Timer timer;
    }

    /// Escalations over the map of this member.
    public Escalations(
            ReplicatedMap<IncidentKey, Incident> map, Acknowledgements acks, EventLoop loop) {
        this.map = map;
        this.acks = acks;
        this.loop = loop;
        map.watch(this::changed);
        acks.listen((alert, _) -> note(changedAlerts, alert));
    }

    /// Starts the timers.
    ///
    /// @param flusher flushes the group with the given key
    public void open(Consumer<String> flusher) {
        flush = flusher;
        armAll();
    }

    /// Replaces the delivery policies.
    public void use(OutboxTerms newTerms) {
        terms = newTerms;
        armAll();
    }

    /// Returns an interface of an `internal` package, for the other parts of Tocsin.
    ///
    /// @throws ClassCastException if there is none of this type
    public <T> T unwrap(Class<T> type) {
        return type.cast(new Pages());
    }

    private final class Pages implements StepPages {
        @Override
        public void use(OnCallConfig config, Function<String, Optional<Roster>> byName) {
            onCall = config;
            rosters = byName;
        }

        @Override
        public void skipRefusing(Refusals test) {
            refuses = test;
        }

        @Override
        public List<Page> pages(String group, String receiver, Instant start) {
            return Escalations.this.pages(new IncidentKey(group, receiver), start);
        }

        @Override
        public Function<Alert, List<Page>> duePages(String group, String receiver) {
            return Escalations.this.duePages(new IncidentKey(group, receiver));
        }
    }

    /// The steps of a receiver to other fixed receivers, earliest first.
    public List<Escalation> of(String receiver) {
        var steps = new ArrayList<>(terms.of(receiver).escalations());
        steps.removeIf(step -> step.receiver().equals(receiver));
        return steps;
    }

    private List<Step> steps(String receiver) {
        return onCall.stepsOf(receiver, terms);
    }

    /// Whether a receiver has steps.
    public boolean escalates(String receiver) {
        return !steps(receiver).isEmpty();
    }

    /// The other receivers that the steps of a receiver can notify.
    public Set<String> receivers(String receiver) {
        List<Step> steps = steps(receiver);
        if (steps.isEmpty()) {
            return Set.of();
        }
        var names = new LinkedHashSet<String>();
        for (Step step : steps) {
            switch (step.target()) {
                case Step.ToReceiver(var name) -> names.add(name);
                case Step.ToSchedule(var name, _) ->
                        rosters.apply(name).ifPresent(roster -> names.addAll(roster.receivers()));
            }
        }
        names.remove(receiver);
        return names;
    }

    /// Starts the escalations of a flush's unmuted alerts, and ends those of resolved ones. The
    /// caller sends the pages that are due at once.
    ///
    /// @param scheduled the scheduled time of the flush
    /// @param refresh how often to rewrite an unchanged entry, so that it does not expire
    public void flushed(
            IncidentKey key, Set<Fingerprint> firing, Instant scheduled, Duration refresh) {
        Instant now = loop.now();
        Incident known = map.get(key).orElse(Incident.NEW);
        var ended = new HashSet<>(known.since().keySet());
        ended.removeIf(id -> firing.contains(id) || !hasEnded(id, known, now));
        boolean starts = !known.since().keySet().containsAll(firing);
        boolean isStale = !known.since().isEmpty() && known.at().plus(refresh).isBefore(now);
        if (!starts && !isStale && ended.isEmpty()) {
            return;
        }
        Instant start =
                scheduled.isBefore(now) && scheduled.plus(PUNCTUAL).isAfter(now) ? scheduled : now;
        if (starts) {
            watches.computeIfAbsent(key, _ -> new Watch())
                    .flushed
                    .addAll(due(start, pages(key, start), now));
        }
        map.put(key, known.without(ended).with(firing, start, now));
    }

    /// An unknown alert of a recent entry may still be on its way to this member.
    private boolean hasEnded(Fingerprint id, Incident incident, Instant now) {
        return acks.alert(id)
                .map(alert -> alert.isResolved(now))
                .orElseGet(() ->
                        incident.since()
                                .getOrDefault(id, now)
                                .plus(Acknowledgements.STANDARD)
                                .isBefore(now));
    }

    /// Starts the escalations of notified alerts that have none.
    ///
    /// @deprecated a flush starts them; use [#flushed]
    @Deprecated
    public void told(String group, String receiver, Set<Fingerprint> firing) {
        var key = new IncidentKey(group, receiver);
        Optional<Incident> known = map.get(key);
        if (escalates(receiver) && (known.isPresent() || !firing.isEmpty())) {
            Incident before = known.orElse(Incident.NEW);
            var ended = new HashSet<>(before.since().keySet());
            ended.removeAll(firing);
            map.put(key, before.without(ended).with(firing, loop.now(), loop.now()));
        }
    }

    /// Forgets alerts that resolved without a notification, so that their next occurrence restarts
    /// the escalation.
    public void recordResolved(String group, String receiver, Set<Fingerprint> ended) {
        var key = new IncidentKey(group, receiver);
        map.get(key)
                .filter(known -> !Collections.disjoint(known.since().keySet(), ended))
                .ifPresent(known -> map.put(key, known.without(ended)));
    }

    /// The person whom a receiver reaches, or the receiver's name unless there is exactly one.
    public String personOf(String receiver) {
        return onCall.peopleByReceiver().getOrDefault(receiver, receiver);
    }

    /// The acknowledgements that stop escalations.
    public Acknowledgements acks() {
        return acks;
    }

    /// When an alert's steps started or, if it is acknowledged, will start again. Empty until a
    /// flush has had it unmuted.
    public Optional<Instant> start(IncidentKey key, Fingerprint alert) {
        return map.get(key)
                .map(incident -> incident.since().get(alert))
                .map(since -> start(alert, since));
    }

    private Instant start(Fingerprint alert, Instant since) {
        return acks.expiry(alert).filter(since::isBefore).orElse(since);
    }

    private List<Page> pages(IncidentKey key, Instant start) {
        return Paging.pages(
                steps(key.receiver()),
                rosters,
                start,
                loop.now(),
                (receiver, since) -> refuses.test(key.group(), receiver, since));
    }

    private Function<Alert, List<Page>> duePages(IncidentKey key) {
        Instant now = loop.now();
        var byStart = new HashMap<Instant, List<Page>>();
        return alert ->
                start(key, alert.fingerprint())
                        .filter(start -> !alert.isResolved(now) && !start.isAfter(now))
                        .map(start ->
                                byStart.computeIfAbsent(
                                        start,
                                        _ ->
                                                pages(key, start).stream()
                                                        .filter(page -> !page.first().isAfter(now))
                                                        .sorted((a, b) ->
                                                                b.first().compareTo(a.first()))
                                                        .toList()))
                        .orElse(List.of());
    }

    /// The last time at which a step was due for a receiver. A notification from before then must
    /// be repeated.
    ///
    /// Only the oldest alert sets the pace of repeated steps, or a group would be repeated once for
    /// each of its alerts. A step at the very start repeats nothing: it is the first notification,
    /// even if members have disagreed about its time.
    ///
    /// @param alerts the unmuted firing alerts
    public Optional<Instant> lastStep(
            IncidentKey key, String receiver, Collection<Fingerprint> alerts) {
        Instant now = loop.now();
        Map<Fingerprint, Instant> since = map.get(key).map(Incident::since).orElse(Map.of());
        var sinceByStart = new TreeMap<Instant, Instant>();
        for (Fingerprint alert : alerts) {
            Instant first = since.get(alert);
            if (first != null) {
                sinceByStart.put(start(alert, first), first);
            }
        }
        var times = new TreeSet<Instant>();
        sinceByStart
                .headMap(now, true)
                .forEach((start, first) -> {
                    for (Page page : pages(key, start)) {
                        page.latest(now)
                                .filter(_ -> page.receiver().equals(receiver))
                                .map(latest ->
                                        start.equals(sinceByStart.firstKey())
                                                ? latest
                                                : page.first())
                                .filter(first::isBefore)
                                .ifPresent(times::add);
                    }
                });
        return times.isEmpty() ? Optional.empty() : Optional.of(times.last());
    }

    /// When an alert will escalate unless acknowledged; empty until a flush has had it unmuted.
    public Optional<Instant> due(String group, String receiver, Escalation step, Alert alert) {
        return start(new IncidentKey(group, receiver), alert.fingerprint())
                .map(start -> start.plus(step.after()));
    }

    /// The alerts for a step's receiver: overdue ones, and those that it has already been sent.
    ///
    /// @param notified the alerts that it has seen firing
    public List<Alert> escalated(
            IncidentKey key, Escalation step, List<Alert> alerts, Set<Fingerprint> notified) {
        Instant now = loop.now();
        return alerts.stream()
                .filter(alert ->
                        notified.contains(alert.fingerprint())
                                || (!alert.isResolved(now)
                                        && due(key.group(), key.receiver(), step, alert)
                                                .filter(due -> !now.isBefore(due))
                                                .isPresent()))
                .toList();
    }

    /// Reports that other people may be on call for a schedule.
    public void scheduleChanged(String name) {
        note(changedSchedules, name);
    }

    /// Reports that a receiver has refused a group, which may bring a person's next step forward.
    public void refused(IncidentKey key) {
        if (watches.containsKey(key)) {
            arm(key);
        }
    }

    /// Collects changes, so that a thousand acknowledgements cost one pass over the incidents.
    private <T> void note(Set<T> changes, T change) {
        if (watches.isEmpty()) {
            return;
        }
        if (changedAlerts.isEmpty() && changedSchedules.isEmpty()) {
            loop.after(Duration.ZERO, this::armChanged);
        }
        changes.add(change);
    }

    private void armChanged() {
        List<IncidentKey> affected = watches.keySet().stream().filter(this::hasChanged).toList();
        changedAlerts.clear();
        changedSchedules.clear();
        affected.forEach(this::arm);
    }

    private boolean hasChanged(IncidentKey key) {
        return (!changedSchedules.isEmpty()
                        && !Collections.disjoint(changedSchedules, schedules(key)))
                || map.get(key)
                        .filter(incident ->
                                !Collections.disjoint(changedAlerts, incident.since().keySet()))
                        .isPresent();
    }

    private List<String> schedules(IncidentKey key) {
        var names = new ArrayList<String>();
        for (Step step : steps(key.receiver())) {
            if (step.target() instanceof Step.ToSchedule(var name, _)) {
                names.add(name);
            }
        }
        return names;
    }

    /// A member that flushes before it has received the entry writes later starts, and they win the
    /// merge. Those who know the earlier ones write them back.
    private void changed(IncidentKey key, Optional<Incident> before, Optional<Incident> after) {
        var earlier = new HashMap<Fingerprint, Instant>();
        Map<Fingerprint, Instant> known = before.map(Incident::since).orElse(Map.of());
        after.ifPresent(incident ->
                incident.since()
                        .forEach((id, since) -> {
                            Instant first = known.get(id);
                            if (first != null
                                    && first.plus(PUNCTUAL).isBefore(since)
                                    && acks.alert(id)
                                            .filter(alert -> !alert.startsAt().isAfter(first))
                                            .isPresent()) {
                                earlier.put(id, first);
                            }
                        }));
        if (earlier.isEmpty()) {
            arm(key);
            return;
        }
        loop.after(
                Duration.ZERO,
                () ->
                        map.get(key)
                                .ifPresent(incident -> {
                                    var restored = new HashMap<>(incident.since());
                                    earlier.forEach(restored::replace);
                                    map.put(key, new Incident(restored, incident.at()));
                                }));
    }

    private void armAll() {
        var all = new ArrayList<IncidentKey>(map.size());
        map.forEach((key, _) -> all.add(key));
        all.forEach(this::arm);
    }

    /// Looks at an incident in a task of its own, since the caller may be in the middle of a flush.
    private void arm(IncidentKey key) {
        if (flush != null) {
            wake(key, watches.computeIfAbsent(key, _ -> new Watch()), Duration.ZERO);
        }
    }

    private void wake(IncidentKey key, Watch watch, Duration delay) {
        if (watch.timer != null) {
            watch.timer.cancel();
        }
        watch.timer = loop.after(delay, () -> check(key, watch));
    }

    /// Flushes the group if a page has become due, and waits for the next page or handoff.
    private void check(IncidentKey key, Watch watch) {
        Instant now = loop.now();
        var starts = new HashSet<Instant>();
        map.get(key)
                .ifPresent(incident ->
                        incident.since()
                                .forEach((alert, since) -> starts.add(start(alert, since))));
        if (starts.isEmpty()) {
            watches.remove(key);
            return;
        }
        var due = new HashSet<Due>();
        var upcoming = new TreeSet<Instant>();
        for (Instant start : starts) {
            List<Page> pages = pages(key, start);
            due.addAll(due(start, pages, now));
            pages.forEach(page -> page.next(now).ifPresent(upcoming::add));
        }
        for (String name : schedules(key)) {
            rosters.apply(name)
                    .flatMap(roster -> roster.nextBoundary(now))
                    .ifPresent(upcoming::add);
        }
        if (!upcoming.isEmpty()) {
            wake(key, watch, Duration.between(now, upcoming.first()));
        }
        boolean isNew = !watch.flushed.containsAll(due);
        watch.flushed = due;
        if (isNew && flush != null) {
            flush.accept(key.group());
        }
    }

    private static List<Due> due(Instant start, List<Page> pages, Instant now) {
        var due = new ArrayList<Due>();
        pages.forEach(page ->
                page.latest(now).ifPresent(at -> due.add(new Due(start, page.receiver(), at))));
        return due;
    }

    /// @deprecated use [#recordResolved]
    @Deprecated
    @SuppressWarnings("InlineMeSuggester")
    public void letGo(String group, String receiver, Set<Fingerprint> ended) {
        recordResolved(group, receiver, ended);
    }
}
