package tocsin.oncall;

import java.time.Duration;
import java.util.Optional;

/// One step of an escalation.
///
/// @param after the time since the escalation started
/// @param every the interval at which it is repeated until the alert is acknowledged
public record Step(Target target, Duration after, Optional<Duration> every, StepFilter filter) {
  /// A step for every alert.
  public Step(Target target, Duration after, Optional<Duration> every) {
    this(target, after, every, StepFilter.NONE);
  }

  /// Whom a step notifies.
  public sealed interface Target {}

  /// A fixed receiver.
  public record ToReceiver(String name) implements Target {}

  /// One person, by their own contacts.
  public record ToPerson(Person person) implements Target {}

  /// The people who are on call or, with `next`, those who follow them.
  public record ToSchedule(String name, boolean next) implements Target {}
}
