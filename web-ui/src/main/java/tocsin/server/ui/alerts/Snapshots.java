package tocsin.server.ui.alerts;

import org.jspecify.annotations.Nullable;

import tocsin.alert.Alert;
import tocsin.incident.Acknowledgement;
import tocsin.labels.Fingerprint;
import tocsin.server.api.alertmanager.AlertFilter;
import tocsin.server.api.alertmanager.Alerting;
import tocsin.server.api.alertmanager.Alerting.GroupView;
import tocsin.server.api.tocsin.Responding;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;

/// The groups and their alerts as they were at most a second ago. However many people watch, the
/// pipeline's loop is asked once a second; who comes while it is being asked waits for that answer.
public final class Snapshots {
    private static final Duration FRESH = Duration.ofSeconds(1);

    private final Alerting alerting;
    private final Responding responding;
    private final ReentrantLock asking = new ReentrantLock();
    private @Nullable Snapshot latest;

    public Snapshots(Alerting alerting, Responding responding) {
        this.alerting = alerting;
        this.responding = responding;
    }

    /// All groups at one moment.
    ///
    /// @param acks who looks after which alerts
    public record Snapshot(
            Instant at, List<GroupView> groups, Map<Fingerprint, Acknowledgement> acks) {
        Optional<Acknowledgement> ack(Alert alert) {
            return Optional.ofNullable(acks.get(alert.fingerprint()));
        }
    }

    public Snapshot latest() throws InterruptedException {
        asking.lockInterruptibly();
        try {
            Instant now = alerting.now();
            Snapshot known = latest;
            if (known != null
                    && !now.isBefore(known.at())
                    && now.isBefore(known.at().plus(FRESH))) {
                return known;
            }
            Map<Fingerprint, Acknowledgement> acks = new HashMap<>();
            responding
                    .acknowledged()
                    .forEach(each -> acks.put(each.alert().fingerprint(), each.by()));
            var fresh = new Snapshot(now, alerting.groups(AlertFilter.ALL).rest(), acks);
            latest = fresh;
            return fresh;
        } finally {
            asking.unlock();
        }
    }

    /// Forgets the latest one: something was changed that the next page must show.
    public void forget() {
        asking.lock();
        try {
            latest = null;
        } finally {
            asking.unlock();
        }
    }
}
