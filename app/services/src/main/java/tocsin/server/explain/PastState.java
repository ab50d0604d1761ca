package tocsin.server.explain;

import tocsin.history.DeliveryStats;
import tocsin.history.Event;
import tocsin.history.EventData;
import tocsin.labels.Fingerprint;
import tocsin.pipeline.DeliveryStatus;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/// Reconstructs from an alert's events what had happened to its latest occurrence.
final class PastState {
    /// @param receiver with or without its integration
    private record Destination(String group, String receiver) {}

    private final Fingerprint alert;
    private final EventNames names;
    private final Predicate<String> discards;
    private final Map<Destination, DeliveryStatus> statuses = new LinkedHashMap<>();
    private final Map<Destination, Integer> failures = new HashMap<>();
    private final Map<Destination, Event> muting = new LinkedHashMap<>();
    private Optional<Event> end = Optional.empty();
    private Optional<Event> acknowledgement = Optional.empty();

    /// @param events oldest first
    PastState(Fingerprint alert, List<Event> events, EventNames names, Predicate<String> discards) {
        this.alert = alert;
        this.names = names;
        this.discards = discards;
        events.forEach(this::apply);
    }

    private void apply(Event event) {
        var destination = new Destination(event.group(), event.receiver());
        var route = new Destination(event.group(), event.receiverName());
        switch (event.kind()) {
            case RECEIVED -> received();
            case RESOLVED, EXPIRED -> end = end.or(() -> Optional.of(event));
            case ACKNOWLEDGED -> acknowledgement = Optional.of(event);
            case UNACKNOWLEDGED -> acknowledgement = Optional.empty();
            case GROUPED -> {
                muting.remove(route);
                if (discards.test(event.receiver())) {
                    statuses.put(route, DeliveryStatus.noIntegrations(event.receiver()));
                }
            }
            case INHIBITED, SILENCED, TIME_MUTED ->
                    muting.merge(
                            route,
                            event,
                            (first, next) -> first.detail().equals(next.detail()) ? first : next);
            case DELIVERED, TOLD_ELSEWHERE -> {
                if (event.firing().contains(alert)) {
                    muting.remove(route);
                }
                delivered(destination, event);
            }
            case RETRIED, FAILED -> {
                muting.remove(route);
                statuses.put(
                        destination,
                        DeliveryStatus.failing(
                                event.receiverName(),
                                failures.merge(destination, 1, Integer::sum),
                                DeliveryStats.Failure.of(event).cause()));
            }
            case HELD -> {
                if (event.group().isEmpty()) {
                    skippedIncident(destination, event);
                } else if (end.isEmpty()) {
                    muting.remove(route);
                    statuses.putIfAbsent(
                            destination,
                            DeliveryStatus.waiting(
                                    event.data() == EventData.Marker.STANDBY
                                            ? "queued for " + event.receiverName()
                                            : names.describe(event)));
                }
            }
            default -> {}
        }
    }

    /// An incident from a backlog says nothing about a later one that is firing.
    private void skippedIncident(Destination destination, Event event) {
        if (end.isPresent()) {
            statuses.put(destination, DeliveryStatus.notSent(event.detail()));
        }
    }

    /// Keeps the muting, which is not recorded again if the alert never left its group.
    private void received() {
        if (end.isPresent()) {
            statuses.keySet().removeIf(destination -> !discards.test(destination.receiver()));
            failures.clear();
            acknowledgement = Optional.empty();
            end = Optional.empty();
        }
    }

    /// A resolved notification does not replace the firing one, which is what paged.
    private void delivered(Destination destination, Event event) {
        boolean recovered = failures.remove(destination) != null;
        boolean asFiring =
                event.data() instanceof EventData.Sent
                        ? event.firing().contains(alert)
                        : end.isEmpty();
        if (asFiring) {
            statuses.put(destination, DeliveryStatus.sent(event.receiverName(), event.at()));
        } else if (recovered || !statuses.containsKey(destination)) {
            statuses.put(
                    destination, DeliveryStatus.resolutionSent(event.receiverName(), event.at()));
        }
    }

    String state() {
        return end.map(event -> event.kind().word()).orElse("firing");
    }

    String verdict() {
        var all = new ArrayList<>(statuses.values());
        muting.forEach((route, event) -> all.add(muted(route, event)));
        if (all.isEmpty()) {
            all.add(
                    end.isPresent()
                            ? DeliveryStatus.notSent("no attempt was made while it fired")
                            : DeliveryStatus.waiting(
                                    "waiting for its group's flush or in the outbox"));
        }
        return DeliveryStatus.verdict(all)
                + acknowledgement.map(event -> "; acknowledged " + event.detail()).orElse("")
                + end.map(event -> "; " + state() + " at " + DeliveryStatus.time(event.at()))
                        .orElse("");
    }

    private DeliveryStatus muted(Destination route, Event event) {
        String reason =
                (event.kind() == Event.Kind.TIME_MUTED ? "muted" : event.kind().word())
                        + " "
                        + names.describe(event)
                        + " since "
                        + DeliveryStatus.time(event.at());
        boolean wasSent =
                statuses.entrySet().stream()
                        .anyMatch(each ->
                                each.getKey().group().equals(route.group())
                                        && each.getValue().rank() == DeliveryStatus.Rank.SENT);
        return wasSent
                ? new DeliveryStatus(DeliveryStatus.Rank.NOT_SENT, "Not repeated: " + reason, "")
                : DeliveryStatus.notSent(reason);
    }
}
