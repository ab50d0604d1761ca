package tocsin.integration;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import tocsin.notify.Notification;

/// Keeps a group's firing and resolved events apart. After an outage, the outbox would send them
/// within milliseconds. Thread-safe.
final class EventSpacing {
  /// Raising it delays the resolution of short incidents; lowering it lets a slow provider close an
  /// incident before it has opened it.
  static final Duration GAP = Duration.ofSeconds(2);

  private final InstantSource clock;

  /// The events of the last gap, by group.
  private final Map<String, Event> recent = new ConcurrentHashMap<>();

  private record Event(boolean firing, Instant accepted) {}

  EventSpacing(InstantSource clock) {
    this.clock = clock;
  }

  /// How long the notification must wait.
  Duration remaining(Notification notification) {
    Event last = recent.get(notification.groupKey());
    return last == null || last.firing() == notification.isFiring() ? Duration.ZERO : left(last);
  }

  void accepted(Notification notification) {
    recent.values().removeIf(event -> left(event).isZero());
    recent.put(notification.groupKey(), new Event(notification.isFiring(), clock.instant()));
  }

  private Duration left(Event event) {
    Duration left = GAP.minus(Duration.between(event.accepted(), clock.instant()).abs());
    return left.isPositive() ? left : Duration.ZERO;
  }
}
