package tocsin.pipeline.internal.problem;

import tocsin.alert.Alert;
import tocsin.duration.internal.Instants;
import tocsin.inhibit.InhibitRule;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.nflog.LogKey;
import tocsin.oncall.internal.OnCallHost;
import tocsin.oncall.internal.Reach;
import tocsin.outbox.Letter;
import tocsin.pipeline.AlertPipeline;
import tocsin.pipeline.AlertStatus;
import tocsin.pipeline.AlertView;
import tocsin.problem.internal.AlarmLabels;
import tocsin.routing.Route;
import tocsin.silence.Silence;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Reads from the notification log and the outbox whether an alert about a problem has reached
/// anybody. Confined to the pipeline's loop.
record AlarmDelivery(AlertPipeline pipeline, OnCallHost host, PagingFailures paging) {
    /// For how long its delivery may be retried. Less wakes the pager for a hiccup of the chat.
    private static final Duration MAX_RETRY = Duration.ofMinutes(2);

    /// From best to worst.
    enum Outcome {
        /// A silence or an inhibition names it.
        DISMISSED,
        ARRIVED,
        UNDER_WAY,
        /// By a time interval, or by a silence or inhibition that does not name it.
        MUTED,
        FAILED;

        boolean isLost() {
            return this == MUTED || this == FAILED;
        }
    }

    Outcome of(Labels labels, Instant now) {
        return pipeline.views()
                .alert(labels.fingerprint())
                .filter(view -> !view.alert().isResolved(now))
                .flatMap(view ->
                        isDismissed(view)
                                ? Optional.of(Outcome.DISMISSED)
                                : pipeline.config().route().match(labels).stream()
                                        .map(route -> on(route, view, now))
                                        .min(Comparator.naturalOrder()))
                .orElse(Outcome.UNDER_WAY);
    }

    private boolean isDismissed(AlertView view) {
        Stream<List<Matcher>> silences =
                view.status().silencedBy().stream()
                        .flatMap(id -> pipeline.silences().get(id).stream())
                        .map(Silence::matchers);
        Stream<List<Matcher>> inhibitions =
                view.status().inhibitedBy().stream()
                        .flatMap(id -> pipeline.views().alert(id).stream())
                        .flatMap(source ->
                                pipeline.config().inhibitRules().stream()
                                        .filter(rule ->
                                                rule.isSource(source.alert().labels())
                                                        && rule.isTarget(view.alert().labels())))
                        .map(InhibitRule::target);
        return Stream.concat(silences, inhibitions)
                .anyMatch(each -> AlarmLabels.names(each, Labels.ALERT_NAME));
    }

    private Outcome on(Route route, AlertView view, Instant now) {
        Alert alert = view.alert();
        Reach reach = host.reach();
        if (reach.discards(route.receiver()) || paging.hasFailed(route.receiver(), alert)) {
            return Outcome.FAILED;
        }
        Set<String> others = reach.others(route.receiver());
        String group = pipeline.notifications().groupKey(route, alert);
        List<LogKey> keys =
                pipeline.config().receivers().stream()
                        .filter(receiver ->
                                receiver.name().equals(route.receiver())
                                        || others.contains(receiver.name()))
                        .flatMap(receiver ->
                                receiver.integrations().stream()
                                        .map(each ->
                                                new LogKey(
                                                        group,
                                                        receiver.name(),
                                                        each.name(),
                                                        each.index())))
                        .toList();
        if (keys.stream()
                .flatMap(key -> pipeline.notifications().log().last(key).stream())
                .anyMatch(entry -> entry.notified().contains(alert.fingerprint()))) {
            return Outcome.ARRIVED;
        }
        if (view.status().state() == AlertStatus.State.SUPPRESSED
                || isWithin(route.muteTimeIntervals(), now)
                || !(route.activeTimeIntervals().isEmpty()
                        || isWithin(route.activeTimeIntervals(), now))) {
            return Outcome.MUTED;
        }
        return keys.stream().allMatch(key -> hasFailed(key, alert, now))
                ? Outcome.FAILED
                : Outcome.UNDER_WAY;
    }

    /// A dead letter from before the alert says nothing about it.
    private boolean hasFailed(LogKey key, Alert alert, Instant now) {
        return pipeline.notifications()
                .letters()
                .open(key)
                .filter(entry ->
                        entry.state() == Letter.State.DEAD
                                ? entry.firing().contains(alert.fingerprint())
                                        && (entry.lastAt().isAfter(alert.startsAt())
                                                || alert.startsAt().plus(MAX_RETRY).isBefore(now))
                                : Instants.later(entry.since(), alert.startsAt())
                                        .plus(MAX_RETRY)
                                        .isBefore(now))
                .isPresent();
    }

    private boolean isWithin(List<String> intervals, Instant now) {
        return intervals.stream()
                .flatMap(name ->
                        pipeline.config().timeIntervals().getOrDefault(name, List.of()).stream())
                .anyMatch(each -> each.contains(now));
    }
}
