package tocsin.late.missed;

import java.time.Duration;

/// The timeouts of missed incidents.
///
/// @param step the time between steps. Higher notifies a run of incidents more slowly; lower
///   flushes groups more often
/// @param sourceWait how long the target of an inhibit rule waits for sources from the same
///   backlog. Higher delays its page; lower pages incidents whose source another member finds
/// @param maxHold how long a firing alert waits for earlier incidents. Higher delays its page;
///   lower coalesces more of them
/// @param failingTimeout wait for an integration whose attempts fail. Higher delays the other
///   integrations; lower coalesces incidents after brief errors
/// @param deliveryTimeout wait for any other notification. Higher delays the next incident when no
///   member sends; lower can overtake a member that waits for its peers
/// @param takeover wait for each member that precedes this one when the owner is gone. Higher
///   delays pages; lower lets two members send one incident
/// @param stalled wait for a live owner, which may have been rolled back to a release without
///   missed incidents. It must exceed `deliveryTimeout`
/// @param expiry the lifetime of a version that no rule refreshes. Higher delays the resolution if
///   its entry is lost; lower resolves it during a takeover
public record BacklogTiming(
    Duration step,
    Duration sourceWait,
    Duration maxHold,
    Duration failingTimeout,
    Duration deliveryTimeout,
    Duration takeover,
    Duration stalled,
    Duration expiry) {
  public static final BacklogTiming DEFAULT =
      new BacklogTiming(
          Duration.ofMillis(250),
          Duration.ofSeconds(5),
          Duration.ofSeconds(30),
          Duration.ofSeconds(10),
          Duration.ofMinutes(1),
          Duration.ofSeconds(2),
          Duration.ofMinutes(2),
          Duration.ofMinutes(5));
}
