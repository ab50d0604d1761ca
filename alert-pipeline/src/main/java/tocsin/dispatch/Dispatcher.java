package tocsin.dispatch;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import tocsin.alert.Alert;
import tocsin.alert.DirectAlerts;
import tocsin.alerts.AlertStore;
import tocsin.alerts.Tracked;
import tocsin.duration.Instants;
import tocsin.history.Event;
import tocsin.history.EventData;
import tocsin.history.Recorder;
import tocsin.history.detail.Detail;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.loop.EventLoop;
import tocsin.notify.Flush;
import tocsin.notify.Notifications;
import tocsin.notify.Outcome;
import tocsin.notify.Peers;
import tocsin.problem.AlarmLabels;
import tocsin.replica.ReplicatedMap;
import tocsin.replica.Replication;
import tocsin.routing.Route;

/// Puts alerts into groups by the routing tree, and *flushes* each group on schedule: it hands the
/// group's alerts to [Notifications], which decides whether anything is sent, and by which member.
/// Confined to the pipeline's loop.
///
/// Every member forms every group. Timers are replicated, so that members flush at the same
/// instants, also after a restart. Nothing is flushed before [#open]. [MutedGroups] shortens a
/// timer when a mute ends.
public final class Dispatcher implements AlertStore.Listener {
  private final Dependencies dependencies;
  private final DispatchMetrics metrics;
  private final GroupIndex groups = new GroupIndex();
  private final GroupingRecorder joined;
  private final FlushQueue flushes;
  private final MutedGroups muted;
  private final List<Consumer<Alert>> expiryListeners = new ArrayList<>();
  private final FlushHooks hooks;
  private Route tree;
  private boolean open;

  /// The groups that a peer flushed before [#open]. This member flushes them when it opens, because
  /// it may be the one whose turn it is to send.
  private final Set<GroupKey> missed = new HashSet<>();

  /// How an alert comes to be placed in its groups.
  private enum Origin {
    POSTED_HERE,
    POSTED_TO_PEER,
    /// It was recovered, repaired from a peer, or is placed again.
    STORED
  }

  /// Dependencies.
  ///
  /// @param states the replicated timers of all groups
  /// @param told tests whether an alert still needs a resolved notification
  /// @param maxGroups zero means no limit
  public record Dependencies(
      EventLoop loop,
      AlertStore alerts,
      ReplicatedMap<GroupKey, GroupState> states,
      Notifications notifications,
      Peers peers,
      Recorder recorder,
      NotifiedAlerts told,
      Mutes mutes,
      int maxGroups) {}

  /// Looks up in the notification log whether an alert still needs a resolved notification.
  @FunctionalInterface
  public interface NotifiedAlerts {
    /// Whether the receiver has seen the alert firing and not resolved.
    boolean isOutstanding(String groupKey, String receiver, Fingerprint alert);
  }

  /// What the rest of the pipeline adds to a flush.
  ///
  /// @param admit a test that each flush must pass, or else it is skipped
  /// @param heldEnd the real end of an alert whose resolution is held for late samples. If a group
  ///   has only such alerts, an alert that joins it waits no longer than in a new group
  /// @param prepare work for each alert of a group before its flush, such as filling caches. It is
  ///   spread over several tasks, so that a large group does not block the loop
  public record FlushHooks(
      Predicate<Flush> admit,
      Function<Alert, Optional<Instant>> heldEnd,
      Consumer<Alert> prepare) {}

  /// Creates a dispatcher, and groups the alerts that the store already holds.
  public Dispatcher(
      Dependencies dependencies, FlushHooks hooks, Route tree, PrometheusRegistry registry) {
    this.hooks = hooks;
    this.dependencies = dependencies;
    this.tree = tree;
    this.metrics = new DispatchMetrics(registry, groups::size);
    this.joined = new GroupingRecorder(dependencies.loop(), dependencies.recorder());
    this.flushes = new FlushQueue(dependencies.loop(), hooks.prepare(), this::flushMatched);
    this.muted =
        new MutedGroups(
            dependencies.loop(),
            dependencies.mutes(),
            dependencies.notifications(),
            this::flushAfterMute);
    dependencies.states().watch((key, _, after) -> after.ifPresent(state -> adopt(key, state)));
    dependencies.notifications().route(tree, groups::routes);
    dependencies.alerts().listen(this);
    dependencies.alerts().forEach(alert -> place(alert, Origin.STORED, PreReloadState.NOTHING));
  }

