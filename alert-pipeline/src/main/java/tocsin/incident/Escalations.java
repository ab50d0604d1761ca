package tocsin.incident;

import tocsin.alert.Alert;
import tocsin.labels.Fingerprint;
import tocsin.loop.EventLoop;
import tocsin.loop.EventLoop.Timer;
import tocsin.outbox.OutboxTerms;
import tocsin.outbox.Terms.Escalation;
import tocsin.replica.ReplicatedMap;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/// Finds notified alerts that were not acknowledged in time. When a step is due it requests a flush
/// of the group, and the planner decides what to send. Confined to the loop of its map.
public final class Escalations {
    private final ReplicatedMap<IncidentKey, Incident> map;
    private final Acknowledgements acks;
    private final EventLoop loop;
    private final Map<IncidentKey, Timer> timers = new HashMap<>();
    private final Map<IncidentKey, Instant> lastFlushed = new HashMap<>();
    private OutboxTerms terms = OutboxTerms.DEFAULT;
    private Consumer<String> flush = _ -> {};

    /// Escalations over the map of this member.
    public Escalations(
            ReplicatedMap<IncidentKey, Incident> map, Acknowledgements acks, EventLoop loop) {
        this.map = map;
        this.acks = acks;
        this.loop = loop;
        map.watch((key, _, after) -> arm(key, after));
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

    private void armAll() {
        var all = new ArrayList<IncidentKey>(map.size());
        map.forEach((key, _) -> all.add(key));
        all.forEach(key -> arm(key, map.get(key)));
    }

    /// The escalation steps of a receiver, earliest first.
    public List<Escalation> of(String receiver) {
        var steps = new ArrayList<>(terms.of(receiver).escalations());
        steps.removeIf(step -> step.receiver().equals(receiver));
        return steps;
    }

    /// Records that a receiver was notified of these firing alerts.
    public void told(String group, String receiver, Set<Fingerprint> firing) {
        if (of(receiver).isEmpty()) {
            return;
        }
        var key = new IncidentKey(group, receiver);
        Optional<Incident> known = map.get(key);
        if (known.isPresent() || !firing.isEmpty()) {
            map.put(key, known.orElse(Incident.NEW).notified(firing, loop.now()));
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

    /// The acknowledgements that stop escalations.
    public Acknowledgements acks() {
        return acks;
    }

    /// When an alert will escalate unless acknowledged; empty if the first receiver has not been
    /// notified.
    public Optional<Instant> due(String group, String receiver, Escalation step, Alert alert) {
        return map.get(new IncidentKey(group, receiver))
                .map(incident -> incident.since().get(alert.fingerprint()))
                .map(since -> since.plus(step.after()));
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
                                || isEscalated(key, step, alert, now))
                .toList();
    }

    private boolean isEscalated(IncidentKey key, Escalation step, Alert alert, Instant now) {
        return !alert.isResolved(now)
                && due(key.group(), key.receiver(), step, alert)
                        .filter(due -> !now.isBefore(due))
                        .isPresent()
                && acks.of(alert).isEmpty();
    }

    private void arm(IncidentKey key, Optional<Incident> incident) {
        Timer before = timers.remove(key);
        if (before != null) {
            before.cancel();
        }
        if (incident.isEmpty()) {
            lastFlushed.remove(key);
            return;
        }
        Instant from = lastFlushed.getOrDefault(key, Instant.EPOCH);
        next(incident.get(), of(key.receiver()), from)
                .ifPresent(due -> {
                    Duration left = Duration.between(loop.now(), due);
                    timers.put(
                            key,
                            loop.after(left.isNegative() ? Duration.ZERO : left, () -> flush(key)));
                });
    }

    /// The first moment after `from` at which a step is due for any of the alerts.
    private static Optional<Instant> next(Incident incident, List<Escalation> steps, Instant from) {
        return steps.stream()
                .flatMap(
                        step -> incident.since().values().stream().map(at -> at.plus(step.after())))
                .filter(due -> due.isAfter(from))
                .min(Instant::compareTo);
    }

    private void flush(IncidentKey key) {
        lastFlushed.put(key, loop.now());
        arm(key, map.get(key));
        flush.accept(key.group());
    }

    /// @deprecated use [#recordResolved]
    @Deprecated
    @SuppressWarnings("InlineMeSuggester")
    public void letGo(String group, String receiver, Set<Fingerprint> ended) {
        recordResolved(group, receiver, ended);
    }
}
