package tocsin.pipeline;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.alert.Alert;
import tocsin.alerts.AlertStore;
import tocsin.alerts.Tracked;
import tocsin.dispatch.Dispatcher;
import tocsin.incident.continuity.Outages;
import tocsin.inhibit.Inhibitor;
import tocsin.labels.Fingerprint;
import tocsin.loop.EventLoop;
import tocsin.nflog.LogEntry;
import tocsin.nflog.LogKey;
import tocsin.notify.Flush;
import tocsin.notify.Notifications;
import tocsin.outbox.Outbox;
import tocsin.outbox.OutboxEntry;

/// Keeps the state from before a long outage, or from a backup, from sending a page or a false
/// resolution. An alert is *old* if it was notified as firing, and ended [Outages#LONG] or more
/// before this member resumed, or only a rule's hold keeps it firing. Nobody knows whether it still
/// fires.
///
/// It is resolved once senders have had `resolve_timeout`. Until then its group, and those that it
/// inhibited, are flushed only if they have something new. If it is sent again, [ReturningAlerts]
/// decides whether that is a new incident.
///
/// [AlertExpiryGrace] covers shorter outages. Confined to the pipeline's loop.
final class OutageRecovery {
  private static final Logger LOG = LoggerFactory.getLogger(OutageRecovery.class);

  /// By default, heartbeats and rules wait as long as senders get, and then need an evaluation.
  private static final Duration MARGIN = Duration.ofMinutes(2);

  /// The shortest time for which a flush is postponed.
  private static final Duration MIN_WAIT = Duration.ofSeconds(5);

  private final Dependencies dependencies;
  private final EventLoop loop;
  private final AlertStore alerts;
  private final Notifications notifications;

  private Optional<Wait> wait = Optional.empty();

  /// @param held whether a rule keeps an alert firing only because samples may still come
  record Dependencies(
      EventLoop loop,
      AlertStore alerts,
      Notifications notifications,
      Dispatcher dispatcher,
      Predicate<Alert> held,
      Supplier<PipelineConfig> config) {}

  /// @param inhibitor has the old alerts that a sender may still refresh as firing
  private record Wait(Inhibitor inhibitor, Instant until) {}

  OutageRecovery(Dependencies dependencies) {
    this.dependencies = dependencies;
    this.loop = dependencies.loop();
    this.alerts = dependencies.alerts();
    this.notifications = dependencies.notifications();
  }

  static boolean endedLongAgo(Alert alert, Instant now) {
    Instant then = now.minus(Outages.LONG);
    return alert.isResolved(then) && alert.updatedAt().isBefore(then);
  }

  /// Call this when the member starts to notify, and after each pause of its process.
  void resumed() {
    var old = new LinkedHashSet<Fingerprint>();
    notifications.log().forEachUnresolved(key -> addOldAlerts(key, old));
    notifications.outboxEntries().open().forEach(this::discardIfOutdated);
    Instant now = loop.now();
    Instant until = now.plus(dependencies.config().get().resolveTimeout()).plus(MARGIN);
    var next = new Wait(new Inhibitor(dependencies.config().get().inhibitRules()), until);
    old.stream()
        .flatMap(id -> Stream.ofNullable(alerts.get(id)))
        .filter(alert -> alert.isExpired(now) && endedLongAgo(alert, now))
        .forEach(alert -> next.inhibitor().observe(new Tracked(alert.endingAt(until)), now));
    wait = old.isEmpty() ? Optional.empty() : Optional.of(next);
  }

  private void addOldAlerts(LogKey key, Set<Fingerprint> old) {
    LogEntry entry = notifications.log().last(key).orElseThrow();
    if (!isOld(entry)) {
      return;
    }
    for (Fingerprint id : entry.awaited()) {
      Alert alert = alerts.get(id);
      if (alert == null || endedLongAgo(alert, loop.now()) || isKeptFiring(alert)) {
        old.add(id);
      }
    }
  }

  private boolean isOld(LogEntry entry) {
    return !entry.at().plus(Outages.LONG).isAfter(loop.now());
  }

  /// A rule that catches up gives an old version a new expiry. That can arrive before its hold.
  private boolean isKeptFiring(Alert alert) {
    Instant now = loop.now();
    return alert.updatedAt().plus(Outages.LONG).isBefore(now)
        && !alert.isResolved(now)
        && alert.isResolved(now.plus(Outages.LONG));
  }

  /// An undelivered page is not sent if both its deadline and its alert ended during the outage.
  /// Resolutions still are.
  private void discardIfOutdated(Outbox.Entry entry) {
    var pending = entry.outboxEntry();
    Instant deadline =
        pending
            .since()
            .plus(dependencies.config().get().outbox().of(entry.key().receiver()).deadline());
    if (pending.state() == OutboxEntry.State.DEAD
        || deadline.plus(Outages.LONG).isAfter(loop.now())) {
      return;
    }
    var firing = new HashSet<>(pending.firing());
    if (!firing.removeIf(
        id ->
            Stream.ofNullable(alerts.get(id)).allMatch(alert -> endedLongAgo(alert, loop.now())))) {
      return;
    }
    LOG.atWarn()
        .addKeyValue("key", entry.key())
        .addKeyValue("alerts", pending.firing().size() - firing.size())
        .log(
            "Undelivered alerts discarded: they have ended, and their deadline passed"
                + " while this member was down");
    if (firing.isEmpty() && pending.resolved().isEmpty()) {
      notifications.outboxEntries().settle(entry.key());
    } else {
      notifications
          .outboxEntries()
          .waits(
              entry.key(),
              pending.since(),
              new Outbox.Contents(firing, pending.resolved(), pending.ends()));
    }
  }

  /// Whether a flush may go on. If not, it is repeated later.
  boolean admit(Flush flush) {
    wait = wait.filter(current -> loop.now().isBefore(current.until()));
    if (wait.isEmpty() || !waitsForSenders(flush)) {
      return true;
    }
    Duration pause = Collections.max(List.of(flush.route().groupWait(), MIN_WAIT));
    dependencies.dispatcher().flushEarly(flush.key(), loop.now().plus(pause));
    return false;
  }

  private boolean waitsForSenders(Flush flush) {
    Instant now = loop.now();
    var notified = new HashSet<Fingerprint>();
    var awaited = new HashSet<Fingerprint>();
    for (LogEntry entry : notifications.lastNotifications(flush.key(), flush.route().receiver())) {
      if (isOld(entry)) {
        notified.addAll(entry.notified());
        awaited.addAll(entry.awaited());
      }
    }
    boolean waits = false;
    for (Alert alert : flush.alerts()) {
      if (alert.isResolved(now)) {
        waits |=
            awaited.contains(alert.fingerprint())
                && alert.isExpired(now)
                && endedLongAgo(alert, now);
      } else if (wasInhibited(alert)) {
        waits = true;
      } else if (notified.contains(alert.fingerprint())) {
        // The copy in a flush has no end.
        Alert stored = alerts.get(alert.fingerprint());
        waits |= (stored != null && isKeptFiring(stored)) || dependencies.held().test(alert);
      } else {
        return false;
      }
    }
    return waits;
  }

  /// Whether an old alert inhibited this one, and has not been heard of since.
  private boolean wasInhibited(Alert target) {
    return wait.flatMap(each -> each.inhibitor().muting(target.labels(), loop.now()))
        .map(alerts::get)
        .filter(source -> endedLongAgo(source, loop.now()) && !source.isResolved(target.startsAt()))
        .isPresent();
  }
}
