package tocsin.oncall;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tocsin.duration.DurationText;

/// When an escalation notifies one receiver, and why.
///
/// @param servedFrom a notification from this time on counts as the first one
public record Page(
    String receiver, Instant first, Optional<Duration> every, Cause cause, Instant servedFrom) {
  Page(String receiver, Instant first, Optional<Duration> every, Cause cause) {
    this(receiver, first, every, cause, first);
  }

  /// Why the receiver was chosen.
  public sealed interface Cause {}

  /// The route names it.
  public record Routed() implements Cause {}

  /// A step names it, and did not wait because those before it failed.
  public record Early() implements Cause {}

  /// A step names it.
  public record Named(Duration after) implements Cause {}

  /// It belongs to a person who is on call.
  public record OnCall(String schedule, String person, Shift.Source source) implements Cause {}

  /// It belongs to the person who is on call next.
  public record Next(String schedule, String person) implements Cause {}

  /// It belongs to a person whom a step names.
  public record Personal(String person) implements Cause {}

  /// It is the fallback of a schedule that has nobody for the step.
  public record Nobody(String schedule, boolean next) implements Cause {}

  /// It is the fallback of a schedule whose person is no longer configured.
  public record Unknown(String schedule, String person) implements Cause {}

  /// It is the fallback of a schedule whose people cannot be notified.
  public record Unreachable(String schedule, List<String> people) implements Cause {}

  /// It is the outbox's fallback for another receiver.
  public record Overdue(String receiver, Duration after) implements Cause {}

  Page servedFrom(Instant earlier) {
    return new Page(receiver, first, every, cause, earlier);
  }

  Page orEvery(Optional<Duration> other) {
    return new Page(receiver, first, every.or(() -> other), cause, servedFrom);
  }

  /// The last time at which it was due; empty before the first.
  public Optional<Instant> latest(Instant now) {
    if (now.isBefore(first)) {
      return Optional.empty();
    }
    return Optional.of(
        every
            .map(interval ->
                first.plus(
                    interval.multipliedBy(
                        Duration.between(first, now).toMillis() / interval.toMillis())))
            .orElse(first));
  }

  /// The first time after `now` at which it is due.
  public Optional<Instant> next(Instant now) {
    Optional<Instant> latest = latest(now);
    return latest.isEmpty() ? Optional.of(first) : every.map(latest.get()::plus);
  }

  /// The person whom it is for; empty for a receiver that is named as such.
  public Optional<String> person() {
    return switch (cause) {
      case OnCall chosen -> Optional.of(chosen.person());
      case Next chosen -> Optional.of(chosen.person());
      case Personal chosen -> Optional.of(chosen.person());
      default -> Optional.empty();
    };
  }

  /// The cause as text.
  ///
  /// @param primary the receiver of the route
  public String describe(String primary) {
    return switch (cause) {
      case Routed _ -> "the route names it";
      case Early _ -> "the step before it reached nobody";
      case Unreachable(var schedule, var people) ->
          "%s of %s cannot be reached".formatted(String.join(" and ", people), schedule);
      case Overdue(var covered, var after) ->
          "%s could not be notified for %s".formatted(covered, DurationText.format(after));
      case Named(var after) when after.isZero() -> "a step of " + primary + " names it";
      case Named(var after) ->
          "not acknowledged within %s of notifying %s"
              .formatted(DurationText.format(after), primary);
      case OnCall(var schedule, var person, var source) ->
          person
              + " is on call for "
              + schedule
              + (source == Shift.Source.OVERRIDE ? " by an override" : "");
      case Next(var schedule, var person) -> person + " is next on call for " + schedule;
      case Personal(var person) -> "a step names " + person;
      case Nobody(var schedule, boolean next) ->
          "nobody is " + (next ? "next " : "") + "on call for " + schedule;
      case Unknown(var schedule, var person) ->
          schedule + " names " + person + ", who is not configured";
    };
  }
}
