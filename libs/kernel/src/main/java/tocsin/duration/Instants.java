package tocsin.duration;

import java.time.Duration;
import java.time.Instant;

/// Compares times.
public final class Instants {
  /// A clock that is further than this from another is wrong, not just skewed. Higher lets a fast
  /// clock expire alerts between two refreshes; lower takes more skew for a fault.
  public static final Duration WRONG_CLOCK = Duration.ofMinutes(1);

  private Instants() {}

  /// Whether the time of a past event is so far ahead that it was read from another clock than
  /// `now`.
  public static boolean isFromFuture(Instant event, Instant now) {
    return event.getEpochSecond() - now.getEpochSecond() > WRONG_CLOCK.toSeconds();
  }

  /// The time of a past event, or `now` if it [#isFromFuture].
  public static Instant unlessFromFuture(Instant event, Instant now) {
    return isFromFuture(event, now) ? now : event;
  }

  /// The one that comes first.
  public static Instant earlier(Instant one, Instant other) {
    return one.isBefore(other) ? one : other;
  }

  /// The one that comes last.
  public static Instant later(Instant one, Instant other) {
    return one.isAfter(other) ? one : other;
  }
}
