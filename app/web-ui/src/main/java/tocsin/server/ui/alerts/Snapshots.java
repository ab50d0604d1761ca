package tocsin.server.ui.alerts;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.incident.Acknowledgement;
import tocsin.labels.Fingerprint;
import tocsin.labels.Scope;
import tocsin.pipeline.GroupView;
import tocsin.server.http.RequestScope;
import tocsin.server.member.services.AlertFilter;
import tocsin.server.member.services.Services;
import tocsin.server.ui.page.PerScope;
import tocsin.server.ui.page.SilenceNames;

/// Caches the alerts, so that the load on the pipeline does not grow with the number of open pages.
///
/// A large snapshot takes long enough to delay typing in the filter. It is kept longer and replaced
/// in the background. Each scope has its own snapshot.
public final class Snapshots {
  private static final Logger LOG = LoggerFactory.getLogger(Snapshots.class);
  private static final Duration MAX_AGE = Duration.ofSeconds(1);
  private static final int LARGE = 10_000;
  private static final Duration LARGE_REFRESH_AGE = Duration.ofSeconds(4);
  private static final Duration LARGE_MAX_AGE = Duration.ofSeconds(15);

  private final Services services;
  private final AtomicLong changes = new AtomicLong();
  private final PerScope<Slot> slots = new PerScope<>(Slot::new);

  public Snapshots(Services services) {
    this.services = services;
  }

  /// The alerts in the scope of the current request.
  public Snapshot latest() throws InterruptedException {
    return latest(RequestScope.current());
  }

  Snapshot latest(Optional<Scope> scope) throws InterruptedException {
    return slots.of(scope).latest(scope);
  }

  /// The values that a label has in the alerts of all teams.
  public Set<String> labelValues(String label) throws InterruptedException {
    return latest(Optional.empty()).alerts().stream()
        .flatMap(alert -> alert.labels().find(label).stream())
        .collect(Collectors.toSet());
  }

  /// Makes the next page show a change that the user has just made.
  public void invalidate() {
    changes.incrementAndGet();
  }

  /// @param changes the number of invalidations before it was read
  private record Loaded(Snapshot snapshot, long changes) {}

  private final class Slot {
    private final Semaphore loading = new Semaphore(1);
    private volatile @Nullable Loaded latest;

    Snapshot latest(Optional<Scope> scope) throws InterruptedException {
      Snapshot cached = usable();
      if (cached != null) {
        if (isOlder(cached, LARGE_REFRESH_AGE) && loading.tryAcquire()) {

          Thread.ofVirtual().name("alert-snapshot").start(() -> loadAndRelease(scope));
        }
        return cached;
      }
      loading.acquire();
      try {
        cached = usable();
        return cached == null ? load(scope) : cached;
      } finally {
        loading.release();
      }
    }

    private @Nullable Snapshot usable() {
      Loaded loaded = latest;
      if (loaded == null || loaded.changes() != changes.get()) {
        return null;
      }
      Snapshot cached = loaded.snapshot();
      return isOlder(cached, cached.alerts().size() > LARGE ? LARGE_MAX_AGE : MAX_AGE)
          ? null
          : cached;
    }

    private Snapshot load(Optional<Scope> scope) throws InterruptedException {
      long before = changes.get();
      Snapshot snapshot = read(scope);
      latest = new Loaded(snapshot, before);
      return snapshot;
    }

    private void loadAndRelease(Optional<Scope> scope) {
      try {
        var _ = load(scope);
      } catch (InterruptedException | RuntimeException e) {
        LOG.atDebug().addKeyValue("err", e).log("Refreshing the console's alert list failed");
      } finally {
        loading.release();
      }
    }
  }

  private boolean isOlder(Snapshot snapshot, Duration age) {
    return Duration.between(snapshot.at(), services.alerts().now()).abs().compareTo(age) >= 0;
  }

  private Snapshot read(Optional<Scope> scope) throws InterruptedException {
    Map<Fingerprint, Acknowledgement> byAlert = new HashMap<>();
    services
        .acks()
        .acknowledged(scope)
        .forEach(each -> byAlert.put(each.alert().fingerprint(), each.by()));
    List<GroupView> groups = services.alerts().groups(scope, AlertFilter.ALL).rest();
    return Snapshot.of(
        services.alerts().now(),
        groups,
        byAlert,
        silenceNames(scope, groups),
        services.acks().notes(scope));
  }

  private Map<String, String> silenceNames(Optional<Scope> scope, List<GroupView> groups)
      throws InterruptedException {
    Set<String> ids = new HashSet<>();
    for (GroupView group : groups) {
      group.alerts().forEach(alert -> ids.addAll(alert.status().silencedBy()));
    }
    return SilenceNames.of(scope, ids, services.silences());
  }
}
