package tocsin.alerts;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tocsin.alert.Alert;
import tocsin.alert.AlertPool;
import tocsin.duration.Instants;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.loop.EventLoop;
import tocsin.quota.Quotas;
import tocsin.reason.Reason;
import tocsin.replica.ReplicatedMap;
import tocsin.replica.Replication;

/// Holds the alerts of the whole cluster, and reports their changes to the inhibitor and the
/// dispatcher. Confined to the pipeline's loop.
///
/// Each member writes its own *version* of an alert to a replicated map. The alert that the rest of
/// the pipeline sees, in a [Tracked], is the merge of all versions.
///
/// A *refresh* is a post that only moves an alert's expiry. It stays in memory while the persisted
/// expiry has at least half of the new lifetime left. Otherwise 100,000 steady alerts would cause
/// 100,000 replicated writes a minute. A crash can thus shorten an alert's lifetime by half, but
/// never loses the alert. [DeferredExpiryWriter] makes members agree on the final expiry.
///
/// A *hold* postpones an alert's expiry on this member only, and is never written; see [#hold].
public final class AlertStore {
  private static final String COLLISION = "fingerprint_collision";

  private final ReplicatedMap<AlertKey, Alert> map;
  private final EventLoop loop;
  private final String self;
  private final Instant openedAt;
  private final AlertLimits limits;
  private final AlertPool pool;
  private final AlertTable known = new AlertTable();

  /// For each alert that had to get the label [#COLLISION]: its labels as they were posted, and its
  /// labels with that one added.
  private final Map<Labels, Labels> collided = new HashMap<>();

  private final TeamAlerts teams = new TeamAlerts(known::forEach);
  private final List<Listener> listeners = new ArrayList<>();
  private final DeferredExpiryWriter deferredExpiry;

  /// For each alert whose expiry is held, the alert as it was before the hold.
  private final Map<Tracked, Alert> held = new HashMap<>();

  /// The key that this member is writing right now, so that the map's watcher can tell a local
  /// write from a replicated one. The member name in a key cannot: after a disk is lost, peers
  /// return the versions that an earlier process wrote under the same name.
  private @Nullable AlertKey beingWritten;

  /// Called after an alert changes. Refreshes are not reported: they are visible through [Tracked].
  public interface Listener {
    /// A new or changed alert was posted.
    ///
    /// @param before the previous version, if any
    default void arrived(@Nullable Alert before, Alert posted) {}

    /// A version that a peer wrote is about to be merged.
    ///
    /// @param before the previous version, if any
    default void replicated(@Nullable Alert before, Alert version) {}

    /// A limit rejected a new alert that was posted to this member.
    default void rejected(Alert posted, Reason reason, String message) {}

    /// An alert was added or changed.
    ///
    /// @param here whether it was posted to this member
    void changed(Tracked alert, boolean here);

    /// A resolved alert passed its retention.
    default void forgotten(Tracked alert) {}
  }

  /// Creates a store with the alerts that the map recovered.
  ///
  /// @param pool interns labels and annotations for as long as the alert is stored
  ///
  /// @param first hears of each later change before all other listeners
  public AlertStore(
      ReplicatedMap<AlertKey, Alert> map,
      EventLoop loop,
      String self,
      AlertLimits limits,
      AlertPool pool,
      Listener first) {
    this.map = map;
    this.loop = loop;
    this.self = self;
    this.openedAt = loop.now();
    this.limits = limits;
    this.pool = pool;
    this.deferredExpiry = new DeferredExpiryWriter(loop, this::persist);
    map.forEach((key, alert) -> set(key, alert));
    listeners.add(first);
    map.watch(this::changed);
    map.admitFromPeers(this::admitFromPeer);
  }

  private boolean admitFromPeer(AlertKey key, Alert alert) {
    boolean admitted = known.get(key.bits()) != null || limits.admitFromPeer(alert);
    if (!admitted) {
      pool.forget(key.bits());
    }
    return admitted;
  }

