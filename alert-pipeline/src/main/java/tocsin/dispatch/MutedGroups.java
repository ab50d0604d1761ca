package tocsin.dispatch;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import tocsin.alert.Alert;
import tocsin.duration.Instants;
import tocsin.labels.Fingerprint;
import tocsin.loop.EventLoop;
import tocsin.notify.AlertProgress;
import tocsin.notify.Flush;
import tocsin.notify.Notifications;
import tocsin.routing.Route;

/// Brings a group's next flush forward when the mute ends that kept an alert out of the last one.
/// Confined to the pipeline's loop.
///
/// A group is *watched* from a flush to the next, if its route was closed by a time interval or has
/// a long `group_interval`. At each whole minute, a check asks whether the following minute should
/// have a flush. It should if the route is open then, and an alert that was left out has not been
/// silenced or inhibited for [#SETTLING]. So all members decide on the same instant, and the timer
/// is replicated before it fires.
///
/// Nothing else is stored. After a restart, the notification log shows what was left out.
final class MutedGroups {
  /// Up to this `group_interval`, which is the default, the regular flush follows the end of a
  /// silence or an inhibition soon enough.
  private static final Duration MAX_DELAY = Duration.ofMinutes(5);

  /// Time intervals begin and end at whole minutes.
  private static final Duration STEP = Duration.ofMinutes(1);

  /// From the last check that found an alert suppressed until its flush, which is up to a [#STEP]
  /// less from the end of the mute. Lower pages for alerts that outlive their cause by a minute or
  /// two; higher leaves no time for a failover within [#MAX_DELAY].
  private static final Duration SETTLING = Duration.ofMinutes(4);

  /// The same before a route closes, and after a restart.
  private static final Duration MIN_SETTLING = Duration.ofMinutes(2);

  private final EventLoop loop;
  private final Mutes mutes;
  private final Notifications notifications;
  private final BiConsumer<Group, Instant> flushAt;
  private final Map<Group, Watch> watches = new LinkedHashMap<>();
  private boolean isArmed;

  private static final class Watch {
    private final Instant flushedAt;

    /// For each alert that was left out, the last whole minute at which it was suppressed.
    private final Map<Fingerprint, Instant> leftOut = new HashMap<>();

    /// The alerts that passed the flush, and that a mute can still stop: each retry applies muting
    /// again, and a silence ends an escalation.
    private final Set<Fingerprint> passed = new HashSet<>();

    /// Whether the flush had only muted alerts. Those that join then need not wait for the next
    /// either.
    private boolean mutedAll;

    private Watch(Instant flushedAt) {
      this.flushedAt = flushedAt;
    }

    private boolean concerns(Fingerprint alert) {
      return mutedAll || leftOut.containsKey(alert) || passed.contains(alert);
    }

    private boolean isDone() {
      return !mutedAll && leftOut.isEmpty() && passed.isEmpty();
    }
  }

  /// @param flushAt moves a group's next flush, unless it comes sooner
  MutedGroups(
      EventLoop loop,
      Mutes mutes,
      Notifications notifications,
      BiConsumer<Group, Instant> flushAt) {
    this.loop = loop;
    this.mutes = mutes;
    this.notifications = notifications;
    this.flushAt = flushAt;
  }

  /// Notes what a flush leaves out.
  void flushed(Group group, Flush flush) {
    watches.remove(group);
    boolean wasOpen = mutes.isOpen(group.route(), flush.now());
    if (wasOpen && isFrequent(group.route())) {
      return;
    }
    Instant now = loop.now();
    var watch = new Watch(flush.now());
    for (Alert alert : flush.alerts()) {
      if (alert.isResolved(now)) {
        continue;
      }
      if (mutes.isSuppressed(alert)) {
        watch.leftOut.put(alert.fingerprint(), minute(now));
      } else if (wasOpen) {
        watch.passed.add(alert.fingerprint());
      } else {
        watch.leftOut.put(alert.fingerprint(), minute(now).minus(SETTLING));
      }
    }
    watch.mutedAll = watch.passed.isEmpty() && !watch.leftOut.isEmpty();
    start(group, watch);
    if (!wasOpen && mutes.isOpen(group.route(), minute(now).plus(STEP))) {
      check(group, watch);
    }
  }

