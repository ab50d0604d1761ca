package tocsin.pipeline;

import tocsin.alert.Alert;
import tocsin.alerts.AlertStore;
import tocsin.cluster.ClusterTiming;
import tocsin.loop.EventLoop;
import tocsin.loop.Heartbeat;
import tocsin.notify.Duty;

import java.time.Duration;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Alerts that were told as firing and whose time has run out while nobody could hear are believed
/// in as long as one that comes without an end: who still fires speaks again by then, and nobody is
/// told of an end and a new beginning that never were. Confined to the pipeline's loop.
final class Belief {
    private static final Duration BEAT = ClusterTiming.DEFAULT.pauseThreshold().dividedBy(10);

    private final EventLoop loop;
    private final AlertStore alerts;
    private final Predicate<Alert> isOwed;
    private final Duty duty;
    private final Supplier<Duration> resolveTimeout;

    /// @param isOwed whether somebody was told that an alert fires, and not that it ended
    Belief(
            EventLoop loop,
            AlertStore alerts,
            Predicate<Alert> isOwed,
            Duty duty,
            Supplier<Duration> resolveTimeout) {
        this.loop = loop;
        this.alerts = alerts;
        this.isOwed = isOwed;
        this.duty = duty;
        this.resolveTimeout = resolveTimeout;
    }

    /// Renews it now, after a start, and whenever this member stood still.
    void begin() {
        renew();
        beat(new Heartbeat(loop));
    }

    private void renew() {
        alerts.believe(
                alert -> isOwed.test(alert) && !duty.wouldHaveHeard(alert), resolveTimeout.get());
    }

    private void beat(Heartbeat heart) {
        if (heart.isMissed()) {
            renew();
        }
        heart.beat();
        loop.after(BEAT, () -> beat(heart));
    }
}
