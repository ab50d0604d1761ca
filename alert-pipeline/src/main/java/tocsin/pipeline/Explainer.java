package tocsin.pipeline;

import static tocsin.pipeline.DeliveryStatus.time;

import tocsin.alert.Alert;
import tocsin.dispatch.Dispatcher;
import tocsin.duration.DurationText;
import tocsin.history.Event;
import tocsin.history.EventData;
import tocsin.incident.Escalations;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.nflog.LogKey;
import tocsin.nflog.NotificationLog;
import tocsin.notify.Integration;
import tocsin.notify.Muting.Cause;
import tocsin.notify.Notifications;
import tocsin.notify.delivery.DeliveryState;
import tocsin.notify.lease.PeerWait;
import tocsin.notify.plan.SkipReason;
import tocsin.outbox.Letter;
import tocsin.outbox.Terms.Escalation;
import tocsin.pipeline.DeliveryStatus.Rank;
import tocsin.pipeline.Explanation.LastTold;
import tocsin.pipeline.internal.BacklogEntry;
import tocsin.pipeline.internal.BacklogTable;
import tocsin.routing.Route;
import tocsin.silence.Silence;
import tocsin.silence.Silences;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Explains the current state of one alert. It prefers replicated state, so that members agree. Use
/// an instance once, on the pipeline's loop.
final class Explainer {
    /// The components that decide about notifications.
    record Sources(
            Views views,
            Dispatcher dispatcher,
            Notifications notifications,
            Escalations escalations,
            Silences silences,
            BacklogTable backlog,
            Views.Current current) {}

    /// The alert's group on a route.
    ///
    /// @param nextFlush empty if the group no longer holds the alert
    /// @param muted what mutes the alert, or empty
    private record Membership(Route route, String key, Optional<Instant> nextFlush, String muted) {}

    private final Sources sources;
    private final Notifications notifications;
    private final AlertView view;
    private final Alert alert;
    private final List<Event> events;
    private final Instant now;
    private final Optional<BacklogEntry> missed;
    private final List<DeliveryStatus> statuses = new ArrayList<>();

    /// @param events the alert's history, oldest first; the notification log has only each group's
    ///   last notification
    Explainer(Sources sources, AlertView view, List<Event> events, Instant now) {
        this.sources = sources;
        this.notifications = sources.notifications();
        this.view = view;
        this.alert = view.alert();
        this.events = events;
        this.now = now;
        this.missed = sources.backlog().missed(alert);
    }

    Explanation explain() {
        List<Explanation.Way> routes =
                sources.current().config().route().match(alert.labels()).stream()
                        .map(this::route)
                        .toList();
        String ended = alert.isExpired(now) ? "expired" : "resolved";
        return new Explanation(
                view,
                alert.isResolved(now) ? ended : "firing",
                routes,
                DeliveryStatus.verdict(statuses)
                        + missed.map(incident -> " (" + incident.origin() + ")").orElse(""));
    }

    private Explanation.Way route(Route route) {
        Labels labels = route.groupBy().of(alert.labels());
        Optional<Dispatcher.Snapshot> snapshot = sources.dispatcher().group(route, labels);
        Optional<Instant> nextFlush = snapshot.map(found -> found.state().nextFlush());
        boolean isMember =
                snapshot.stream()
                        .flatMap(found -> found.alerts().stream())
                        .anyMatch(each -> each.labels().equals(alert.labels()));
        Calendar calendar = sources.current().calendar();
        String inactive = calendar.why(route, now);
        var group =
                new Membership(
                        route,
                        route.groupKey(labels),
                        nextFlush.filter(_ -> isMember),
                        missed.isPresent() ? skipped(route).orElse("") : muted(inactive));

        var integrations = new ArrayList<>(integrations(group, route.receiver(), Optional.empty()));
        if (integrations.isEmpty()) {
            statuses.add(DeliveryStatus.noIntegrations(route.receiver()));
        }
        notifications
                .fallback(route.receiver())
                .ifPresent(fallback -> {
                    String condition =
                            "Fallback: used only if %s cannot be notified for %s"
                                    .formatted(
                                            route.receiver(),
                                            DurationText.format(fallback.after()));
                    integrations.addAll(
                            integrations(group, fallback.receiver(), Optional.of(condition)));
                });
        for (Escalation step : sources.escalations().of(route.receiver())) {
            integrations.addAll(
                    integrations(group, step.receiver(), Optional.of(escalation(group, step))));
        }
        return new Explanation.Way(
                route.id(),
                route.receiver(),
                group.key(),
                labels,
                nextFlush,
                calendar.mutedBy(route, now),
                inactive,
                integrations);
    }

    /// Why a route would not have notified the alert, if it is a missed incident.
    private Optional<String> skipped(Route route) {
        return missed.map(incident -> incident.skips().get(route.id()))
                .map(BacklogEntry.Skip::text);
    }

    private String escalation(Membership group, Escalation step) {
        String primary = group.route().receiver();
        String when =
                sources.escalations()
                        .due(group.key(), primary, step, alert)
                        .map(at -> "at " + time(at))
                        .orElse(DurationText.format(step.after()) + " after notifying " + primary);
        return acknowledgement()
                .map(text -> "Not escalated: " + text)
                .orElse("Will escalate " + when + " unless acknowledged");
    }

