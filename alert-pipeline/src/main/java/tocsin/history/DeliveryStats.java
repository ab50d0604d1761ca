package tocsin.history;

import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import tocsin.history.detail.Detail;

/// The latest delivery results of each integration, on any member. Thread-safe.
public final class DeliveryStats {
  private static final int MAX_INTEGRATIONS = 10_000;

  private final Map<String, Summary> byIntegration = new ConcurrentHashMap<>();

  DeliveryStats() {}

  /// The results of one integration.
  public record Summary(
      Optional<Instant> lastSuccess, Optional<Failure> lastFailure, long attempts) {
    private Summary plus(Summary other) {
      return new Summary(
          Stream.concat(lastSuccess.stream(), other.lastSuccess.stream())
              .max(Comparator.naturalOrder()),
          Stream.concat(lastFailure.stream(), other.lastFailure.stream())
              .max(Comparator.comparing(Failure::at)),
          attempts + other.attempts);
    }
  }

  /// A failed attempt.
  public record Failure(Instant at, String reason, String cause) {
    /// Reads an event whose kind is a failure.
    public static Failure of(Event event) {
      return event.data() instanceof EventData.Failure(var label, var text)
          ? new Failure(event.at(), label, text)
          : new Failure(event.at(), "other", event.detail());
    }
  }

  void add(Records record) {
    if (record.kind() != Event.Kind.DELIVERED && !record.kind().isFailure()) {
      return;
    }
    Event event = record.event();
    if (Detail.Sent.isShadow(event.description())
        || (event.description() instanceof Detail.Failed failed && failed.shadow())) {
      return;
    }
    if (byIntegration.size() < MAX_INTEGRATIONS || byIntegration.containsKey(event.receiver())) {
      Summary one =
          event.kind().isFailure()
              ? new Summary(Optional.empty(), Optional.of(Failure.of(event)), 1)
              : new Summary(Optional.of(event.at()), Optional.empty(), 1);
      byIntegration.merge(event.receiver(), one, Summary::plus);
    }
  }

  /// The results of an integration such as `pager/webhook[0]`.
  public Optional<Summary> of(String integration) {
    return Optional.ofNullable(byIntegration.get(integration));
  }
}
