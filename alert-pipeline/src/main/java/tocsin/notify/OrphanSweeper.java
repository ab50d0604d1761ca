package tocsin.notify;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import tocsin.alert.Alert;
import tocsin.nflog.LogKey;
import tocsin.outbox.OutboxEntry;
import tocsin.outbox.OutboxLimits;
import tocsin.routing.Route;

/// Finishes the notifications of groups that no longer exist: their route was edited, or their
/// alerts resolved while this member was down. It works from replicated state, so it also covers a
/// configuration that changed during a restart. Confined to the pipeline's loop.
final class OrphanSweeper {
  private final DeliveryStore store;
  private final TargetResolver targets;
  private final Peers peers;
  private final Predicate<LogKey> hasGroup;
  private final Predicate<LogKey> inProgress;
  private final BiConsumer<DeliveryTarget, Flush> deliver;
  private final Set<LogKey> candidates = new LinkedHashSet<>();
  private boolean open;
  private boolean scheduled;

  OrphanSweeper(
      DeliveryStore store,
      TargetResolver targets,
      Peers peers,
      Predicate<LogKey> hasGroup,
      Predicate<LogKey> inProgress,
      BiConsumer<DeliveryTarget, Flush> deliver) {
    this.store = store;
    this.targets = targets;
    this.peers = peers;
    this.hasGroup = hasGroup;
    this.inProgress = inProgress;
    this.deliver = deliver;
  }

  void open() {
    open = true;
    watchAll();
    sweep();
  }

  void watchAll() {
    if (open) {
      var keys = new ArrayList<>(store.leases().unrecorded());
      store.log().forEachUnresolved(keys::add);
      store.outbox().open().forEach(entry -> keys.add(entry.key()));
      keys.forEach(this::watch);
    }
  }

  /// Checks a key periodically, until it has a group or nothing is outstanding.
  void watch(LogKey key) {
    if (open && !hasGroup.test(key)) {
      candidates.add(key);
      schedule();
    }
  }

  private void schedule() {
    if (!scheduled && !candidates.isEmpty()) {
      scheduled = true;
      store
          .loop()
          .after(
              OutboxLimits.ORPHAN_CHECK_INTERVAL,
              () -> {
                scheduled = false;
                schedule();
                sweep();
              });
    }
  }

  private void sweep() {
    if (peers.isInformed()) {
      candidates.stream().filter(inProgress.negate()).toList().forEach(this::check);
    }
  }

  /// Delivers what is outstanding for a key, if it has no group.
  void check(LogKey key) {
    Optional<OutboxEntry> entry = store.outbox().of(key);
    Optional<DeliveryTarget> target = targets.find(key);
    if (!open
        || hasGroup.test(key)
        || target.isEmpty()
        || !store.isOutstanding(key)
        || entry.filter(found -> isLeftToOperator(key, found)).isPresent()) {
      candidates.remove(key);
      return;
    }
    Instant now = store.loop().now();
    Optional<OutboxEntry> pending = entry.filter(OutboxEntry::isOpen);
    List<Alert> alerts = outstanding(key, pending);
    if (alerts.isEmpty()
        || (pending.isEmpty() && alerts.stream().noneMatch(alert -> alert.isResolved(now)))) {
      return;
    }
    Alert sample = alerts.getFirst();
    List<Route> routes = targets.routes(sample, key);
    // During a rollout, a peer with other routes may still have the group.
    if (!routes.isEmpty() || peers.readySenders().size() == peers.live().size()) {
      Optional<Route> route =
          routes.stream().filter(each -> each.receiver().equals(key.receiver())).findFirst();
      deliver.accept(
          target.get(),
          Flush.orphaned(key, route, Route.groupLabels(key.group(), sample.labels()), now));
    }
  }

  private boolean isLeftToOperator(LogKey key, OutboxEntry entry) {
    boolean sentSince =
        store.log().last(key).filter(last -> last.at().isAfter(entry.lastAt())).isPresent();
    return entry.state() == OutboxEntry.State.DEAD
        || (entry.state() == OutboxEntry.State.DROPPED && entry.isAllResolved() && !sentSince);
  }

  private List<Alert> outstanding(LogKey key, Optional<OutboxEntry> entry) {
    var ids = new TreeSet<>(store.snapshot(key).open());
    var alerts = new ArrayList<Alert>();
    entry.ifPresent(found -> {
      ids.addAll(found.firing());
      ids.addAll(found.resolved());
      alerts.addAll(found.ends());
    });
    ids.forEach(id -> Optional.ofNullable(store.alerts().apply(id)).ifPresent(alerts::add));
    return alerts;
  }
}