  /// Returns the update, or if the memory budget has no room for its text, the update with the
  /// stored text. It then still refreshes or resolves the alert.
  private Alert withinMemory(Tracked before, Alert update) {
    if (limits.admitText(before, update)) {
      return update;
    }
    pool.forget(before.bits());
    Alert old = before.alert();
    return new Alert(
        old.labels(),
        old.annotations(),
        update.startsAt(),
        update.endsAt(),
        update.updatedAt(),
        old.generatorUrl(),
        update.timedOut(),
        update.offsets());
  }

  /// Limits the alerts of each team from now on.
  public void limit(Quotas quotas) {
    teams.limit(quotas);
    limits.shareBy(quotas, known::forEach);
  }

  /// The number of firing alerts of each team that has any alerts.
  public Map<String, Long> firingByTeam() {
    return teams.firing(loop.now());
  }

  /// Adds a listener for future changes.
  public void listen(Listener listener) {
    listeners.add(listener);
  }

  /// Stores alerts. Completes once they, and earlier writes of them, are durable, with the number
  /// that a limit rejected.
  ///
  /// @param posted with `updatedAt` set to now
  public CompletableFuture<Integer> put(List<Alert> posted) {
    return put(posted, false);
  }

  /// Whether a firing alert from a rule is older than the stored resolution of the same incident,
  /// and must be ignored. A rule dates an alert by its evaluation time, so a difference between
  /// members' clocks cannot be the cause.
  public boolean isOutdated(Alert raised) {
    Alert stored = get(raised.fingerprint());
    return stored != null
        && stored.isResolved(stored.updatedAt())
        && stored.updatedAt().isBefore(loop.now().plus(Replication.CLOCKS_APART))
        && !raised.isResolved(raised.updatedAt())
        && raised.startsAt().isBefore(stored.endsAt())
        && raised.updatedAt().isBefore(stored.updatedAt());
  }

  /// Like [#put(List)], but the new alerts of large rules are rejected sooner.
  public CompletableFuture<Integer> putFromRules(List<Alert> raised) {
    return put(raised, true);
  }

  /// Stores an event's alert as it is, in place of every member's version: its writer has decided
  /// the order. Completes once it is durable, or with false if a limit rejected it.
  public CompletableFuture<Boolean> putEvent(Alert sent) {
    Alert alert = withUniqueFingerprint(sent);
    release(alert.fingerprint());
    ReplicatedMap.Writes<AlertKey, Alert> writes = map.writes();
    Tracked before = known.get(alert.fingerprint());
    if (!admit(before, alert, /* fromRule= */ false)) {
      return CompletableFuture.completedFuture(false);
    }
    Alert version = before == null ? alert : withinMemory(before, alert);
    if (before != null) {
      replaceOthers(before, version, writes);
    }
    writeOwn(alert.labels().fingerprintBits(), version, writes);
    return writes.done().toCompletableFuture().thenApply(_ -> true);
  }

  private CompletableFuture<Integer> put(List<Alert> posted, boolean fromRule) {
    ReplicatedMap.Writes<AlertKey, Alert> writes = map.writes();
    var written = new ArrayList<Tracked>(0);
    List<CompletableFuture<Void>> awaited = new ArrayList<>(0);
    int rejected = 0;
    Instant now = loop.now();
    for (Alert sent : posted) {
      Alert unique = withUniqueFingerprint(sent);
      Tracked before = known.get(unique.labels().fingerprintBits());
      if (before != null && !held.isEmpty()) {
        endHoldForUpdate(before);
      }
      boolean redated = before != null && redate(before);
      Alert alert = before == null ? unique : AlertMerge.after(before.alert(), unique, now);
      if (before == null || redated || !applyIfRefresh(before, alert)) {
        if (!write(before, alert, fromRule, writes, written)) {
          rejected++;
        }
        continue;
      }
      // A refresh writes nothing, but is durable only once the write that it refreshes is.
      CompletableFuture<Void> earlier = before.pendingWrite();
      if (earlier != null) {
        awaited.add(earlier);
      }
    }
    if (!written.isEmpty()) {
      awaited.add(trackWrite(writes.done().toCompletableFuture(), written));
    }
    int rejectedTotal = rejected;
    return CompletableFuture.allOf(awaited.toArray(CompletableFuture[]::new))
        .thenApply(_ -> rejectedTotal);
  }

