package tocsin.oncall;

import java.time.Duration;
import java.util.Optional;

/// One step of an escalation.
///
/// @param after the time since the escalation started
/// @param every the interval at which it is repeated until the alert is acknowledged
public record Step(Target target, Duration after, Optional<Duration> every) {
  /// Whom a step notifies.
  public sealed interface Target {}

  /// A fixed receiver.
  public record ToReceiver(String name) implements Target {}

  /// The people who are on call or, with `next`, those who follow them.
  public record ToSchedule(String name, boolean next) implements Target {}
}
