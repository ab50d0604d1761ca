package tocsin.pipeline;

import tocsin.alert.Alert;
import tocsin.alerts.AlertStore;
import tocsin.cluster.ClusterTiming;
import tocsin.duration.Instants;
import tocsin.loop.EventLoop;
import tocsin.loop.Heartbeat;
import tocsin.notify.Duty;

import java.time.Duration;
import java.time.Instant;
import java.util.function.Predicate;
import java.util.function.Supplier;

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
    private final Duty duty;
    private final OutageRecovery recovery;
    private final Supplier<Duration> resolveTimeout;

    /// @param needsResolution whether an alert was notified as firing and not as resolved
    AlertExpiryGrace(
            EventLoop loop,
            AlertStore alerts,
            Predicate<Alert> needsResolution,
            Duty duty,
            OutageRecovery recovery,
            Supplier<Duration> resolveTimeout) {
        this.loop = loop;
        this.alerts = alerts;
        this.needsResolution = needsResolution;
        this.duty = duty;
        this.recovery = recovery;
        this.resolveTimeout = resolveTimeout;
    }

    /// Extends alerts now, and again after every process pause. Until a peer's status arrives, this
    /// member has that of its earlier process, so it decides again then.
    void begin() {
        Instant synced = loop.now().plus(ClusterTiming.DEFAULT.syncTimeout());
        duty.watch(() -> {
            if (loop.now().isBefore(synced)) {
                loop.surely(this::renew);
            }
        });
        renew();
        if (!alerts.select(each -> Instants.isFromFuture(each.alert().updatedAt(), loop.now()))
                .isEmpty()) {
            alerts.clockSetBack();
        }
        beat(new Heartbeat(loop), loop.now());
    }

    private void renew() {
        Instant now = loop.now();
        recovery.resumed();
        alerts.extend(
                alert ->
                        alert.refreshDueAt().isBefore(now)
                                && !OutageRecovery.endedLongAgo(alert, now)
                                && needsResolution.test(alert)
                                && !duty.wouldHaveHeard(alert),
                now.plus(resolveTimeout.get()));
    }

    private void beat(Heartbeat heart, Instant last) {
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
