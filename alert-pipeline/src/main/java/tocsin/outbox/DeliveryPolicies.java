package tocsin.outbox;

import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The delivery policies of all receivers.
///
/// @param standard the policy of receivers that `byReceiver` lacks
public record DeliveryPolicies(DeliveryPolicy standard, Map<String, DeliveryPolicy> byReceiver) {
  /// The default policy for every receiver.
  public static final DeliveryPolicies DEFAULT =
      new DeliveryPolicies(DeliveryPolicy.DEFAULT, Map.of());

  /// Copies the map.
  public DeliveryPolicies {
    byReceiver = Map.copyOf(byReceiver);
  }

  /// The policy of a receiver.
  public DeliveryPolicy of(String receiver) {
    return byReceiver.getOrDefault(receiver, standard);
  }

  /// The fallback and escalation receivers.
  public Set<String> others() {
    return Stream.concat(Stream.of(standard), byReceiver.values().stream())
        .flatMap(terms ->
            Stream.concat(
                terms.fallback().stream().map(DeliveryPolicy.Fallback::receiver),
                terms.escalations().stream().map(DeliveryPolicy.Escalation::receiver)))
        .collect(Collectors.toUnmodifiableSet());
  }
}
