package tocsin.storage.ha;

import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Knows which targets each replica scrapes, and so which of a standby's samples are redundant.
/// Thread-safe.
///
/// A target is the whole label set of an `up` series, so pairs that differ in any external label
/// share none. A standby's target is *covered* by a replica that has it too, and that is elected or
/// has a smaller name, until that replica's next scrape is overdue by the failover timeout.
///
/// - A series is redundant while all the standby's targets with its `job` and `instance` are
///   covered.
/// - A series without an `up`, such as a recorded or a federated one, is redundant while all
///   targets of the standby are covered.
/// - Of a replica that sends no `up` at all, each series counts as a target of its own.
///
/// Whatever is unknown counts as not covered. That stores the samples of two replicas in one
/// series, which doubles nothing.
final class ReplicaTargets {
  /// The answer if no sample is redundant.
  static final long NEVER = Long.MIN_VALUE;

  private static final int MAX_TARGETS = 200_000;
  private static final long MAX_INTERVAL_MILLIS = Duration.ofMinutes(5).toMillis();
  private static final long RETENTION_NANOS = Duration.ofMinutes(15).toNanos();

  /// How often in a failover timeout all targets of a standby are compared.
  private static final int COMPARISONS_PER_TIMEOUT = 6;

  /// The label hash of an entry that only says since when series have come without an `up`.
  private static final long NO_UP = 0;

  private final ReentrantLock lock = new ReentrantLock();
  private final Duration timeout;
  private final LongSupplier nanos;
  private final Map<String, Pair> pairs = new HashMap<>();
  private int size;
  private long revision;

  /// A sample of `up`.
  ///
  /// @param address the hash of `job` and `instance`
  /// @param labels the hash of all labels but the replica's
  /// @param ended whether it is a stale marker
  record Scrape(
      String pair, String replica, long address, long labels, long timestamp, boolean ended) {
    /// Whether it stands for one series of a replica without `up`.
    boolean isSeries() {
      return address == labels;
    }
  }

  /// The targets that have changed, and the revision from which to ask for the next changes.
  record Changes(long revision, List<Scrape> scrapes) {}

  private static final class Pair {
    final Map<Long, List<Target>> byAddress = new HashMap<>();
    final Map<String, Comparison> comparisons = new HashMap<>();
    final Map<String, Integer> sizes = new HashMap<>();

    /// The replicas that have sent `up`, with the time of their last one.
    final Map<String, Long> scrapers = new HashMap<>();
  }

  /// The result of comparing all targets of a standby.
  private record Comparison(String elected, long nanos, long coveredUntil) {}

  /// One replica's view of one target.
  private static final class Target {
    final String replica;
    final long labels;
    final long addedNanos;
    long seenNanos;
    long newest = NEVER;
    boolean ended;

    /// The last two distances between scrapes, or 0.
    long gap;

    long gapBefore;

    /// When this member last received a scrape itself; 0 if only peers have.
    long revision;

    Target(String replica, long labels, long nanos) {
      this.replica = replica;
      this.labels = labels;
      addedNanos = nanos;
    }

    /// The smaller gap, so that one outage does not pass for a long scrape interval.
    long interval() {
      return gapBefore == 0 ? gap : Math.min(gap, gapBefore);
    }

    void add(Scrape scrape) {
      if (scrape.timestamp() == newest) {
        ended |= scrape.ended();
      } else if (scrape.timestamp() > newest) {
        gapBefore = gap;
        gap = newest == NEVER ? 0 : Math.min(scrape.timestamp() - newest, MAX_INTERVAL_MILLIS);
        newest = scrape.timestamp();
        ended = scrape.ended();
      }
    }
  }

  ReplicaTargets(Duration failoverTimeout, LongSupplier nanos, PrometheusRegistry registry) {
    timeout = failoverTimeout;
    this.nanos = nanos;
    GaugeWithCallback.builder()
        .name("tocsin_ha_targets")
        .help(
            "Targets that are known of all Prometheus replicas. Beyond "
                + MAX_TARGETS
                + ", a standby's samples are stored too.")
        .callback(callback -> callback.call(locked(() -> size)))
        .register(registry);
  }

