package tocsin.server.ui.alerts;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tocsin.incident.Acknowledgement;
import tocsin.labels.Fingerprint;
import tocsin.server.api.alertmanager.AlertFilter;
import tocsin.server.api.alertmanager.Alerting;
import tocsin.server.api.alertmanager.Alerting.GroupView;
import tocsin.server.api.tocsin.AckService;
import tocsin.server.ui.page.SilenceNames;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;

/// Caches the alerts, so that the load on the pipeline does not grow with the number of open pages.
///
/// A large snapshot takes long enough to delay typing in the filter. It is kept longer and replaced
/// in the background.
public final class Snapshots {
    private static final Logger LOG = LoggerFactory.getLogger(Snapshots.class);
    private static final Duration MAX_AGE = Duration.ofSeconds(1);
    private static final int LARGE = 10_000;
    private static final Duration LARGE_REFRESH_AGE = Duration.ofSeconds(4);
    private static final Duration LARGE_MAX_AGE = Duration.ofSeconds(15);

    private final Alerting alerting;
    private final AckService acks;
    private final Semaphore loading = new Semaphore(1);
    private volatile @Nullable Snapshot latest;

    public Snapshots(Alerting alerting, AckService acks) {
        this.alerting = alerting;
        this.acks = acks;
    }

    public Snapshot latest() throws InterruptedException {
        Snapshot cached = usable();
        if (cached != null) {
            if (isOlder(cached, LARGE_REFRESH_AGE) && loading.tryAcquire()) {
                Thread.ofVirtual().name("alert-snapshot").start(this::loadAndRelease);
            }
            return cached;
        }
        loading.acquire();
        try {
            cached = usable();
            return cached == null ? load() : cached;
        } finally {
            loading.release();
        }
    }

    /// Makes the next page show a change that the user has just made.
    public void invalidate() {
        loading.acquireUninterruptibly();
        latest = null;
        loading.release();
    }

    private @Nullable Snapshot usable() {
        Snapshot cached = latest;
        return cached == null
                        || isOlder(cached, cached.alerts().size() > LARGE ? LARGE_MAX_AGE : MAX_AGE)
                ? null
                : cached;
    }

    private boolean isOlder(Snapshot snapshot, Duration age) {
        return Duration.between(snapshot.at(), alerting.now()).abs().compareTo(age) >= 0;
    }

    private Snapshot load() throws InterruptedException {
        Map<Fingerprint, Acknowledgement> byAlert = new HashMap<>();
        acks.acknowledged().forEach(each -> byAlert.put(each.alert().fingerprint(), each.by()));
        List<GroupView> groups = alerting.groups(AlertFilter.ALL).rest();
        Snapshot loaded = Snapshot.of(alerting.now(), groups, byAlert, silenceNames(groups));
        latest = loaded;
        return loaded;
    }

    private Map<String, String> silenceNames(List<GroupView> groups) throws InterruptedException {
        Set<String> ids = new HashSet<>();
        for (GroupView group : groups) {
            group.alerts().forEach(alert -> ids.addAll(alert.status().silencedBy()));
        }
        return SilenceNames.of(ids, alerting);
    }

    private void loadAndRelease() {
        try {
            load();
        } catch (InterruptedException | RuntimeException e) {
            LOG.atDebug().addKeyValue("err", e).log("Refreshing the console's alert list failed");
        } finally {
            loading.release();
        }
    }
}
