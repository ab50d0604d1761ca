package tocsin.pipeline;

import java.time.Instant;
import java.time.InstantSource;
import java.util.function.Supplier;
import tocsin.alert.Alert;
import tocsin.dispatch.Mutes;
import tocsin.inhibit.CycleChoices.Prospect;
import tocsin.labels.Labels;
import tocsin.notify.Notifications;
import tocsin.oncall.ReceiverGraph;
import tocsin.routing.Route;
import tocsin.silence.Silences;

/// Answers questions about muting between flushes. Confined to the pipeline's loop.
record CurrentMutes(
    InstantSource clock,
    Supplier<Views.Current> current,
    Silences silences,
    Notifications notifications,
    Supplier<ReceiverGraph> reach)
    implements Mutes {
  @Override
  public boolean isSuppressed(Alert alert) {
    return isSuppressed(alert.labels(), clock.instant());
  }

  /// Whether an alert is inhibited or silenced.
  boolean isSuppressed(Labels alert, Instant at) {
    return current.get().inhibitor().muting(alert, at).isPresent() || isSilenced(alert, at);
  }

  @Override
  public boolean isOpen(Route route, Instant at) {
    return current.get().calendar().mutedBy(route, at).isEmpty();
  }

  /// Whether all routes of an alert lead to receivers that discard it.
  boolean isDiscarded(Labels alert) {
    return current.get().config().route().match(alert).stream()
        .allMatch(route -> reach.get().discards(route.receiver()));
  }

  /// What would become of an alert if nothing inhibited it.
  Prospect prospect(Alert alert) {
    boolean hasOpenRoute = false;
    for (Route route : current.get().config().route().match(alert.labels())) {
      String group = notifications.groupKey(route, alert);
      if (notifications.isOutstanding(group, route.receiver(), alert.fingerprint())) {
        return Prospect.NOTIFIED;
      }
      hasOpenRoute |= isOpen(route, clock.instant()) && !reach.get().discards(route.receiver());
    }
    return hasOpenRoute && !isSilenced(alert.labels(), clock.instant())
        ? Prospect.DELIVERABLE
        : Prospect.UNDELIVERABLE;
  }

  private boolean isSilenced(Labels alert, Instant at) {
    return !silences.muting(alert, at).isEmpty();
  }
}
