package tocsin.late.missed;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tocsin.alert.Alert;
import tocsin.labels.Fingerprint;
import tocsin.loop.EventLoop;
import tocsin.nflog.LogKey;
import tocsin.notify.Notifications;
import tocsin.outbox.OutboxEntry;
import tocsin.routing.Route;

/// Reads from the notification log and the outbox how far the notifications of an alert have got.
public record DeliveryProgress(
    Notifications notifications, Supplier<BacklogRouting> routing, EventLoop loop) {
  /// Whether an integration has seen the alert firing and not resolved, or is about to.
  public boolean isOpen(Alert alert) {
    return keys(alert).anyMatch(key -> isOpen(key, alert.fingerprint()));
  }

  /// The IDs of an alert's routes at which it is open.
  public List<String> openRoutes(Alert alert) {
    return routes(alert, /* open= */ true);
  }

  /// The IDs of its other routes.
  public List<String> unawareRoutes(Alert alert) {
    return routes(alert, /* open= */ false);
  }

  private List<String> routes(Alert alert, boolean open) {
    BacklogRouting current = routing.get();
    return current.routes(alert).stream()
        .filter(route ->
            current.keys(route, alert).anyMatch(key -> isOpen(key, alert.fingerprint())) == open)
        .map(Route::id)
        .toList();
  }

  /// Whether the outbox has an alert as firing for an integration.
  public boolean isQueuedAsFiring(LogKey key, Fingerprint alert) {
    return queued(key).filter(entry -> entry.firing().contains(alert)).isPresent();
  }

  /// Whether an ended incident is open at an integration, or its last notification resolved it.
  public boolean hasGot(LogKey key, Alert ended) {
    return isOpen(key, ended.fingerprint())
        || wasResolvedAfter(key, ended.fingerprint(), ended.endsAt());
  }

  private boolean wasResolvedAfter(LogKey key, Fingerprint alert, Instant time) {
    return notifications
        .log()
        .last(key)
        .filter(last -> last.resolved().contains(alert) && last.at().isAfter(time))
        .isPresent();
  }

  /// Like [#isOpen(Alert)], but without the integrations that keep failing.
  public boolean awaitsResolution(Alert alert) {
    return keys(alert).anyMatch(key -> isOpen(key, alert.fingerprint()) && !isFailing(key));
  }

  /// Whether a working integration has yet to be sent the incident as firing.
  boolean awaitsFiring(BacklogEntry incident) {
    return unsent(incident).anyMatch(key -> !isFailing(key));
  }

  /// Whether resolving the incident now would lose it. The outbox still sends a resolved alert as
  /// firing, unless the log has a resolution from after its start, as it does when the previous
  /// incident was late too.
  boolean wouldBeLost(BacklogEntry incident) {
    Alert alert = incident.alert();
    return unsent(incident)
        .filter(key -> queued(key).isPresent())
        .anyMatch(key -> wasResolvedAfter(key, alert.fingerprint(), alert.startsAt()));
  }

  private Stream<LogKey> keys(Alert alert) {
    BacklogRouting current = routing.get();
    return current.routes(alert).stream().flatMap(route -> current.keys(route, alert));
  }

  private Stream<LogKey> unsent(BacklogEntry incident) {
    BacklogRouting current = routing.get();
    Alert alert = incident.alert();
    return current.routes(alert).stream()
        .filter(route -> !incident.skips().containsKey(route.id()))
        .flatMap(route -> current.firstKeys(route, alert, loop.now()))
        .filter(key ->
            notifications
                .log()
                .last(key)
                .filter(last -> last.notified().contains(alert.fingerprint()))
                .isEmpty());
  }

  private boolean isOpen(LogKey key, Fingerprint alert) {
    return notifications.log().last(key).filter(last -> last.awaits(alert)).isPresent()
        || isQueuedAsFiring(key, alert);
  }

  private Optional<OutboxEntry> queued(LogKey key) {
    return notifications
        .outboxEntries()
        .open(key)
        .filter(each -> each.state() != OutboxEntry.State.DEAD);
  }

  private boolean isFailing(LogKey key) {
    Instant latest = loop.now().minus(BacklogTiming.DEFAULT.failingTimeout());
    return notifications
        .outboxEntries()
        .open(key)
        .filter(entry -> entry.attempts() > 0 && entry.since().isBefore(latest))
        .isPresent();
  }
}
