package tocsin.notify;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tocsin.nflog.LogKey;
import tocsin.outbox.DeliveryPolicy;
import tocsin.outbox.IntegrationId;
import tocsin.outbox.Pauses;

/// The queue of each integration. A reload keeps the state of the integrations that remain.
final class DestinationQueues {
  private final SendExecutor sender;
  private final Pauses pauses;
  private final Peers peers;
  private final Duration peerTimeout;
  private final Map<IntegrationId, DestinationState> destinations = new HashMap<>();

  DestinationQueues(SendExecutor sender, Pauses pauses, Peers peers, Duration peerTimeout) {
    this.peerTimeout = peerTimeout;
    this.sender = sender;
    this.pauses = pauses;
    this.peers = peers;
    pauses.listen((address, pause) ->
        destinations.values().forEach(each -> each.pauseChanged(address, pause)));
  }

  void use(Notifications.Rules rules) {
    var configured = new HashSet<IntegrationId>();
    for (Receiver receiver : rules.receivers().values()) {
      DeliveryPolicy policy = rules.outbox().of(receiver.name());
      for (Integration integration : receiver.integrations()) {
        var place = new IntegrationId(receiver.name(), integration.name(), integration.index());
        IntegrationId address = place.withSettings(integration.settings());
        configured.add(place);
        destinations
            .computeIfAbsent(
                place,
                _ ->
                    new DestinationState(
                        place, address, policy, sender, pauses, peers, peerTimeout))
            .reload(address, policy, spacing(integration));
      }
    }
    destinations.keySet().retainAll(configured);
  }

  private Optional<CallSpacing> spacing(Integration integration) {
    return integration
        .followUp()
        .flatMap(provider ->
            provider
                .phone()
                .map(phone ->
                    new CallSpacing(
                        phone, provider.gap(), pauses, peers, sender.loop(), peerTimeout)));
  }

  Optional<DestinationState> of(LogKey key) {
    return of(IntegrationId.of(key));
  }

  Optional<DestinationState> of(IntegrationId place) {
    return Optional.ofNullable(destinations.get(place));
  }

  List<Destination> all() {
    return destinations.values().stream()
        .map(DestinationState::view)
        .sorted(Comparator.comparing(found -> found.place().toString()))
        .toList();
  }
}