  private Alert withUniqueFingerprint(Alert alert) {
    Labels labels = uniqueLabels(alert.labels());
    return labels.equals(alert.labels()) ? alert : alert.labelled(labels);
  }

  /// Returns the labels, with the label [#COLLISION] added if others already have their
  /// fingerprint. All state is keyed by fingerprint, and anyone can construct a collision. The
  /// alert keeps the added label for as long as it is stored.
  public Labels uniqueLabels(Labels posted) {
    Tracked holder = known.get(posted.fingerprintBits());
    if (holder != null && holder.alert().labels().equals(posted)) {
      return posted;
    }
    Labels earlier = collided.isEmpty() ? null : collided.get(posted);
    if (earlier != null) {
      return earlier;
    }
    if (holder == null) {
      return posted;
    }
    for (int number = 1; ; number++) {
      Labels labels = posted.with(COLLISION, String.valueOf(number));
      Tracked other = known.get(labels.fingerprintBits());
      if (other == null || other.alert().labels().equals(labels)) {
        return labels;
      }
    }
  }

  /// Stores a rule's alert in place of every member's version, so that it keeps its own times even
  /// if they overlap another occurrence. Returns false if a limit rejected it.
  public boolean replace(Alert sent) {
    Alert alert = withUniqueFingerprint(sent);
    Tracked before = known.get(alert.fingerprint());
    if (before == null) {
      var _ = putFromRules(List.of(alert));
      return known.get(alert.fingerprint()) != null;
    }
    release(alert.fingerprint());
    redate(before);
    Alert old = before.alert();
    Instant earliest = old.updatedAt().plusMillis(1);
    Alert version =
        withinMemory(
            before, alert.updatedAt().isBefore(earliest) ? alert.heardAt(earliest) : alert);
    listeners.forEach(listener -> listener.arrived(old, version));
    ReplicatedMap.Writes<AlertKey, Alert> writes = map.writes();
    replaceOthers(before, version, writes);
    writeOwn(before.bits(), version, writes);
    var _ = trackWrite(writes.done().toCompletableFuture(), List.of(before));
    return true;
  }

  private void writeOwn(long bits, Alert version, ReplicatedMap.Writes<AlertKey, Alert> writes) {
    AlertKey outer = beingWritten;
    var key = new AlertKey(bits, self);
    beingWritten = key;
    try {
      writes.put(key, version);
    } finally {
      beingWritten = outer;
    }
  }

  /// Overwrites the versions that peers have written, so that merging them cannot change `version`.
  private void replaceOthers(
      Tracked alert, Alert version, ReplicatedMap.Writes<AlertKey, Alert> writes) {
    alert.sources().stream()
        .filter(source -> !source.equals(self))
        .forEach(source -> writes.put(new AlertKey(alert.bits(), source), version));
  }

  /// Writes this member's version of a new or changed alert, and adds its entry to `written`.
  /// Returns false if a limit rejected the alert.
  private boolean write(
      @Nullable Tracked before,
      Alert posted,
      boolean fromRule,
      ReplicatedMap.Writes<AlertKey, Alert> writes,
      List<Tracked> written) {
    Instant now = loop.now();
    if (!admit(before, posted, fromRule)) {
      return false;
    }
    Alert merged =
        before == null ? posted : AlertMerge.onto(before.alert(), withinMemory(before, posted));
    if (before != null
        && (before.wouldAlter(self, merged, now)
            || AlertMerge.endsMuchSooner(before.alert(), merged))) {
      replaceOthers(before, merged, writes);
    }
    writeOwn(posted.labels().fingerprintBits(), merged, writes);
    Tracked after = known.get(posted.labels().fingerprintBits());
    if (after != null) {
      written.add(after);
    }
    return true;
  }

