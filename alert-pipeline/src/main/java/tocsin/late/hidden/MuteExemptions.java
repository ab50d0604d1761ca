package tocsin.late.hidden;

import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import tocsin.alert.Alert;
import tocsin.labels.Fingerprint;
import tocsin.late.hidden.ExemptionSchema.Exemption;
import tocsin.late.missed.BacklogTiming;
import tocsin.notify.Muting;
import tocsin.notify.Muting.MuteStage;
import tocsin.replica.ReplicatedMap;
import tocsin.routing.Route;

/// The alerts whose notification a sender's lag has prevented: those that still fire or are held,
/// and resolutions. They are flushed at once, and for a short time nothing mutes them on the routes
/// that would have notified them. Confined to the pipeline's loop.
public final class MuteExemptions {
  private final ReplicatedMap<Fingerprint, Exemption> map;
  private final InstantSource clock;

  public MuteExemptions(ReplicatedMap<Fingerprint, Exemption> map, InstantSource clock) {
    this.map = map;
    this.clock = clock;
  }

  void grant(Alert alert, List<String> routes) {
    Instant until = clock.instant().plus(BacklogTiming.DEFAULT.deliveryTimeout());
    var _ = map.put(alert.fingerprint(), new Exemption(alert.startsAt(), routes, until));
  }

  /// Calls the listener on every member.
  public void onGranted(Consumer<Fingerprint> listener) {
    map.watch((alert, _, after) -> after.ifPresent(_ -> listener.accept(alert)));
  }

  /// Whether an alert is exempt on any route.
  public boolean covers(Alert alert) {
    return of(alert).isPresent();
  }

  public boolean covers(Alert alert, Route route) {
    return of(alert).filter(each -> each.routes().contains(route.id())).isPresent();
  }

  private Optional<Exemption> of(Alert alert) {
    return map.size() == 0
        ? Optional.empty()
        : map.get(alert.fingerprint())
            .filter(each ->
                each.until().isAfter(clock.instant())
                    && !alert.startsAt().isAfter(each.startsAt()));
  }

  /// Wraps a mute stage, so that it passes the exempt alerts.
  public MuteStage bypassing(MuteStage stage) {
    return new MuteStage() {
      @Override
      public Muting.Cause cause() {
        return stage.cause();
      }

      @Override
      public List<String> mutedBy(Alert alert, Route route, Instant nominal, Instant wall) {
        return covers(alert, route) ? List.of() : stage.mutedBy(alert, route, nominal, wall);
      }
    };
  }
}
