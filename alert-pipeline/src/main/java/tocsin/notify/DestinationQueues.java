package tocsin.notify;

import tocsin.nflog.LogKey;
import tocsin.outbox.Desk;
import tocsin.outbox.Pauses;
import tocsin.outbox.Place;
import tocsin.outbox.Terms;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The queue of each integration. A reload keeps the state of the integrations that remain.
final class DestinationQueues {
    private final Desk.With<DeliveryRunner> dependencies;
    private final Map<Place, Desk<DeliveryRunner>> queues = new HashMap<>();

    DestinationQueues(Sender sender, Pauses pauses, Peers peers) {
        this.dependencies =
                new Desk.With<>(
                        sender.loop(),
                        sender.outboxMetrics(),
                        pauses,
                        () -> peers.live().size(),
                        (queue, digest) -> {
                            Sender.Permit permit = sender.permit(queue, digest.size());
                            digest.forEach(runner -> runner.offer(permit));
                        });
        pauses.listen((address, pause) -> {
            for (Desk<DeliveryRunner> queue : queues.values()) {
                if (queue.address().equals(address)) {
                    queue.heard(pause);
                }
            }
        });
    }

    void use(Notifications.Rules rules) {
        var configured = new HashSet<Place>();
        for (Receiver receiver : rules.receivers().values()) {
            Terms policy = rules.outbox().of(receiver.name());
            for (Integration integration : receiver.integrations()) {
                var place = new Place(receiver.name(), integration.name(), integration.index());
                Place address = place.withSettings(integration.settings());
                configured.add(place);
                Desk<DeliveryRunner> queue =
                        queues.computeIfAbsent(
                                place, _ -> new Desk<>(place, address, policy, dependencies));
                queue.move(address);
                queue.use(policy);
            }
        }
        queues.keySet().retainAll(configured);
    }

    Optional<Desk<DeliveryRunner>> of(LogKey key) {
        return Optional.ofNullable(queues.get(Place.of(key)));
    }

    List<Destination> all() {
        return queues.values().stream()
                .map(queue ->
                        new Destination(
                                queue.place(),
                                queue.terms(),
                                queue.health(),
                                queue.queued(),
                                queue.pausedUntil()))
                .sorted(Comparator.comparing(found -> found.place().toString()))
                .toList();
    }
}