  /// Calls the listener with an expired alert just before each of its groups flushes it.
  public void onExpiry(Consumer<Alert> listener) {
    expiryListeners.add(listener);
  }

  /// Starts flushing. Overdue groups are flushed at once, and their intervals count from then.
  public void open() {
    List.copyOf(groups.values()).forEach(this::regroup);
    open = true;
    for (Group group : groups.values()) {
      group.state(group.state().notBefore(dependencies.loop().now()));
      arm(group);
      muted.recover(group);
    }
    missed.forEach(id -> {
      Group group = groups.get(id);
      if (group != null) {
        flush(group, dependencies.loop().now());
      }
    });
    missed.clear();
  }

  /// Replaces the routing tree. Groups whose route remains keep their deliveries, and their timers
  /// unless the new intervals are shorter.
  public void use(Route newTree) {
    Route oldTree = tree;
    tree = newTree;
    dependencies.notifications().route(newTree, groups::routes);
    Map<GroupKey, Group> before = groups.clear();
    var held = new HashMap<Fingerprint, Set<GroupKey>>();
    Map<String, List<Group>> byRoute = new HashMap<>();
    before
        .values()
        .forEach(group ->
            byRoute.computeIfAbsent(group.id().route(), _ -> new ArrayList<>()).add(group));
    newTree.walk(route ->
        byRoute.getOrDefault(route.key(), List.of()).stream()
            .filter(group -> isOf(group.id(), route))
            .forEach(group -> keep(group, route, held)));
    before.values().stream()
        .filter(group -> DirectAlerts.isDirect(group.labels()))
        .forEach(group -> keep(group, group.route(), held));
    dependencies
        .alerts()
        .forEach(alert -> {
          Fingerprint id = alert.alert().fingerprint();
          place(
              alert,
              Origin.STORED,
              new PreReloadState(held.getOrDefault(id, Set.of()), Optional.of(oldTree)));
        });
    before.forEach((id, group) -> {
      if (groups.get(id) == null || group.isEmpty()) {
        group.arm(null);
        muted.forget(group);
        groups.remove(id);
        dependencies.notifications().forget(group.key(), id.receiver());
      }
    });
  }

  /// Carries a group over a reload that has kept its route. The group is emptied, so that the new
  /// tree can fill it again, and `held` records which alerts it had.
  private void keep(Group group, Route route, Map<Fingerprint, Set<GroupKey>> held) {
    group
        .restart(route)
        .forEach(alert -> {
          Fingerprint id = alert.alert().fingerprint();
          held.computeIfAbsent(id, _ -> new HashSet<>(2)).add(group.id());
          if (dependencies.alerts().get(id) == null) {
            group.put(alert); // resolved, undelivered and no longer in the store
          }
        });
    groups.add(group);
    if (group.shortenTimer(dependencies.loop().now())) {
      dependencies.states().put(group.id(), group.state());
      arm(group);
    }
  }

  private static boolean isOf(GroupKey id, Route route) {
    return id.route().equals(route.key())
        && id.receiver().equals(route.receiver())
        && id.ordinal() == route.ordinal()
        && route.possibleGroups(id.labels()).contains(id.labels());
  }

  @Override
  public void changed(Tracked alert, boolean here) {
    Origin origin;
    if (here) {
      origin = Origin.POSTED_HERE;
    } else if (wasJustPosted(alert.alert())) {
      origin = Origin.POSTED_TO_PEER;
    } else {
      origin = Origin.STORED;
    }
    place(alert, origin, PreReloadState.NOTHING);
  }

  private boolean wasJustPosted(Alert alert) {
    return open
        && Duration.between(alert.updatedAt(), dependencies.loop().now())
                .abs()
                .compareTo(Replication.CLOCKS_APART)
            < 0;
  }

  /// Takes an alert that has left the store out of its groups. A resolved alert stays until its
  /// resolution is notified. Before [#open] it goes too, because it then comes from this member's
  /// outdated disk.
  @Override
  public void forgotten(Tracked tracked) {
    Alert alert = tracked.alert();
    if (!open || !alert.isResolved(dependencies.loop().now())) {
      for (Route route : tree.match(alert.labels())) {
        route.possibleGroups(alert.labels()).forEach(labels -> leave(route, labels, alert));
      }
    }
  }

  /// Reports the alerts that the notification log has as firing. Those that have resolved return to
  /// their groups, which may have dropped them, so that they get a resolved notification.
  public void saidToFire(Set<Fingerprint> notified) {
    Instant now = dependencies.loop().now();
    for (Fingerprint id : notified) {
      Tracked known = dependencies.alerts().tracked(id);
      if (known != null && known.alert().isResolved(now)) {
        place(known, Origin.STORED, PreReloadState.NOTHING);
      }
    }
  }

