package tocsin.oncall;

import tocsin.outbox.Terms;

import java.util.List;
import java.util.Optional;

/// What a team has set for one of its receivers. The rest comes from the server's defaults.
public record TeamPolicy(
        Optional<Terms.Rate> rate,
        Optional<Terms.Fallback> fallback,
        Optional<List<Terms.Escalation>> escalations) {
    Terms over(Terms defaults) {
        return new Terms(
                rate.or(defaults::rate),
                defaults.atOnce(),
                defaults.deadline(),
                defaults.digest(),
                fallback.or(defaults::fallback),
                escalations.orElse(defaults.escalations()),
                defaults.minorityHold());
    }
}
