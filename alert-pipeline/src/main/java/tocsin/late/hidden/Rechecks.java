package tocsin.late.hidden;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import tocsin.alerts.AlertKey;
import tocsin.cluster.RendezvousHash;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.late.hold.Lifetime;
import tocsin.late.missed.BacklogTiming;
import tocsin.loop.EventLoop;
import tocsin.memory.MemoryPool;
import tocsin.notify.Peers;
import tocsin.replica.ReplicatedMap;
import tocsin.replica.Stamp;

/// The queue of [HiddenIncidents]. A member waits a moment before it searches, because other
/// corrections follow, also from other members. The queue is replicated, so a peer or the member's
/// next process searches if it stops meanwhile. Confined to the pipeline's loop.
public final class Rechecks {
  private static final BacklogTiming TIMING = BacklogTiming.DEFAULT;
  private static final String OWNER = "rechecks";
  private static final long ENTRY_BYTES = 300;
  private static final long PERIOD_BYTES = 100;

  /// An entry for it only says that its member has rewound sources.
  private static final Fingerprint NO_ALERT = Labels.EMPTY.fingerprint();

  private final ReplicatedMap<AlertKey, Recheck> map;
  private final EventLoop loop;
  private final Peers peers;

  /// The pending entries of each member that has any.
  private final Map<String, Map<Fingerprint, Recheck>> pending = new HashMap<>();

  /// The members whose entries have a timer.
  private final Set<String> scheduled = new HashSet<>();

  /// The alerts that this member's next search leaves out.
  private final Set<Fingerprint> postponed = new HashSet<>();

  private Optional<Consumer<Map<Fingerprint, Recheck>>> search = Optional.empty();

  public Rechecks(
      ReplicatedMap<AlertKey, Recheck> map, EventLoop loop, Peers peers, MemoryPool memory) {
    this.map = map;
    this.loop = loop;
    this.peers = peers;
    ReplicatedMap.Watcher<AlertKey, Recheck> watcher =
        (key, before, after) -> {
          memory.add(OWNER, size(after) - size(before));
          index(key, after.filter(Recheck::isPending));
        };
    map.forEach((key, entry) -> watcher.changed(key, Optional.empty(), Optional.of(entry)));
    map.watch(watcher);
  }

  private static long size(Optional<Recheck> entry) {
    return entry.map(each -> ENTRY_BYTES + PERIOD_BYTES * each.doubted().size()).orElse(0L);
  }

  /// Begins to pass on the entries that are due, one member's at a time.
  public void open(Consumer<Map<Fingerprint, Recheck>> searcher) {
    search = Optional.of(searcher);
    pending.keySet().forEach(this::schedule);
  }

  /// Has the incidents checked that a source may have inhibited without firing.
  void doubt(Lifetime source) {
    add(
        source.labels().fingerprint(),
        new Recheck(source.labels(), List.of(source.time()), Instant.MAX, loop.now()));
  }

  /// Has an alert's incidents judged that last beyond a time.
  public void judge(Fingerprint alert, Instant from) {
    add(alert, new Recheck(Labels.EMPTY, List.of(), from, loop.now()));
  }

  /// Gives a notification that is under way time to be logged before its alert is judged.
  void postpone(Fingerprint alert) {
    if (pending.getOrDefault(peers.self(), Map.of()).containsKey(alert)) {
      postponed.add(alert);
    }
  }

  public void sourcesRewound() {
    add(NO_ALERT, Recheck.done(loop.now()));
  }

  /// Runs a check on every member in turn, once the search for a rewind of sources is done.
  public void afterSourcesRewound(Runnable check) {
    map.watch((key, _, after) -> {
      if (key.alert().equals(NO_ALERT) && after.isPresent()) {
        loop.after(delay(key.source()).plus(TIMING.sourceWait()), check);
      }
    });
  }

  private void add(Fingerprint alert, Recheck added) {
    var key = new AlertKey(alert.bits(), peers.self());
    var _ = map.put(key, map.get(key).map(known -> known.and(added)).orElse(added));
  }

  private void index(AlertKey key, Optional<Recheck> entry) {
    Map<Fingerprint, Recheck> ofMember =
        pending.computeIfAbsent(key.source(), _ -> new LinkedHashMap<>());
    ofMember.compute(key.alert(), (_, _) -> entry.orElse(null));
    if (ofMember.isEmpty()) {
      pending.remove(key.source());
    }
    schedule(key.source());
  }

  private void schedule(String member) {
    Map<Fingerprint, Recheck> entries = pending.get(member);
    if (entries != null && search.isPresent() && scheduled.add(member)) {
      Map.Entry<Fingerprint, Recheck> oldest =
          Map.Entry.copyOf(entries.entrySet().iterator().next());
      loop.after(delay(member), () -> due(member, oldest));
    }
  }

  private Duration delay(String member) {
    if (member.equals(peers.self())) {
      return TIMING.sourceWait();
    }
    int rank = RendezvousHash.rank(peers.live(), peers.self(), member);
    return TIMING.sourceWait().multipliedBy(2).plus(TIMING.takeover().multipliedBy(rank));
  }

  /// A peer has stopped if the entry that started the timer is still there.
  private void due(String member, Map.Entry<Fingerprint, Recheck> oldest) {
    var entries = new LinkedHashMap<>(pending.getOrDefault(member, Map.of()));
    if (member.equals(peers.self())) {
      entries.keySet().removeAll(postponed);
      postponed.clear();
    }
    boolean takes =
        member.equals(peers.self()) || (peers.isInformed() && entries.entrySet().contains(oldest));
    if (takes && !entries.isEmpty()) {
      var searched = new LinkedHashMap<AlertKey, Stamp>();
      for (Fingerprint alert : entries.keySet()) {
        var key = new AlertKey(alert.bits(), member);
        map.versioned(key).ifPresent(entry -> searched.put(key, entry.stamp()));
      }
      loop.after(TIMING.step(), () -> finish(member, searched));
      search.orElseThrow().accept(entries);
    } else {
      finish(member, Map.of());
    }
  }

  /// The results are in other maps, and get a moment to reach the disk and the peers first. An
  /// entry that has changed since is searched again.
  private void finish(String member, Map<AlertKey, Stamp> searched) {
    searched.forEach((key, stamp) -> {
      if (map.versioned(key).filter(entry -> entry.stamp().equals(stamp)).isPresent()) {
        var _ = map.put(key, Recheck.done(loop.now()));
      }
    });
    scheduled.remove(member);
    schedule(member);
  }
}