    /// @param condition when a fallback or escalation is used; empty for the route's own receiver
    private List<Explanation.Ear> integrations(
            Membership group, String receiver, Optional<String> condition) {
        var explained = new ArrayList<Explanation.Ear>();
        List<Integration> integrations =
                sources.current().config().receivers().stream()
                        .filter(each -> each.name().equals(receiver))
                        .flatMap(each -> each.integrations().stream())
                        .toList();
        for (Integration integration : integrations) {
            LogKey key = integration.key(group.key(), receiver);
            Optional<LastTold> last = lastNotification(key);
            DeliveryStatus status =
                    skipped(group.route())
                            .filter(_ -> condition.isEmpty())
                            .map(DeliveryStatus::notSent)
                            .or(() -> pending(group, key, last))
                            .or(() -> unused(condition, last))
                            .orElseGet(() ->
                                    alert.isResolved(now)
                                            ? resolved(group, key, integration, last)
                                            : firing(group, key, last));
            statuses.add(status);
            explained.add(new Explanation.Ear(key.place(), last, status.text()));
        }
        return explained;
    }

    private Optional<DeliveryStatus> unused(Optional<String> condition, Optional<LastTold> last) {
        return condition
                .filter(_ -> last.filter(sent -> sent.asFiring() || isCurrent(sent)).isEmpty())
                .map(text ->
                        new DeliveryStatus(
                                Rank.UNUSED,
                                alert.isResolved(now) ? "Not needed: the alert has resolved" : text,
                                ""));
    }

    private boolean isCurrent(LastTold last) {
        return alert.isResolved(now) ? last.asResolved() : last.asFiring();
    }

    /// An alert that fires again counts as not notified, even if its earlier resolution is pending.
    private Optional<LastTold> lastNotification(LogKey key) {
        NotificationLog log = notifications.log();
        Fingerprint id = alert.fingerprint();
        return log.last(key)
                .map(entry ->
                        new LastTold(
                                entry.at(),
                                log.writer(key),
                                (alert.isResolved(now) ? entry.open() : entry.notified())
                                        .contains(id),
                                entry.resolved().contains(id)));
    }

    /// The status of a notification that is due and has not been delivered.
    private Optional<DeliveryStatus> pending(
            Membership group, LogKey key, Optional<LastTold> last) {
        if (!group.muted().isEmpty() || last.filter(this::isCurrent).isPresent()) {
            return Optional.empty();
        }
        Fingerprint id = alert.fingerprint();
        return notifications
                .letters()
                .of(key)
                .filter(entry -> entry.firing().contains(id) || entry.resolved().contains(id))
                .filter(_ -> !isHeldInMinority(key))
                .flatMap(entry -> inOutbox(group, key, entry))
                .or(() ->
                        group.nextFlush()
                                .flatMap(_ -> waitingReason(key))
                                .map(DeliveryStatus::waiting));
    }

    /// Does not say whose turn it is, because members would then give different answers.
    private Optional<String> waitingReason(LogKey key) {
        return notifications
                .waitsFor(key)
                .map(local -> isHeldInMinority(key) ? local : "queued for " + key.receiver());
    }

    private boolean isHeldInMinority(LogKey key) {
        return notifications
                .state(key)
                .filter(state ->
                        state.phase()
                                instanceof DeliveryState.WaitingForPeers(PeerWait.MinorityHold _))
                .isPresent();
    }

    private static Optional<DeliveryStatus> inOutbox(Membership group, LogKey key, Letter entry) {
        DeliveryStatus failing =
                DeliveryStatus.failing(
                        key.receiver(),
                        entry.attempts(),
                        entry.cause()
                                .replaceFirst(
                                        "^notify retry canceled due to unrecoverable error after"
                                                + " \\d+ attempts: ",
                                        ""));
        return switch (entry.state()) {
            case PENDING, ASKED ->
                    Optional.of(
                            entry.attempts() > 0
                                    ? failing.withOutlook("will retry")
                                    : DeliveryStatus.waiting(
                                            "queued for "
                                                    + key.receiver()
                                                    + " since "
                                                    + time(entry.since())));
            case DEAD ->
                    Optional.of(
                            (entry.attempts() > 0 ? failing : DeliveryStatus.notSent(entry.cause()))
                                    .withOutlook(
                                            group.nextFlush()
                                                    .map(at -> "will retry at " + time(at))
                                                    .orElse("retry it from the outbox")));
            case DROPPED ->
                    Optional.of(
                            DeliveryStatus.notSent(new SkipReason.Dropped(entry.lastAt()).text()));
            case SETTLED -> Optional.empty();
        };
    }

