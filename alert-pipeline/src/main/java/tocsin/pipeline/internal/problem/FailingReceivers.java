package tocsin.pipeline.internal.problem;

import tocsin.labels.Labels;
import tocsin.notify.Delivery;
import tocsin.notify.Destination;
import tocsin.oncall.internal.OnCallHost;
import tocsin.outbox.Letter;
import tocsin.outbox.Letters;
import tocsin.outbox.Place;
import tocsin.pipeline.AlertPipeline;
import tocsin.pipeline.AlertView;
import tocsin.problem.internal.AlarmLabels;
import tocsin.problem.internal.Detector;
import tocsin.problem.internal.Detectors;
import tocsin.problem.internal.Problem;
import tocsin.problem.internal.Problem.State;
import tocsin.problem.internal.ProblemKind;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the integrations that fail. It reads the outbox, because another member may be the one
/// that sends.
final class FailingReceivers implements Detector {
    /// Ten minutes, with the delay of the alert.
    private static final Duration OUTAGE = Duration.ofMinutes(9);

    /// The shipped rules about delivery, which are alarms too.
    private static final Set<String> SHIPPED =
            Set.of("TocsinDeadLetters", "TocsinNotificationsFailing");

    private final AlertPipeline pipeline;
    private final OnCallHost host;
    private final PagingFailures paging;

    /// When `TocsinPagingFailed` last reported a receiver. What it had lost by then is no news.
    private final Map<String, Instant> coveredAt = new HashMap<>();

    private int entries;

    private record Failure(State state, String cause) {}

    FailingReceivers(AlertPipeline pipeline, OnCallHost host, PagingFailures paging) {
        this.pipeline = pipeline;
        this.host = host;
        this.paging = paging;
    }

    @Override
    public Duration pause() {
        return Duration.ofMillis(Math.min(10L * entries, 60_000));
    }

    @Override
    public List<Problem> find(Instant now) {
        Set<String> covered = paging.covered();
        covered.forEach(receiver -> coveredAt.put(receiver, now));
        coveredAt.values().removeIf(now.minus(Problem.MAYBE_INTENDED.multipliedBy(2))::isAfter);
        List<Letters.Entry> open = pipeline.notifications().letters().open();
        entries = open.size();
        Map<Place, List<Letter>> byPlace =
                open.stream()
                        .filter(each -> !host.hasDeferredRecipients(each.key()))
                        .collect(
                                Collectors.groupingBy(
                                        each -> Place.of(each.key()),
                                        Collectors.mapping(
                                                Letters.Entry::letter, Collectors.toList())));
        var found = new ArrayList<Problem>();
        for (Destination each : pipeline.notifications().destinations()) {
            String receiver = each.place().receiver();
            worst(receiver, byPlace.getOrDefault(each.place(), List.of()), now)
                    .or(() ->
                            each.health()
                                    .lastFailure()
                                    .filter(_ -> each.health().failures() > 0)
                                    .map(last -> new Failure(State.QUIET, last.cause())))
                    .map(failure -> problem(each.place(), failure))
                    .map(problem ->
                            covered.contains(receiver) && problem.state() == State.FIRING
                                    ? problem.with(State.PENDING)
                                    : problem)
                    .ifPresent(found::add);
        }
        return found;
    }

    /// An entry without an attempt counts while it waits behind one that is being retried.
    private Optional<Failure> worst(String receiver, List<Letter> all, Instant now) {
        Optional<Letter> retried =
                all.stream()
                        .filter(each -> each.attempts() > 0 && each.state() != Letter.State.DEAD)
                        .max(Comparator.comparing(Letter::lastAt));
        return all.stream()
                .flatMap(entry ->
                        (entry.attempts() > 0 ? Stream.of(entry) : retried.stream())
                                .map(attempt ->
                                        new Failure(
                                                state(receiver, entry, attempt, now),
                                                attempt.cause())))
                .max(Comparator.comparing(Failure::state));
    }

    private State state(String receiver, Letter entry, Letter attempt, Instant now) {
        boolean isDead = attempt.state() == Letter.State.DEAD;
        if ((!isDead && attempt.reason().equals(Delivery.Reason.RATE_LIMITED.label()))
                || !firedAfter(entry, now.minus(Problem.MAYBE_INTENDED))) {
            return State.QUIET;
        }
        Instant reported = coveredAt.get(receiver);
        boolean isNews =
                reported == null
                        || firedAfter(
                                entry,
                                reported.plus(pause()).plus(Detectors.INTERVAL.multipliedBy(2)));
        return isNews
                        && (isDead
                                || (attempt.attempts() > 1
                                        && attempt.since().plus(OUTAGE).isBefore(now)))
                ? State.FIRING
                : State.PENDING;
    }

    /// Whether an entry has an alert, other than an alarm, that still fired at a time. A very large
    /// one names none.
    private boolean firedAfter(Letter entry, Instant time) {
        return entry.firing().isEmpty()
                ? entry.resolved().isEmpty() && entry.lastAt().isAfter(time)
                : entry.firing().stream()
                        .flatMap(id -> pipeline.views().alert(id).stream())
                        .map(AlertView::alert)
                        .anyMatch(alert ->
                                !alert.isResolved(time)
                                        && AlarmLabels.alarm(alert.labels()).isEmpty()
                                        && !SHIPPED.contains(alert.name()));
    }

    private Problem problem(Place place, Failure failure) {
        return new Problem(
                        ProblemKind.RECEIVER_FAILING,
                        Labels.of(
                                "receiver",
                                place.receiver(),
                                "integration",
                                place.integration() + "[" + place.index() + "]"),
                        failure.state(),
                        "Notifications to " + place + " are failing",
                        "Check its address and credentials; `tocsin outbox show` lists what is"
                                + " undelivered. Last error: "
                                + Problem.excerpt(failure.cause()))
                .ownedBy(host.reach().scopeOf(place.receiver()));
    }
}
