package tocsin.events;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The message of Alertmanager or Grafana in which an alert last came.
///
/// @param start the alert's `startsAt`
/// @param group a hash of the `groupKey`
/// @param lineage shared by the alerts that were sent together under that key. Two sites with one
///   key have different ones
record WebhookOrigin(Optional<Instant> start, long group, long lineage, Repeats repeats) {

  /// How often a sender repeats a group.
  ///
  /// @param firing a hash of the alerts that fired in its last message; inverted if that was
  ///   refused
  /// @param gaps the last few between two messages with the same firing alerts. Older ones are
  ///   dropped, or one long outage would delay the end of a `Watchdog` for good
  record Repeats(long firing, Instant lastAt, List<Duration> gaps) {
    /// The members of a cluster of Alertmanagers may each send a copy, 15 s apart.
    private static final Duration SAME_MESSAGE = Duration.ofSeconds(45);

    private static final int MAX_GAPS = 8;

    /// The state after a further message.
    ///
    /// @param mayRepeat false if something else than the repeat interval has caused it
    Repeats next(long nowFiring, boolean mayRepeat, Instant now) {
      if (nowFiring != firing || !mayRepeat) {
        return new Repeats(nowFiring, now, gaps);
      }
      Duration gap = Duration.between(lastAt, now).truncatedTo(ChronoUnit.MILLIS);
      if (gap.compareTo(SAME_MESSAGE) < 0) {
        return this;
      }
      return new Repeats(
          firing, now, Stream.concat(Stream.of(gap), gaps.stream()).limit(MAX_GAPS).toList());
    }

    /// The repeat interval; empty until that many gaps have been seen.
    Optional<Duration> interval(int evidence) {
      return gaps.size() < evidence ? Optional.empty() : Optional.of(Collections.max(gaps));
    }
  }
}