  /// Reports a post to the listeners as arrived, or as rejected by a limit.
  private boolean admit(@Nullable Tracked before, Alert posted, boolean fromRule) {
    Optional<AlertLimits.Exceeded> exceeded = check(before, posted, fromRule, loop.now());
    if (exceeded.isPresent()) {
      AlertLimits.Exceeded limit = exceeded.get();
      listeners.forEach(listener -> listener.rejected(posted, limit.reason(), limit.message()));
      pool.forget(posted.labels().fingerprintBits());
      return false;
    }
    Alert old = before == null ? null : before.alert();
    listeners.forEach(listener -> listener.arrived(old, posted));
    return true;
  }

  /// Returns the limit that rejects a post, if one does. Limits apply only to a new alert, and to a
  /// resolved one that fires again.
  private Optional<AlertLimits.Exceeded> check(
      @Nullable Tracked before, Alert posted, boolean fromRule, Instant now) {
    boolean fired = before != null && !before.alert().isResolved(now);
    if (fired && posted.isResolved(now)) {
      teams.resolved(posted);
    }
    if (before != null && (fired || posted.isResolved(now))) {
      return Optional.empty();
    }
    if (before == null) {
      Optional<AlertLimits.Exceeded> ofServer = limits.check(posted, fromRule, this, now);
      if (ofServer.isPresent()) {
        return ofServer;
      }
    }
    return teams
        .check(posted, before != null, now)
        .map(message -> new AlertLimits.Exceeded(Reason.ALERT_LIMIT, message));
  }

  /// Marks the alerts as having a write in progress until it completes.
  private static CompletableFuture<Void> trackWrite(
      CompletableFuture<Void> write, List<Tracked> written) {
    if (write.isDone() && !write.isCompletedExceptionally()) {
      return write;
    }
    written.forEach(alert -> alert.written(write));
    return write.whenComplete(
        (_, failure) -> written.forEach(alert -> alert.writeCompleted(write, failure != null)));
  }

  /// Applies `posted` in memory and returns true if it is a refresh that needs no write. Otherwise
  /// it changes nothing.
  private boolean applyIfRefresh(Tracked before, Alert posted) {
    Instant now = loop.now();
    Alert old = before.alert();
    Alert merged = AlertMerge.onto(old, posted);
    // The merge hides a new start, which listeners must see. An alert without a start gets its time
    // of arrival, which matters only if the stored version may be from a backup.
    boolean restarted =
        posted.startsAt().isAfter(Instants.later(old.startsAt(), old.updatedAt()))
            && (!posted.startsAt().equals(posted.updatedAt())
                || old.updatedAt().isBefore(openedAt));
    if (before.lastWriteFailed() || restarted || !hasSameContent(old, merged)) {
      return false;
    }
    if (merged.isResolved(now)) {
      return repeatsResolution(old, merged);
    }
    long persistedMillisLeft = before.merged().endsAt().toEpochMilli() - now.toEpochMilli();
    long newMillisLeft = merged.endsAt().toEpochMilli() - now.toEpochMilli();
    if (old.isResolved(now) || 2 * persistedMillisLeft < newMillisLeft) {
      return false;
    }
    before.alert(merged);
    deferredExpiry.note(before);
    // The group limit has kept the alert out of a group, so each refresh tries again.
    if (before.isUngrouped()) {
      notifyListeners(before, true);
    }
    return true;
  }

  private void persist(List<Tracked> alerts) {
    ReplicatedMap.Writes<AlertKey, Alert> writes = map.writes();
    for (Tracked each : alerts) {
      writeOwn(each.bits(), held.getOrDefault(each, each.alert()), writes);
    }
    var _ = trackWrite(writes.done().toCompletableFuture(), alerts);
  }

  private boolean repeatsResolution(Alert old, Alert next) {
    return old.isResolved(loop.now())
        && old.endsAt().equals(next.endsAt())
        && hasSameContent(old, next);
  }

