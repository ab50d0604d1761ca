package tocsin.oncall.internal;

import tocsin.duration.DurationText;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// When an escalation notifies one receiver, and why.
public record Page(String receiver, Instant first, Optional<Duration> every, Cause cause) {
    /// Why the receiver was chosen.
    public sealed interface Cause {}

    /// A step names it.
    public record Named(Duration after) implements Cause {}

    /// It belongs to a person who is on call.
    public record OnCall(String schedule, String person, Shift.Source source) implements Cause {}

    /// It belongs to the person who is on call next.
    public record Next(String schedule, String person) implements Cause {}

    /// It is the fallback of a schedule that has nobody for the step.
    public record Nobody(String schedule, boolean next) implements Cause {}

    /// It is the fallback of a schedule whose person is no longer configured.
    public record Unknown(String schedule, String person) implements Cause {}

    /// The last time at which it was due; empty before the first.
    public Optional<Instant> latest(Instant now) {
        if (now.isBefore(first)) {
            return Optional.empty();
        }
        return Optional.of(
                every.map(interval ->
                                first.plus(
                                        interval.multipliedBy(
                                                Duration.between(first, now).toMillis()
                                                        / interval.toMillis())))
                        .orElse(first));
    }

    /// The first time after `now` at which it is due.
    public Optional<Instant> next(Instant now) {
        Optional<Instant> latest = latest(now);
        return latest.isEmpty() ? Optional.of(first) : every.map(latest.get()::plus);
    }

    /// The cause as text.
    ///
    /// @param primary the receiver of the route
    public String describe(String primary) {
        return switch (cause) {
            case Named(var after) ->
                    "not acknowledged within %s of notifying %s"
                            .formatted(DurationText.format(after), primary);
            case OnCall(var schedule, var person, var source) ->
                    person
                            + " is on call for "
                            + schedule
                            + (source == Shift.Source.OVERRIDE ? " by an override" : "");
            case Next(var schedule, var person) -> person + " is next on call for " + schedule;
            case Nobody(var schedule, boolean next) ->
                    "nobody is " + (next ? "next " : "") + "on call for " + schedule;
            case Unknown(var schedule, var person) ->
                    schedule + " names " + person + ", who is not configured";
        };
    }
}
