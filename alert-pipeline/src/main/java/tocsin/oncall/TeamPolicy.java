package tocsin.oncall;

import java.util.List;
import java.util.Optional;
import tocsin.outbox.DeliveryPolicy;

/// What a team has set for one of its receivers. The rest comes from the server's defaults.
public record TeamPolicy(
    Optional<DeliveryPolicy.Rate> rate,
    Optional<DeliveryPolicy.Fallback> fallback,
    Optional<List<DeliveryPolicy.Escalation>> escalations) {
  DeliveryPolicy over(DeliveryPolicy defaults) {
    return new DeliveryPolicy(
        rate.or(defaults::rate),
        defaults.atOnce(),
        defaults.deadline(),
        defaults.digest(),
        fallback.or(defaults::fallback),
        escalations.orElse(defaults.escalations()),
        defaults.minorityHold());
  }
}