  /// Watches a group whose last flush was made by an earlier process or a peer.
  void recover(Group group) {
    Route route = group.route();
    Instant flushedAt = group.state().nextFlush().minus(route.groupInterval());
    boolean wasOpen = mutes.isOpen(route, flushedAt);
    if (group.isBeforeFirstFlush() || (wasOpen && isFrequent(route))) {
      return;
    }
    Function<Alert, AlertProgress> progress = notifications.progress(group.key(), route, flushedAt);
    Instant suppressedAt = minute(loop.now()).plus(MIN_SETTLING).minus(SETTLING);
    var watch = new Watch(flushedAt);
    watch.mutedAll = true;
    for (Alert alert : group.alerts()) {
      // An alert that was posted with only an end has that as its start.
      if (alert.startsAt().isAfter(flushedAt) && !alert.startsAt().isAfter(loop.now())) {
        continue;
      }
      if (progress.apply(alert).isOutstanding()) {
        watch.leftOut.put(alert.fingerprint(), suppressedAt);
      } else if (wasOpen && !mutes.isSuppressed(alert)) {
        watch.passed.add(alert.fingerprint());
        watch.mutedAll = false;
      }
    }
    start(group, watch);
    check(group, watch);
  }

  void forget(Group group) {
    watches.remove(group);
  }

  /// When an alert that is no longer muted can expect its flush, if the last one left it out.
  Optional<Instant> expectedFlush(Group group, Alert alert) {
    Watch watch = watches.get(group);
    Instant suppressedAt = watch == null ? null : watch.leftOut.get(alert.fingerprint());
    if (suppressedAt == null) {
      return Optional.empty();
    }
    Instant settled = Instants.later(suppressedAt.plus(SETTLING), minute(loop.now()).plus(STEP));
    return Optional.of(Instants.earlier(settled, group.state().nextFlush()));
  }

  private void start(Group group, Watch watch) {
    if (!watch.isDone()) {
      watches.put(group, watch);
      arm();
    }
  }

  private void arm() {
    if (!isArmed && !watches.isEmpty()) {
      isArmed = true;
      Instant now = loop.now();
      loop.after(Duration.between(now, minute(now).plus(STEP)), this::checkAll);
    }
  }

  /// Each group has a task of its own, so that many do not block the loop.
  private void checkAll() {
    isArmed = false;
    watches.values().removeIf(Watch::isDone);
    arm();
    var opensSoon = new IdentityHashMap<Route, Boolean>();
    for (Group group : List.copyOf(watches.keySet())) {
      if (opensSoon.computeIfAbsent(group.route(), this::opensSoon)) {
        loop.executeUnbounded(() -> {
          Watch watch = watches.get(group);
          if (watch != null) {
            check(group, watch);
          }
        });
      }
    }
  }

  /// Whether a silence or an inhibition that ends now can delay a flush.
  private boolean opensSoon(Route route) {
    Instant now = minute(loop.now());
    return IntStream.rangeClosed(1, (int) SETTLING.dividedBy(STEP))
        .anyMatch(steps -> mutes.isOpen(route, now.plus(STEP.multipliedBy(steps))));
  }

  private void check(Group group, Watch watch) {
    Route route = group.route();
    Instant now = loop.now();
    Instant next = minute(now).plus(STEP);
    Duration settling = mutes.isOpen(route, next.plus(STEP)) ? SETTLING : MIN_SETTLING;
    Function<Alert, AlertProgress> progress =
        notifications.progress(group.key(), route, watch.flushedAt);
    boolean isDue = false;
    for (Alert alert : group.alerts(each -> watch.concerns(each.alert().fingerprint()))) {
      Fingerprint id = alert.fingerprint();
      if (alert.isResolved(now)) {
        continue;
      }
      AlertProgress state = progress.apply(alert);
      if (state == AlertProgress.SENT) {
        watch.leftOut.remove(id);
        watch.passed.remove(id);
      } else if (state == AlertProgress.ESCALATING) {
        watch.leftOut.remove(id);
        watch.passed.add(id);
      } else if (mutes.isSuppressed(alert)) {
        watch.leftOut.put(id, minute(now));
        watch.passed.remove(id);
      } else if (state == AlertProgress.STOPPED || !watch.passed.contains(id)) {
        Instant since = watch.leftOut.computeIfAbsent(id, _ -> joinedAt(route, now));
        isDue |= !since.plus(settling).isAfter(next);
      }
    }
    if (isDue && mutes.isOpen(route, next)) {
      flushAt.accept(group, next);
    }
  }

  /// An alert that has joined since the last check counts as suppressed until then, or longer if
  /// `group_wait` needs it.
  private static Instant joinedAt(Route route, Instant now) {
    return Instants.later(
        minute(now).minus(STEP), minute(now.plus(route.groupWait())).minus(SETTLING));
  }

  private static boolean isFrequent(Route route) {
    return route.groupInterval().compareTo(MAX_DELAY) <= 0;
  }

  private static Instant minute(Instant at) {
    return at.truncatedTo(ChronoUnit.MINUTES);
  }
}