  /// Adds an alert to the groups of its routes.
  private void place(Tracked tracked, Origin origin, PreReloadState before) {
    Instant now = dependencies.loop().now();
    Alert alert = tracked.alert();
    boolean overGroupLimit = false;
    for (Route route : tree.match(alert.labels())) {
      Labels labels = dependencies.notifications().groupLabels(route, alert);
      if (route.separatesTenants() || AlarmLabels.isAlarm(alert.labels())) {
        leaveOtherGroup(route, alert, labels);
      }
      GroupKey id = GroupKey.of(route, labels);
      Group group = groups.get(id);
      if (alert.isResolved(now)) {
        boolean isMember =
            before.held().contains(id) || (group != null && group.has(alert.fingerprint()));
        if (!isMember
            && (before.wasFlushed(alert, route)
                || !joinsWhenResolved(alert, route, labels, origin))) {
          continue;
        }
      }
      if (group == null) {
        if (dependencies.maxGroups() > 0 && groups.size() >= dependencies.maxGroups()) {
          metrics.limitReached(alert);
          overGroupLimit = true;
          continue;
        }
        group = begin(route, labels, alert, origin == Origin.POSTED_HERE);
      }
      if (open && !before.held().contains(id) && group.isNewButForEnded(alert, hooks.heldEnd())) {
        moveForward(group, GroupState.firstFlush(route, alert));
      }
      if (group.put(tracked)) {
        joined.add(group, alert);
      }
    }
    tracked.homeless(overGroupLimit);
  }

  /// Takes an alert out of the route's groups other than the one that it joins. Only the alerts of
  /// tenants and Tocsin's own alarms have more than one possible group.
  private void leaveOtherGroup(Route route, Alert alert, Labels joining) {
    for (Labels labels : route.possibleGroups(alert.labels())) {
      if (!labels.equals(joining)) {
        leave(route, labels, alert);
      }
    }
  }

  private void leave(Route route, Labels labels, Alert alert) {
    Group group = groups.get(GroupKey.of(route, labels));
    if (group != null && group.remove(alert.fingerprint()) && group.isEmpty()) {
      end(group);
      dependencies.notifications().forget(group.key(), route.receiver());
    }
  }

  /// Moves firing alerts between a shared group and their tenant's own. The choice depends on the
  /// notification log and on the peers, which may have changed since the alerts arrived.
  private void regroup(Group group) {
    if (!group.route().separatesTenants()) {
      return;
    }
    for (Alert alert : group.alerts()) {
      Tracked known = dependencies.alerts().tracked(alert.fingerprint());
      if (known != null
          && !alert.isResolved(dependencies.loop().now())
          && !dependencies
              .notifications()
              .groupLabels(group.route(), alert)
              .equals(group.labels())) {
        place(known, Origin.STORED, PreReloadState.NOTHING);
      }
    }
  }

  /// Whether a resolved alert joins a group that does not have it. One that was just posted does,
  /// as in Alertmanager, and on every member, or their groups would end at different times. A
  /// stored one joins only if its firing was notified.
  private boolean joinsWhenResolved(Alert alert, Route route, Labels labels, Origin origin) {
    return origin != Origin.STORED
        || dependencies
            .told()
            .isOutstanding(route.groupKey(labels), route.receiver(), alert.fingerprint());
  }

  private void recordExpiry(Group group, Alert alert) {
    dependencies
        .recorder()
        .add(
            new Event(
                dependencies.loop().now(),
                Event.Kind.EXPIRED,
                List.of(alert.fingerprint()),
                alert.labels(),
                group.key(),
                group.route().receiver(),
                new Detail.Expired(alert.updatedAt()),
                new EventData.Lifetime(alert.startsAt(), Optional.of(alert.endsAt()), false)));
  }

  /// Creates the group for an alert. It takes over the replicated timer if that is still running,
  /// and otherwise starts one with `group_wait`.
  ///
  /// @param here whether the alert was posted to this member, which then replicates a new timer
  private Group begin(Route route, Labels labels, Alert alert, boolean here) {
    GroupKey id = GroupKey.of(route, labels);
    Optional<GroupState> known = dependencies.states().get(id);
    Optional<GroupState> current =
        known.filter(found -> !found.ended() && !(open && found.wasAbandonedBefore(alert)));
    GroupState state = current.orElseGet(() -> GroupState.first(route, alert, known));
    boolean isNew = state.version() == 1 || current.isEmpty();
    var group = new Group(route, labels, state, isNew);
    groups.add(group);
    if (here && !state.equals(known.orElse(null))) {
      dependencies.states().put(id, state);
    }
    arm(group);
    if (open && !isNew) {
      // A peer flushed it before this member had its alerts, but this member may be the
      // sender.
      flushEarly(group, GroupState.firstFlush(route, alert));
    }
    return group;
  }

