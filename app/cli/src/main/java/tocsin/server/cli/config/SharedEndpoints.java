package tocsin.server.cli.config;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tocsin.integration.ProviderNotifier;
import tocsin.notify.Integration;
import tocsin.notify.Receiver;
import tocsin.outbox.IntegrationId;

/// Finds the integrations that break together, because they have the same address, secret or mail
/// server.
final class SharedEndpoints {
  private final Map<IntegrationId, Set<Object>> endpoints = new HashMap<>();
  private final Map<Object, List<IntegrationId>> users = new HashMap<>();

  SharedEndpoints(List<Receiver> receivers) {
    for (Receiver receiver : receivers) {
      for (Integration integration : receiver.integrations()) {
        if (integration.notifier() instanceof ProviderNotifier notifier) {
          add(
              new IntegrationId(receiver.name(), integration.name(), integration.index()),
              notifier.endpoints());
        }
      }
    }
  }

  private void add(IntegrationId place, Set<Object> own) {
    endpoints.put(place, own);
    own.forEach(each -> users.computeIfAbsent(each, _ -> new ArrayList<>()).add(place));
  }

  /// These integrations, and those that share an endpoint with one of them.
  Set<IntegrationId> breakingWith(List<IntegrationId> broken) {
    var all = new HashSet<>(broken);
    for (IntegrationId place : broken) {
      for (Object endpoint : endpoints.getOrDefault(place, Set.of())) {
        all.addAll(users.getOrDefault(endpoint, List.of()));
      }
    }
    return all;
  }
}