    private DeliveryStatus firing(Membership group, LogKey key, Optional<LastTold> last) {
        Optional<Instant> sentAt = last.filter(LastTold::asFiring).map(LastTold::at);
        if (!group.muted().isEmpty()) {
            return sentAt.or(() -> lastDelivery(key).map(Event::at))
                    .map(at ->
                            DeliveryStatus.sent(key.receiver(), at)
                                    .and("not repeated: " + group.muted()))
                    .orElseGet(() -> DeliveryStatus.notSent(group.muted()));
        }
        if (sentAt.isEmpty()) {
            return group.nextFlush()
                    .map(at -> DeliveryStatus.waiting("the next group flush is at " + time(at)))
                    .orElseGet(() ->
                            DeliveryStatus.notSent(
                                    "the alert is in no group; the group limit may have been"
                                            + " reached"));
        }
        DeliveryStatus sent = DeliveryStatus.sent(key.receiver(), sentAt.get());
        return acknowledgement()
                .map(text -> sent.and("not repeated: " + text))
                .orElseGet(() ->
                        sent.withOutlook(
                                "will repeat at the first flush after "
                                        + time(sentAt.get().plus(group.route().repeatInterval()))));
    }

    private DeliveryStatus resolved(
            Membership group, LogKey key, Integration integration, Optional<LastTold> last) {
        if (!integration.sendResolved()) {
            return resolution("not sent: send_resolved is off");
        }
        if (last.filter(LastTold::asResolved).isPresent()) {
            return DeliveryStatus.resolutionSent(key.receiver(), last.get().at());
        }
        if (last.filter(LastTold::asFiring).isEmpty()) {
            return resolvedFromHistory(group, key);
        }
        if (!group.muted().isEmpty() && !integration.closesIncidents()) {
            return resolution("not sent: " + group.muted());
        }
        Optional<Event> held =
                latest(
                        key,
                        event ->
                                event.kind() == Event.Kind.HELD
                                        && event.receiver().equals(key.place())
                                        && event.data() == EventData.Marker.NONE
                                        && event.at().isAfter(alert.updatedAt())
                                        && event.at().isAfter(alert.endsAt()));
        if (held.isPresent()) {
            return resolution("not sent: " + held.get().detail());
        }
        String despite =
                group.muted().isEmpty() ? "" : " to close the incident, although " + group.muted();
        return resolution(
                group.nextFlush()
                        .map(at -> "will be sent at " + time(at) + despite)
                        .orElse("not sent: the alert was muted when its group was flushed"));
    }

    /// The group's last notification does not list the alert. As in Alertmanager, an alert that was
    /// muted then gets no resolved notification of its own.
    private DeliveryStatus resolvedFromHistory(Membership group, LogKey key) {
        String outcome =
                group.nextFlush()
                        .filter(_ -> group.muted().isEmpty())
                        .map(at ->
                                "will be sent at "
                                        + time(at)
                                        + " only with other alerts of its group")
                        .orElse("not sent");
        Optional<Instant> sent = lastDelivery(key).map(Event::at);
        if (sent.isEmpty()) {
            return resolution(outcome + ": no firing notification is on record");
        }
        if (!sent.get().isBefore(alert.endsAt())) {
            return DeliveryStatus.resolutionSent(key.receiver(), sent.get());
        }
        return latest(key, event -> event.kind().isMuting() && event.at().isAfter(sent.get()))
                .map(muted ->
                        resolution(
                                outcome
                                        + ": the alert was muted when its group was flushed at "
                                        + time(muted.at())))
                .orElseGet(() ->
                        resolution(
                                "not on record; the firing notification was sent at "
                                        + time(sent.get())));
    }

    private static DeliveryStatus resolution(String outcome) {
        return new DeliveryStatus(Rank.NOT_SENT, "Resolved notification " + outcome, "");
    }

    /// The last delivery of this occurrence.
    private Optional<Event> lastDelivery(LogKey key) {
        return latest(
                key,
                event ->
                        event.kind().isDelivery()
                                && event.receiver().equals(key.place())
                                && !event.at().isBefore(alert.startsAt()));
    }

    private Optional<Event> latest(LogKey key, Predicate<Event> wanted) {
        return events.reversed().stream()
                .filter(event -> event.group().equals(key.group()))
                .filter(wanted)
                .findFirst();
    }

    private Optional<String> acknowledgement() {
        return sources.escalations()
                .acks()
                .of(alert)
                .map(ack -> new SkipReason.Acknowledged(ack).text());
    }

    /// The first cause, in the order of the mute stages.
    private String muted(String inactive) {
        Optional<Alert> source =
                view.status().inhibitedBy().stream()
                        .flatMap(id -> sources.views().alert(id).stream())
                        .map(AlertView::alert)
                        .findFirst();
        if (source.isPresent()) {
            return Cause.INHIBITION.words(List.of(DeliveryStatus.name(source.get().labels())))
                    + " since "
                    + time(Collections.max(List.of(source.get().startsAt(), alert.startsAt())));
        }
        if (!inactive.isEmpty()) {
            return inactive;
        }
        return view.status().silencedBy().stream()
                .flatMap(id -> sources.silences().get(id).stream())
                .max(Comparator.comparing(Silence::endsAt).thenComparing(Silence::id))
                .map(silence ->
                        Cause.SILENCE.words(List.of(InputRecorder.describe(silence)))
                                + " until "
                                + time(silence.endsAt()))
                .orElse("");
    }
}
