package tocsin.outbox;

import java.time.Duration;
import java.time.Instant;

/// The replicated state of a destination.
///
/// @param at when this was written
/// @param until the end of a `Retry-After` pause; in the past if there is none
/// @param down whether consecutive failures have limited it to one request at a time
public record Pause(Instant at, Instant until, boolean down) {
  /// The maximum pause, counted from its arrival so that a wrong clock cannot extend it.
  public static final Duration LONGEST = Duration.ofMinutes(10);

  Pause atMost(Duration length) {
    return until.isAfter(at.plus(length)) ? new Pause(at, at.plus(length), down) : this;
  }

  /// The end of the pause for a member that receives it at `now`.
  public Instant end(Instant now) {
    Instant latest = now.plus(LONGEST);
    return until.isAfter(latest) ? latest : until;
  }
}