  private static boolean hasSameContent(Alert old, Alert merged) {
    return old.startsAt().equals(merged.startsAt())
        && old.labels().equals(merged.labels())
        && old.annotations().equals(merged.annotations())
        && old.generatorUrl().equals(merged.generatorUrl())
        && old.timedOut() == merged.timedOut();
  }

  /// Applies a change of the replicated map, whether this member or a peer made it.
  private void changed(AlertKey key, Optional<Alert> before, Optional<Alert> after) {
    if (after.isPresent()) {
      boolean here = key.equals(beingWritten);
      Alert old = get(key.alert());
      if (!here) {
        listeners.forEach(listener -> listener.replicated(old, after.get()));
      }
      Tracked entry = set(key, after.get());
      // A sender posts its resolution to every member, and each may store a copy.
      if (here || old == null || !repeatsResolution(old, entry.alert())) {
        notifyListeners(entry, here);
      }
    } else if (before.isPresent()) {
      forget(key);
    }
  }

  /// Merges one member's version into the alert's entry, which is created if the alert is new.
  private Tracked set(AlertKey key, Alert alert) {
    Tracked entry = known.get(key.bits());
    if (entry == null) {
      entry = new Tracked(alert);
      known.put(entry);
      limits.added(alert);
      teams.added(entry);
      if (!alert.labels().get(COLLISION).isEmpty()) {
        collided.put(alert.labels().without(List.of(COLLISION)), alert.labels());
      }
    }
    Instant now = loop.now();
    Instant heldUntil = entry.alert().endsAt();
    Alert beforeHold = held.isEmpty() ? null : held.remove(entry);
    if (beforeHold != null) {
      entry.alert(beforeHold);
    }
    entry.set(key.source(), alert, now);
    Alert fromWritten = entry.merged();
    Alert inMemory = entry.alert();
    boolean hasNewerRefresh =
        inMemory.updatedAt().isAfter(fromWritten.updatedAt())
            && !Instants.isFromFuture(inMemory.updatedAt(), now);
    entry.alert(hasNewerRefresh ? AlertMerge.of(List.of(fromWritten, inMemory), now) : fromWritten);
    deferredExpiry.persistedChanged(entry);
    // The hold goes on if the new version has expired too: a newer one may still be on its way.
    if (beforeHold != null && entry.alert().isExpired(now.plus(Replication.CLOCKS_APART))) {
      hold(key.alert(), heldUntil);
    }
    limits.reserve(entry);
    return entry;
  }

  private void forget(AlertKey key) {
    Tracked entry = known.get(key.bits());
    if (entry == null) {
      return;
    }
    entry.remove(key.source(), loop.now());
    if (entry.isEmpty()) {
      held.remove(entry);
      known.remove(key.alert());
      pool.forget(key.bits());
      limits.removed(entry);
      teams.removed(entry);
      if (!collided.isEmpty()) {
        Labels labels = entry.alert().labels();
        collided.remove(labels.without(List.of(COLLISION)), labels);
      }
      listeners.forEach(listener -> listener.forgotten(entry));
    }
  }

  /// Extends the selected alerts that would expire before `until`. The extension is replicated, so
  /// that no peer resolves them, and any later update overrides it.
  public void extend(Predicate<Alert> selected, Instant until) {
    var extended = new ArrayList<Alert>();
    known.forEach(entry -> {
      if (entry.alert().isExpired(until) && selected.test(entry.alert())) {
        extended.add(extendedTo(entry.alert(), until));
      }
    });
    ReplicatedMap.Writes<AlertKey, Alert> writes = map.writes();
    extended.forEach(each -> writeOwn(each.labels().fingerprintBits(), each, writes));
    var _ = writes.done();
  }

  /// Makes an alert expire at `until` on this member only, up to its next update. Returns false if
  /// it is unknown, is held already or lasts that long anyway.
  public boolean hold(Fingerprint id, Instant until) {
    Tracked entry = known.get(id);
    if (entry == null || held.containsKey(entry) || !entry.alert().endsAt().isBefore(until)) {
      return false;
    }
    held.put(entry, entry.alert());
    entry.alert(entry.alert().endingAt(until));
    return true;
  }

