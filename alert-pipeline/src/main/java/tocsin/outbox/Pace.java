package tocsin.outbox;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import tocsin.duration.Instants;

/// Finds the rate of a provider that throttles without saying for how long.
///
/// After a refusal, requests probe at a fraction of the time since the last accepted one, so the
/// provider is idle for at most that fraction. The gap between two accepted requests then spaces
/// the next ones. It shrinks, slowly at first, until one is refused again. All times are those at
/// which a request started, so that a provider's latency does not lower the rate.
final class Pace {
  /// Probes in each gap, for one member. More find the rate sooner, with more refusals.
  private static final int PROBES = 6;

  private static final Duration SHORTEST_PROBE = Duration.ofMillis(5);
  private static final Duration LONGEST_PROBE = Duration.ofSeconds(10);

  /// A quota for each minute refuses for a long time, and then accepts many requests at once. So a
  /// gap starts at no more than this, and at most doubles.
  private static final Duration FIRST_GAP = Duration.ofMillis(250);

  private static final Duration NO_GAP = Duration.ofMillis(1);
  private static final double FIRST_SPEED_UP = 0.02;
  private static final double LAST_SPEED_UP = 0.5;

  /// After this long without a request, the provider may take a burst again.
  private static final Duration IDLE = Duration.ofSeconds(90);

  /// A provider that accepts nothing for this long is down, whatever its status says.
  private static final Duration OUTAGE = Duration.ofSeconds(70);

  private boolean isThrottled;
  private boolean wasRefused;
  private Instant throttledAt = Instant.EPOCH;
  private Instant lastStart = Instant.EPOCH;
  private Instant lastAccepted = Instant.EPOCH;
  private Instant lastAcceptedKnownAt = Instant.EPOCH;
  private Duration gap = Duration.ZERO;
  private double speedUp = FIRST_SPEED_UP;
  private Instant next = Instant.EPOCH;
  private Duration spacing = Duration.ZERO;

  /// The earliest time of the next request.
  Instant next(Instant now) {
    return isThrottled && !lastStart.isAfter(now) ? next : Instant.EPOCH;
  }

  /// Whether requests are being spaced.
  boolean isThrottled() {
    return isThrottled;
  }

  /// Whether the provider has accepted nothing for longer than a rate explains.
  boolean isOutage(Instant now) {
    return lastAccepted.plus(OUTAGE).isBefore(now);
  }

  void reset() {
    isThrottled = false;
  }

  void started(Instant now) {
    isThrottled &= now.isBefore(lastStart.plus(IDLE));
    lastStart = now;
    next = now.plus(spacing);
  }

  /// Takes back the last start, for which no request was made.
  void unused(Instant start) {
    if (start.equals(lastStart)) {
      next = start;
    }
  }

  void refused(Instant start, Instant now, int members) {
    if (!isThrottled) {
      isThrottled = true;
      throttledAt = now;
      lastAccepted = start;
      lastAcceptedKnownAt = now;
      gap = Duration.ZERO;
    } else if (start.isBefore(lastAcceptedKnownAt)) {
      // This probe was on its way when an earlier one had already found the provider free.
      wasRefused = true;
      return;
    } else if (!wasRefused && lastAccepted.plus(gap).isBefore(start)) {
      // A time without requests says nothing about the rate.
      lastAccepted = start.minus(gap);
    }
    wasRefused = true;
    Duration fraction = lastAccepted.until(start).dividedBy(PROBES * (members + 1L) / 2);
    Duration probe = min(max(fraction, SHORTEST_PROBE), LONGEST_PROBE);
    // Only a refusal hastens a probe, so that slow responses cause no flood of them.
    spacing = max(gap, probe);
    next = Instants.later(start.plus(probe), lastStart.equals(start) ? start : next);
  }

  void accepted(Instant start, Instant now, int members) {
    if (!isThrottled || !start.isAfter(throttledAt) || start.isBefore(lastAccepted)) {
      return;
    }
    if (wasRefused) {
      gap = min(lastAccepted.until(start), max(gap.multipliedBy(2), FIRST_GAP));
      // A member's share grows as its peers finish.
      speedUp = Math.min(FIRST_SPEED_UP * members * members, LAST_SPEED_UP);
    } else {
      speedUp = Math.min(2 * speedUp, LAST_SPEED_UP);
    }
    gap = Duration.ofNanos((long) (gap.toNanos() * (1 - speedUp)));
    wasRefused = false;
    lastAccepted = start;
    lastAcceptedKnownAt = now;
    spacing = gap;
    isThrottled = gap.compareTo(NO_GAP) > 0;
    next = start.plus(spacing);
  }

  private static Duration min(Duration one, Duration other) {
    return Collections.min(List.of(one, other));
  }

  private static Duration max(Duration one, Duration other) {
    return Collections.max(List.of(one, other));
  }
}
