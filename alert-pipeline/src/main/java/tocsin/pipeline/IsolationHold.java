package tocsin.pipeline;

import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tocsin.alert.Alert;
import tocsin.alerts.AlertStore;
import tocsin.labels.Fingerprint;
import tocsin.loop.EventLoop;
import tocsin.nflog.LogEntry;
import tocsin.notify.Peers;

/// Keeps alerts from expiring while this member reaches neither a majority nor its senders, since
/// their refreshes may be going to the other side of a partition.
///
/// - Without a majority, an alert is held shortly before it expires, unless other alerts were
///   posted after its refresh was due.
/// - A hold is local, so it cannot bring back an alert that the majority has resolved. It ends when
///   the alert is updated, or when a peer's resolved notification arrives.
/// - A resolution that was pending when the majority was lost waits too, since its alert may have
///   fired again. The majority would then take the page as open, and not send it again.
/// - All holds end `resolve_timeout` after a majority or a sender is back, which gives senders time
///   to refresh, and at the latest [#MAX_HOLD] after the majority was lost.
///
/// Confined to the pipeline's loop.
final class IsolationHold {
  private static final Duration MAX_HOLD = Duration.ofHours(1);

  /// The time between scans of the alert store while there is no majority.
  private static final Duration SCAN_INTERVAL = Duration.ofSeconds(5);

  /// A scan holds the alerts that expire within this time, before or after it. That covers a late
  /// scan, the detection of a partition, and the arrival of the peers' state after it.
  private static final Duration MARGIN = SCAN_INTERVAL.multipliedBy(3);

  private final EventLoop loop;
  private final AlertStore alerts;
  private final Peers peers;
  private final Predicate<Alert> needsResolution;
  private final Supplier<Duration> resolveTimeout;
  private final Gauge heldGauge;

  /// The held alerts that had been notified when their hold began.
  private final Set<Fingerprint> notified = new HashSet<>();

  private @Nullable Instant majorityLostAt;
  private Instant lastPost = Instant.MIN;
  private Instant releaseAt = Instant.MAX;
  private boolean logChanged;

  /// @param needsResolution whether an alert was notified as firing and not as resolved
  IsolationHold(
      EventLoop loop,
      AlertStore alerts,
      Peers peers,
      Predicate<Alert> needsResolution,
      Supplier<Duration> resolveTimeout,
      PrometheusRegistry registry) {
    this.loop = loop;
    this.alerts = alerts;
    this.peers = peers;
    this.needsResolution = needsResolution;
    this.resolveTimeout = resolveTimeout;
    this.heldGauge =
        Gauge.builder()
            .name("tocsin_alerts_held_in_isolation")
            .help("Alerts kept from expiring because this member is or was cut off.")
            .register(registry);
  }

  void begin() {
    peers.watch(() -> loop.executeUnbounded(this::viewChanged));
    repeat();
  }

  /// Records that a sender has reached this member.
  void posted() {
    lastPost = loop.now();
    releaseWithin(resolveTimeout.get());
  }

  /// Until when a notification should wait that only resolves this alert.
  Instant resolutionWaitsUntil(Alert resolved) {
    Instant lostAt = majorityLostAt;
    return lostAt != null && resolved.updatedAt().isBefore(lostAt) && !lastPost.isAfter(lostAt)
        ? lostAt.plus(MAX_HOLD)
        : Instant.MIN;
  }

  /// Ends the holds of the alerts that a log entry has as resolved.
  void logged(LogEntry entry) {
    if (alerts.heldCount() > 0) {
      entry.resolved().stream()
          .filter(id -> {
            Alert alert = alerts.get(id);
            return alert != null && entry.at().isAfter(alert.updatedAt());
          })
          .forEach(alerts::release);
      logChanged = true;
    }
  }

  private void repeat() {
    loop.after(SCAN_INTERVAL, this::repeat);
    check();
  }

  private void viewChanged() {
    if (peers.isInMajority() == (majorityLostAt != null)) {
      check();
    }
  }

  private void check() {
    Instant now = loop.now();
    Instant lostAt = majorityLostAt;
    if (!peers.isInMajority()) {
      if (lostAt == null) {
        lostAt = now;
        majorityLostAt = now;
      }
      hold(lostAt.plus(MAX_HOLD));
    } else if (lostAt != null) {
      hold(lostAt.plus(MAX_HOLD));
      releaseWithin(resolveTimeout.get());
      if (peers.isInformed()) {
        majorityLostAt = null;
      }
    }
    if (!now.isBefore(releaseAt) || (lostAt != null && !now.isBefore(lostAt.plus(MAX_HOLD)))) {
      alerts.releaseAll();
    } else if (logChanged) {
      releaseResolvedByPeers();
    }
    if (alerts.heldCount() == 0) {
      notified.clear();
      releaseAt = Instant.MAX;
    }
    heldGauge.set(alerts.heldCount());
  }

  private void hold(Instant until) {
    Instant now = loop.now();
    if (!now.isBefore(until)) {
      return;
    }
    List<Alert> expiring = alerts.select(each -> isAboutToExpire(each.alert(), now));
    for (Alert alert : expiring) {
      boolean wasNotified = needsResolution.test(alert);
      if ((wasNotified || !alert.isResolved(now)) && alerts.hold(alert.fingerprint(), until)) {
        releaseAt = Instant.MAX;
        if (wasNotified) {
          notified.add(alert.fingerprint());
        }
      }
    }
  }

  private boolean isAboutToExpire(Alert alert, Instant now) {
    if (!alert.isExpired(now.plus(MARGIN)) || alert.isResolved(now.minus(MARGIN))) {
      return false;
    }
    return lastPost.isBefore(alert.refreshDueAt());
  }

  /// The log has only a group's last notification, which may no longer list the resolution.
  private void releaseResolvedByPeers() {
    logChanged = false;
    notified.removeIf(id -> {
      Alert alert = alerts.get(id);
      boolean resolved = alert == null || !needsResolution.test(alert);
      if (resolved) {
        alerts.release(id);
      }
      return resolved;
    });
  }

  private void releaseWithin(Duration grace) {
    Instant latest = loop.now().plus(grace);
    if (alerts.heldCount() > 0 && latest.isBefore(releaseAt)) {
      releaseAt = latest;
    }
  }
}