  /// A hash that is the same on all members: 64-bit FNV-1a.
  static long hash(String text) {
    long hash = 0xcbf29ce484222325L;
    for (int i = 0; i < text.length(); i++) {
      hash = (hash ^ text.charAt(i)) * 0x100000001b3L;
    }
    return hash;
  }

  /// Notes a scrape that this member has received.
  void observe(Scrape scrape) {
    lock.lock();
    try {
      Target target = add(scrape);
      if (target != null) {
        target.revision = ++revision;
      }
    } finally {
      lock.unlock();
    }
  }

  /// Notes the scrapes that a peer has received.
  void learn(List<Scrape> scrapes) {
    lock.lock();
    try {
      scrapes.forEach(this::add);
    } finally {
      lock.unlock();
    }
  }

  private @Nullable Target add(Scrape scrape) {
    Target target = touch(scrape.pair(), scrape.replica(), scrape.address(), scrape.labels());
    if (target != null) {
      target.add(scrape);
      Pair pair = pairs.get(scrape.pair());
      if (pair != null && !scrape.isSeries()) {
        pair.scrapers.put(scrape.replica(), target.seenNanos);
      }
    }
    return target;
  }

  /// Finds or adds a target, and renews it. Returns null at the limit.
  private @Nullable Target touch(String pairName, String replica, long address, long labels) {
    long now = nanos.getAsLong();
    for (Target target : at(pairName, address)) {
      if (target.labels == labels && target.replica.equals(replica)) {
        target.seenNanos = now;
        return target;
      }
    }
    // Single series must leave room for targets.
    if (size >= (address == labels ? MAX_TARGETS / 2 : MAX_TARGETS)) {
      return null;
    }
    var target = new Target(replica, labels, now);
    target.seenNanos = now;
    Pair pair = pairs.computeIfAbsent(pairName, _ -> new Pair());
    pair.byAddress.computeIfAbsent(address, _ -> new ArrayList<>(2)).add(target);
    pair.sizes.merge(replica, 1, Integer::sum);
    pair.comparisons.remove(replica);
    size++;
    return target;
  }

  private List<Target> at(String pairName, long address) {
    Pair pair = pairs.get(pairName);
    return pair == null ? List.of() : pair.byAddress.getOrDefault(address, List.of());
  }

  boolean sendsUp(String pairName, String replica) {
    return locked(() -> {
      Pair pair = pairs.get(pairName);
      return pair != null && pair.scrapers.containsKey(replica);
    });
  }

  /// The timestamp up to which the samples of one series of a standby without `up` are redundant.
  long seriesCoveredUntil(String pair, String standby, String elected, long labels) {
    return locked(() -> coveredUntil(new Target(standby, labels, 0), at(pair, labels), elected));
  }

  /// Whether a replica has had its targets at an address for long enough to know that neither the
  /// owner nor a replica with a smaller name has them too. It is then of another pair.
  boolean isAlone(String pair, String replica, String owner, long address) {
    return locked(() -> {
      List<Target> all = at(pair, address);
      List<Target> own = current(all, replica);
      for (Target target : own) {
        if (nanos.getAsLong() - target.addedNanos <= timeout.toNanos()
            || all.stream().anyMatch(other -> outranks(other, target, owner))) {
          return false;
        }
      }
      return !own.isEmpty();
    });
  }

  /// The timestamp up to which a standby's samples with one `job` and `instance` are redundant.
  long coveredUntil(String pair, String standby, String elected, long address) {
    return locked(() -> {
      List<Target> all = at(pair, address);
      List<Target> own = current(all, standby);
      if (own.isEmpty()) {
        // The `up` of a new target comes after its other series.
        Target waiting = touch(pair, standby, address, NO_UP);
        boolean hasNoUp =
            waiting != null && nanos.getAsLong() - waiting.addedNanos > timeout.toNanos();
        return hasNoUp ? allCoveredUntil(pair, standby, elected) : NEVER;
      }
      long until = Long.MAX_VALUE;
      for (Target target : own) {
        until = Math.min(until, coveredUntil(target, all, elected));
      }
      return until;
    });
  }

  /// A replica's targets at one address, without those that others have replaced.
  private List<Target> current(List<Target> all, String replica) {
    var own = new ArrayList<Target>();
    long newest = NEVER;
    for (Target target : all) {
      if (target.labels != NO_UP && target.replica.equals(replica)) {
        own.add(target);
        newest = target.ended ? newest : Math.max(newest, target.newest);
      }
    }
    long latest = newest;
    own.removeIf(target -> latest != NEVER && !isScrapedAt(target, latest));
    return own;
  }

