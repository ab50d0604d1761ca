package tocsin.outbox;

import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The delivery policies of all receivers.
///
/// @param standard the policy of receivers that `byReceiver` lacks
public record OutboxTerms(Terms standard, Map<String, Terms> byReceiver) {
    /// The default policy for every receiver.
    public static final OutboxTerms DEFAULT = new OutboxTerms(Terms.DEFAULT, Map.of());

    /// Copies the map.
    public OutboxTerms {
        byReceiver = Map.copyOf(byReceiver);
    }

    /// The policy of a receiver.
    public Terms of(String receiver) {
        return byReceiver.getOrDefault(receiver, standard);
    }

    /// The fallback and escalation receivers.
    public Set<String> others() {
        return Stream.concat(Stream.of(standard), byReceiver.values().stream())
                .flatMap(terms ->
                        Stream.concat(
                                terms.fallback().stream().map(Terms.Fallback::receiver),
                                terms.escalations().stream().map(Terms.Escalation::receiver)))
                .collect(Collectors.toUnmodifiableSet());
    }
}
