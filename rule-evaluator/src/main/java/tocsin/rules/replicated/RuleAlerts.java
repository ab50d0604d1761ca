package tocsin.rules.replicated;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import tocsin.rules.AlertState;
import tocsin.rules.RuleAlert;

/// Operations on the stored state of one alert.
public final class RuleAlerts {
  private RuleAlerts() {}

  public static RuleAlert evaluated(RuleAlert alert, Optional<AlertState> next, Instant at) {
    return new RuleAlert(
        alert.labels(),
        alert.result(),
        alert.annotations(),
        alert.value(),
        next,
        alert.lastSentAt(),
        at);
  }

  public static RuleAlert withLastSent(RuleAlert alert, Optional<Instant> at) {
    return new RuleAlert(
        alert.labels(),
        alert.result(),
        alert.annotations(),
        alert.value(),
        alert.state(),
        at,
        alert.evaluatedAt());
  }

  public static RuleAlert sent(RuleAlert alert, Instant at) {
    return withLastSent(alert, Optional.of(at));
  }

  /// Whether it is pending or firing.
  public static boolean isActive(RuleAlert alert) {
    return alert.state().filter(state -> !(state instanceof AlertState.Resolved)).isPresent();
  }

  public static boolean isFiring(RuleAlert alert) {
    return alert.state().orElse(null) instanceof AlertState.Firing;
  }

  /// Returns a copy without send or resolution times after `at`, which come from clock skew.
  public static RuleAlert clampedTo(RuleAlert alert, Instant at) {
    Optional<AlertState> effective =
        alert
            .state()
            .map(known ->
                known instanceof AlertState.Resolved over && over.resolvedAt().isAfter(at)
                    ? new AlertState.Resolved(over.activeAt(), over.firedAt(), at)
                    : known);
    return withLastSent(
        evaluated(alert, effective, alert.evaluatedAt()),
        alert.lastSentAt().filter(then -> !then.isAfter(at)));
  }

  /// Whether to send the alert: never while pending, immediately if it resolved since the last
  /// send, and otherwise after the resend delay.
  ///
  /// Receivers time the repeats of a resolution by their clocks, from the alert's end. So the
  /// settle time counts towards the first repeat and towards the retention. With a 30 s interval,
  /// repeats then run from 1:00 to 14:30. Only dropping the one at 15:00 would end them at 13:30,
  /// which Prometheus's compliance suite counts as a missing repeat.
  ///
  /// @param start when the evaluation for `at` is meant to start
  public static boolean needsSending(
      RuleAlert alert, Instant at, Instant start, Duration resendDelay) {

    return switch (alert.state().orElse(null)) {
      case null -> false;
      case AlertState.Pending _ -> false;
      case AlertState.Firing _ ->
          alert.lastSentAt().map(sent -> sent.plus(resendDelay).isBefore(at)).orElse(true);
      case AlertState.Resolved resolved -> {
        Instant end = resolved.resolvedAt();
        Optional<Instant> sent = alert.lastSentAt().filter(last -> !last.isBefore(end));
        yield sent.isEmpty()
            || (!start.isAfter(end.plus(AlertState.RESOLVED_RETENTION))
                && sent.get().plus(resendDelay).isBefore(sent.get().equals(end) ? start : at));
      }
    };
  }
}