  /// Adds a flush of the groups with this key, unless their regular one comes first.
  public void flushEarly(String groupKey, Instant at) {
    groups.withKey(groupKey).forEach(group -> flushEarly(group, at));
  }

  /// Schedules an extra flush, which is dropped if the group has ended or been flushed by then.
  private void flushEarly(Group group, Instant at) {
    long version = group.state().version();
    if (at.isBefore(group.state().nextFlush())) {
      dependencies
          .loop()
          .after(
              Duration.between(dependencies.loop().now(), at),
              () -> {
                if (groups.get(group.id()) == group && group.state().version() == version) {
                  flush(group, at);
                }
              });
    }
  }

  private void flushAfterMute(Group group, Instant at) {
    group.flushAfterMute(at);
    moveForward(group, at);
  }

  /// Moves a group's timer forward. Peers adopt the earlier time, and `group_interval` counts from
  /// it.
  private void moveForward(Group group, Instant at) {
    GroupState state = group.state();
    if (at.isBefore(state.nextFlush())) {
      group.state(new GroupState(state.version(), at, state.ended()));
      dependencies.states().put(group.id(), group.state());
      arm(group);
    }
  }

  /// When an alert that its group's last flush left out will be flushed, if it stays unmuted.
  public Optional<Instant> flushAfterMute(Route route, Alert alert) {
    Labels labels = dependencies.notifications().groupLabels(route, alert);
    return Optional.ofNullable(groups.get(GroupKey.of(route, labels)))
        .flatMap(group -> muted.expectedFlush(group, alert));
  }

  /// Whether the last flush of a group with this key was for the end of a mute.
  public boolean followsMute(String groupKey) {
    return groups.withKey(groupKey).stream().anyMatch(Group::followsMute);
  }

  /// Whether a group with this key exists, and does not hold an alert.
  public boolean lacks(String groupKey, Fingerprint alert) {
    var found = groups.withKey(groupKey);
    return !found.isEmpty() && found.stream().noneMatch(group -> group.has(alert));
  }

  /// Starts the local timer for the group's next flush, in place of any earlier one.
  private void arm(Group group) {
    if (open) {
      Instant now = dependencies.loop().now();
      group.state(group.state().clamped(group.route(), now));
      Duration left = Duration.between(now, group.state().nextFlush());
      group.arm(dependencies.loop().after(left, () -> due(group)));
    }
  }

  /// Adopts a peer's group timer. If the peer has flushed, this member flushes too, since it may be
  /// the sender. A peer that is behind is sent this member's timer.
  private void adopt(GroupKey id, GroupState state) {
    Group group = groups.get(id);
    if (group == null || state.ended()) {
      return;
    }
    if (group.state().supersedes(state)) {
      dependencies.loop().execute(() -> republish(group));
    }
    if (!state.supersedes(group.state())) {
      return;
    }
    boolean newer = state.version() > group.state().version();
    Instant nominal = group.state().nextFlush();
    group.state(state);
    arm(group);
    if (newer && open && nominal.isBefore(state.nextFlush())) {
      // This member may have missed that the timer was moved forward.
      flush(group, Instants.unlessFromFuture(nominal, dependencies.loop().now()));
    } else if (newer && !open) {
      missed.add(id);
    } else if (newer) {
      dependencies.notifications().overtake(group.key(), id.receiver(), state.version());
    }
  }

  /// Replicates this member's timer, if the replicated one is still behind it.
  private void republish(Group group) {
    Optional<GroupState> shared = dependencies.states().get(group.id());
    if (groups.get(group.id()) == group
        && shared.isPresent()
        && group.state().supersedes(shared.get())) {
      dependencies.states().put(group.id(), group.state());
    }
  }