  private boolean isScrapedAt(Target target, long timestamp) {
    return timestamp <= overdueAt(target);
  }

  private long overdueAt(Target target) {
    return target.ended ? NEVER : target.newest + target.interval() + timeout.toMillis();
  }

  private long coveredUntil(Target target, List<Target> all, String elected) {
    long until = NEVER;
    for (Target other : all) {
      if (outranks(other, target, elected)) {
        until = Math.max(until, overdueAt(other));
      }
    }
    return until;
  }

  private static boolean outranks(Target other, Target target, String elected) {
    return other != target
        && other.labels == target.labels
        && (other.replica.equals(elected) || other.replica.compareTo(target.replica) < 0);
  }

  /// The timestamp up to which a standby's samples that belong to no target are redundant.
  long allCoveredUntil(String pairName, String standby, String elected) {
    return locked(() -> {
      Pair pair = pairs.get(pairName);
      if (pair == null || !pair.sizes.containsKey(standby)) {
        return NEVER;
      }
      long now = nanos.getAsLong();
      Comparison last = pair.comparisons.get(standby);
      if (last == null
          || !last.elected().equals(elected)
          || now - last.nanos() >= timeout.toNanos() / COMPARISONS_PER_TIMEOUT) {
        last = new Comparison(elected, now, compare(pair, standby, elected));
        pair.comparisons.put(standby, last);
      }
      return last.coveredUntil();
    });
  }

  /// An uncovered target counts until it has ended, or its scrape is overdue.
  private long compare(Pair pair, String standby, String elected) {
    long newest = NEVER;
    long until = NEVER;
    long uncoveredUntil = NEVER;
    for (List<Target> all : pair.byAddress.values()) {
      for (Target target : current(all, standby)) {
        newest = Math.max(newest, target.newest);
        long covered = coveredUntil(target, all, elected);
        if (target.newest <= covered) {
          until = Math.max(until, covered);
        } else {
          uncoveredUntil = Math.max(uncoveredUntil, overdueAt(target));
        }
      }
    }
    return uncoveredUntil < newest ? until : NEVER;
  }

  /// Whether any target is known of another replica of a pair.
  boolean hasOtherReplica(String pairName, String replica) {
    return locked(() -> {
      Pair pair = pairs.get(pairName);
      return pair != null && pair.sizes.size() > (pair.sizes.containsKey(replica) ? 1 : 0);
    });
  }

  /// The newest scrape of each target that this member has received since a revision.
  Changes since(long known) {
    return locked(() -> {
      var scrapes = new ArrayList<Scrape>();
      pairs.forEach((name, pair) ->
          pair.byAddress.forEach((address, all) -> {
            for (Target target : all) {
              if (target.revision > known) {
                scrapes.add(
                    new Scrape(
                        name, target.replica, address, target.labels, target.newest, target.ended));
              }
            }
          }));
      return new Changes(revision, scrapes);
    });
  }

  /// Forgets the targets that have not been seen for long.
  void expire() {
    lock.lock();
    try {
      long now = nanos.getAsLong();
      pairs.values().forEach(pair -> expire(pair, now));
      pairs.values().removeIf(pair -> pair.byAddress.isEmpty());
    } finally {
      lock.unlock();
    }
  }

  private void expire(Pair pair, long now) {
    for (List<Target> all : pair.byAddress.values()) {
      for (var targets = all.iterator(); targets.hasNext(); ) {
        Target target = targets.next();
        if (now - target.seenNanos > RETENTION_NANOS) {
          targets.remove();
          pair.sizes.computeIfPresent(target.replica, (_, n) -> n == 1 ? null : n - 1);
          size--;
        }
      }
    }
    pair.byAddress.values().removeIf(List::isEmpty);
    pair.scrapers.values().removeIf(seen -> now - seen > RETENTION_NANOS);
    pair.comparisons.keySet().retainAll(pair.sizes.keySet());
  }

  private <T> T locked(Supplier<T> work) {
    lock.lock();
    try {
      return work.get();
    } finally {
      lock.unlock();
    }
  }
}
