package tocsin.pipeline;

import java.time.Duration;
import java.time.Instant;
import java.util.function.Predicate;
import java.util.function.Supplier;
import tocsin.alert.Alert;
import tocsin.alerts.AlertStore;
import tocsin.cluster.ClusterTiming;
import tocsin.duration.Instants;
import tocsin.loop.EventLoop;
import tocsin.loop.PauseDetector;
import tocsin.notify.SenderReadiness;

/// Extends notified alerts by `resolve_timeout` if their refresh was due while no member could
/// receive it. Prometheus then has time to resend them, which avoids a false resolution and a
/// second page. Those that ended long ago are left to [OutageRecovery]. Confined to the pipeline's
/// loop.
final class AlertExpiryGrace {
  private static final Duration CHECK_INTERVAL =
      ClusterTiming.DEFAULT.pauseThreshold().dividedBy(10);

  private final EventLoop loop;
  private final AlertStore alerts;
  private final Predicate<Alert> needsResolution;
  private final SenderReadiness readiness;
  private final OutageRecovery recovery;
  private final Supplier<Duration> resolveTimeout;

  /// @param needsResolution whether an alert was notified as firing and not as resolved
  AlertExpiryGrace(
      EventLoop loop,
      AlertStore alerts,
      Predicate<Alert> needsResolution,
      SenderReadiness readiness,
      OutageRecovery recovery,
      Supplier<Duration> resolveTimeout) {
    this.loop = loop;
    this.alerts = alerts;
    this.needsResolution = needsResolution;
    this.readiness = readiness;
    this.recovery = recovery;
    this.resolveTimeout = resolveTimeout;
  }

  /// Extends alerts now, and again after every process pause. Until a peer's status arrives, this
  /// member has that of its earlier process, so it decides again then.
  void begin() {
    Instant synced = loop.now().plus(ClusterTiming.DEFAULT.syncTimeout());
    readiness.watch(() -> {
      if (loop.now().isBefore(synced)) {
        loop.executeUnbounded(this::renew);
      }
    });
    renew();
    if (!alerts
        .select(each -> Instants.isFromFuture(each.alert().updatedAt(), loop.now()))
        .isEmpty()) {
      alerts.clockSetBack();
    }
    beat(new PauseDetector(loop), loop.now());
  }

  private void renew() {
    Instant now = loop.now();
    recovery.resumed();
    alerts.extend(
        alert ->
            alert.refreshDueAt().isBefore(now)
                && !OutageRecovery.endedLongAgo(alert, now)
                && needsResolution.test(alert)
                && !readiness.wouldHaveHeard(alert),
        now.plus(resolveTimeout.get()));
  }

  private void beat(PauseDetector heart, Instant last) {
    Instant now = loop.now();
    if (heart.isMissed()) {
      renew();
    } else if (Instants.isFromFuture(last, now)) {
      recovery.resumed();
      alerts.clockSetBack();
    }
    heart.beat();
    loop.after(CHECK_INTERVAL, () -> beat(heart, now));
  }
}