  /// Flushes a group whose timer has fired, and schedules the next flush. Only the member that is
  /// first in the group's send order replicates the new timer.
  private void due(Group group) {
    if (groups.get(group.id()) != group) {
      return;
    }
    Instant nominal =
        Instants.unlessFromFuture(group.state().nextFlush(), dependencies.loop().now());
    GroupState next = next(group, nominal, dependencies.loop().now());
    group.state(next);
    if (dependencies.peers().rank(group.key()) == 0) {
      dependencies.states().put(group.id(), next);
    }
    arm(group);
    flush(group, nominal);
  }

  /// The next flush on the group's schedule. Missed flushes are skipped.
  private static GroupState next(Group group, Instant nominal, Instant now) {
    Duration interval = group.route().groupInterval();
    long late = Math.max(0, Duration.between(nominal, now).dividedBy(interval));
    Instant at = nominal.plus(interval.multipliedBy(late + 1));
    return new GroupState(group.state().version() + 1, at, false);
  }

  /// Queues a flush, which continues in [#flushMatched].
  ///
  /// @param nominal the time for which the flush was scheduled
  private void flush(Group group, Instant nominal) {
    flushes.add(group, nominal);
  }

  /// Hands a group's alerts to [Notifications], once the work of [FlushHooks#prepare] is done.
  private void flushMatched(Group group, Instant nominal) {
    if (groups.get(group.id()) != group) {
      return;
    }
    regroup(group);
    if (group.isEmpty()) {
      return;
    }
    joined.record();
    Instant now = dependencies.loop().now();
    List<Alert> alerts = group.snapshot(now);
    var flush =
        new Flush(
            group.key(), group.route(), group.labels(), alerts, nominal, group.state().version());
    if (!hooks.admit().test(flush)) {
      return;
    }
    for (Alert alert : group.expired(now)) {
      metrics.expired();
      recordExpiry(group, alert);
      expiryListeners.forEach(each -> each.accept(alert));
    }
    group.flushed(nominal);
    muted.flushed(group, flush);
    dependencies.notifications().submit(flush, outcome -> flushed(group, alerts, now, outcome));
  }

  /// Drops the resolved alerts of a flush that every integration has finished, and ends the group
  /// if none is left.
  private void flushed(Group group, List<Alert> notified, Instant at, Outcome outcome) {
    if (outcome == Outcome.DONE) {
      group.forget(notified, at);
      if (group.isEmpty() && groups.get(group.id()) == group) {
        end(group);
      }
    }
  }

  /// Flushes groups early, after a crash, a manual retry or an escalation timeout.
  ///
  /// @param needsResolution resolved alerts that no group holds and that still need a notification
  public void revive(Set<String> groupKeys, List<Alert> needsResolution) {
    for (Alert alert : needsResolution) {
      Tracked known = dependencies.alerts().tracked(alert.fingerprint());
      place(known == null ? new Tracked(alert) : known, Origin.STORED, PreReloadState.NOTHING);
    }
    groupKeys.stream()
        .flatMap(key -> groups.withKey(key).stream())
        .forEach(group -> flush(group, dependencies.loop().now()));
  }

  private void end(Group group) {
    group.arm(null);
    muted.forget(group);
    groups.remove(group.id());
    dependencies.notifications().groupEnded(group.key(), group.id().receiver());
    GroupState last = group.state();
    // The member that is first in the send order may never have had the group, so any member
    // ends the replicated timer.
    Optional<GroupState> shared = dependencies.states().get(group.id());
    if (shared.isPresent() && !shared.get().ended() && shared.get().version() <= last.version()) {
      dependencies
          .states()
          .put(group.id(), new GroupState(last.version() + 1, last.nextFlush(), true));
    }
  }

  /// An immutable copy of a group.
  public record Snapshot(
      String key, Route route, Labels labels, List<Alert> alerts, GroupState state) {}

  /// The group of these labels on a route, if there is one.
  public Optional<Snapshot> group(Route route, Labels groupLabels) {
    return Optional.ofNullable(groups.get(GroupKey.of(route, groupLabels)))
        .map(group -> snapshot(group, group.alerts()));
  }

  /// The group that an alert belongs to on a route, if it exists.
  public Optional<Snapshot> groupOf(Route route, Alert alert) {
    return group(route, dependencies.notifications().groupLabels(route, alert));
  }

  private static Snapshot snapshot(Group group, List<Alert> alerts) {
    return new Snapshot(group.key(), group.route(), group.labels(), alerts, group.state());
  }

  /// All groups, each with only the alerts that pass a test.
  public List<Snapshot> groups(Predicate<Tracked> test) {
    var all = new ArrayList<Snapshot>(groups.size());
    groups.values().forEach(group -> all.add(snapshot(group, group.alerts(test))));
    return all;
  }
}
