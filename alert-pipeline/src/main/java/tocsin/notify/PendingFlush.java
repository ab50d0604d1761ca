package tocsin.notify;

import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import tocsin.alert.Alert;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.nflog.LogKey;
import tocsin.routing.Route;

/// The newest flush of one route that is waiting for a target.
final class PendingFlush {
  private final Flush flush;
  private final DeliveryTarget.Role role;
  private final Set<Fingerprint> alerts;
  private Consumer<Outcome> done;

  PendingFlush(Flush flush, DeliveryTarget.Role role, Consumer<Outcome> done) {
    this.flush = flush;
    this.role = role;
    this.done = done;
    this.alerts = HashSet.newHashSet(flush.alerts().size());
    flush.alerts().forEach(alert -> alerts.add(alert.fingerprint()));
  }

  /// One without a route, alerts or a group that waits for it.
  static PendingFlush orphaned(LogKey key, Labels groupLabels, Instant now) {
    return new PendingFlush(
        Flush.orphaned(key, Optional.empty(), groupLabels, now),
        new DeliveryTarget.Primary(),
        _ -> {});
  }

  Flush flush() {
    return flush;
  }

  DeliveryTarget.Role role() {
    return role;
  }

  boolean contains(Alert alert) {
    return alerts.contains(alert.fingerprint());
  }

  /// Whether this is a flush of `route`, given that the group keys are equal.
  boolean isOf(Route route) {
    return route.receiver().equals(flush.route().receiver())
        && route.ordinal() == flush.route().ordinal();
  }

  /// Reports the outcome to the group. Later calls do nothing.
  void complete(Outcome outcome) {
    Consumer<Outcome> callback = done;
    done = _ -> {};
    callback.accept(outcome);
  }
}