  /// Gives an alert its own expiry back, if it is held.
  public void release(Fingerprint id) {
    Tracked entry = known.get(id);
    if (entry != null && held.containsKey(entry)) {
      entry.alert(held.remove(entry));
    }
  }

  /// Gives all held alerts their own expiry back.
  public void releaseAll() {
    held.forEach(Tracked::alert);
    held.clear();
  }

  /// The number of held alerts.
  public int heldCount() {
    return held.size();
  }

  /// Ends an alert's hold before an update is merged. The update must continue the same occurrence,
  /// but not inherit the postponed expiry.
  private void endHoldForUpdate(Tracked entry) {
    Alert real = held.remove(entry);
    if (real != null) {
      Instant now = loop.now();
      entry.alert(real.isResolved(now) ? real.endingAt(now.plusMillis(1)) : real);
    }
  }

  /// Moves the stored alert back to now if a wrong clock has dated it in the future, and returns
  /// whether it did. The next update then continues the same occurrence, but inherits neither the
  /// wrong date nor the wrong end.
  private boolean redate(Tracked entry) {
    Instant now = loop.now();
    boolean wrong = Instants.isFromFuture(entry.alert().updatedAt(), now);
    if (wrong) {
      entry.alert(cutAt(entry.alert(), now.plusMillis(1)).heardAt(now));
    }
    return wrong;
  }

  private static Alert cutAt(Alert alert, Instant end) {
    return new Alert(
        alert.labels(),
        alert.annotations(),
        Instants.earlier(alert.startsAt(), end),
        Instants.earlier(alert.endsAt(), end),
        end,
        alert.generatorUrl(),
        alert.timedOut(),
        alert.offsets());
  }

  /// Corrects the alerts after the clock may have been set back. Those that had seemed to expire
  /// return to their groups. One that is now dated in the future ends after its lifetime, unless it
  /// is posted again.
  public void clockSetBack() {
    Instant now = loop.now();
    for (Alert alert : select(each -> !each.alert().isResolved(now))) {
      if (Instants.isFromFuture(alert.updatedAt(), now)) {
        loop.after(
            Duration.between(alert.updatedAt(), alert.endsAt()).abs(),
            () -> endIfFromFuture(alert));
      } else {
        Tracked entry = tracked(alert.fingerprint());
        if (entry != null) {
          notifyListeners(entry, false);
        }
      }
    }
  }

  private void endIfFromFuture(Alert alert) {
    if (alert.equals(get(alert.fingerprint()))
        && Instants.isFromFuture(alert.updatedAt(), loop.now())) {
      replace(cutAt(alert, loop.now()));
    }
  }

  private static Alert extendedTo(Alert alert, Instant end) {
    return alert.heardAt(alert.updatedAt().plusMillis(1)).endingAt(end);
  }

  private void notifyListeners(Tracked alert, boolean here) {
    listeners.forEach(listener -> listener.changed(alert, here));
  }

  /// An alert, firing or resolved.
  public @Nullable Alert get(Fingerprint id) {
    Tracked entry = known.get(id);
    return entry == null ? null : entry.alert();
  }

  /// The mutable entry of an alert, firing or resolved.
  public @Nullable Tracked tracked(Fingerprint id) {
    return known.get(id);
  }

  /// Whether no other member has a version of an alert, so that this one has received it.
  public boolean isOnlyOwn(Tracked alert) {
    return alert.sources().equals(List.of(self));
  }

  /// Calls back for each alert, including resolved ones.
  public void forEach(Consumer<Tracked> each) {
    known.forEach(each);
  }

  /// The alerts that pass a test, including resolved ones.
  public List<Alert> select(Predicate<Tracked> test) {
    return known.select(test);
  }

  /// The number of firing alerts. For a large store it is an estimate, within about 1%.
  int firing(Instant now) {
    return known.firing(now);
  }

  /// The number of alerts, including resolved ones.
  public int size() {
    return known.size();
  }
}
