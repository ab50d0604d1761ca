package tocsin.storage.ha;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;

/// Learns which cluster labels were added by a sender, and which were scraped. Thread-safe.
///
/// Prometheus adds an external label only to series that lack it. A replica with `cluster="eu"` may
/// therefore also send an exporter's `cluster="search"`, and so may a replica of another pair. When
/// one request has both values for one replica, `search` is taken as scraped if
///
/// - only `eu` occurs on `up`, which never has an exporter's labels, or
/// - `up` does not decide, and `search` comes from more replicas than `eu` and than a pair has.
final class SenderDirectory {
  private static final int MAX_SENDERS = 40_000;
  private static final int MAX_COMPANIONS = 32;
  private static final long RETENTION_NANOS = Duration.ofMinutes(15).toNanos();

  private final ReentrantLock lock = new ReentrantLock();
  private final LongSupplier nanos;
  private final Counter evictions;

  /// The sender that was seen least recently comes first.
  private final LinkedHashMap<HaReplica, Entry> entries = new LinkedHashMap<>();

  private final Map<String, Set<HaReplica>> byPair = new HashMap<>();

  /// The senders of `up`, by team and replica name.
  private final Map<List<String>, Set<HaReplica>> scrapers = new HashMap<>();

  private static final class Entry {
    /// The other senders with this replica name that shared a request with this one.
    final Set<HaReplica> companions = new HashSet<>();

    long seenNanos;
  }

  SenderDirectory(LongSupplier nanos, PrometheusRegistry registry) {
    this.nanos = nanos;
    evictions =
        Counter.builder()
            .name("tocsin_ha_sender_evictions_total")
            .help(
                "Combinations of cluster and replica labels forgotten at the limit"
                    + " of "
                    + MAX_SENDERS
                    + ".")
            .register(registry);
  }

  /// Notes a sender, and the ones before it in the same request.
  void observe(HaReplica sender, Collection<HaReplica> sameRequest) {
    lock.lock();
    try {
      long now = nanos.getAsLong();
      Entry entry = entries.computeIfAbsent(sender, _ -> new Entry());
      entry.seenNanos = now;
      entries.putLast(sender, entry);
      byPair.computeIfAbsent(sender.pair(), _ -> new HashSet<>()).add(sender);
      for (HaReplica other : sameRequest) {
        if (other.process().equals(sender.process())) {
          link(sender, other);
          link(other, sender);
        }
      }
      expire(now);
    } finally {
      lock.unlock();
    }
  }

  /// Notes that an observed sender's labels were on the series `up`.
  void observeUp(HaReplica sender) {
    lock.lock();
    try {
      if (entries.containsKey(sender)) {
        scrapers.computeIfAbsent(sender.process(), _ -> new HashSet<>()).add(sender);
      }
    } finally {
      lock.unlock();
    }
  }

  /// The senders that are known to have sent series with these scraped labels. There are none if
  /// the labels are, for all that is known, a sender's own.
  List<HaReplica> origins(HaReplica sender) {
    lock.lock();
    try {
      Entry entry = entries.get(sender);
      if (entry == null) {
        return List.of();
      }
      entry.companions.removeIf(other -> !entries.containsKey(other));
      return entry.companions.stream()
          .filter(other -> outranks(other, sender) && !isScraped(other))
          .toList();
    } finally {
      lock.unlock();
    }
  }

  /// The senders that series with these labels might come from, although no request has shown it.
  List<HaReplica> possibleOrigins(HaReplica sender) {
    lock.lock();
    try {
      return sendsUp(sender)
          ? List.of()
          : List.copyOf(scrapers.getOrDefault(sender.process(), Set.of()));
    } finally {
      lock.unlock();
    }
  }

  /// Whether another replica of a sender's pair has written to this member.
  boolean hasOtherReplica(HaReplica sender) {
    lock.lock();
    try {
      return replicas(sender) > 1;
    } finally {
      lock.unlock();
    }
  }

  private boolean isScraped(HaReplica sender) {
    Entry entry = entries.get(sender);
    return entry != null
        && entry.companions.stream()
            .anyMatch(other -> entries.containsKey(other) && outranks(other, sender));
  }

  private boolean outranks(HaReplica a, HaReplica b) {
    if (sendsUp(a) != sendsUp(b)) {
      return sendsUp(a);
    }
    return replicas(b) > Math.max(2, replicas(a));
  }

  private boolean sendsUp(HaReplica sender) {
    return scrapers.getOrDefault(sender.process(), Set.of()).contains(sender);
  }

  private int replicas(HaReplica sender) {
    return byPair.getOrDefault(sender.pair(), Set.of()).size();
  }

  /// At the limit, a sender keeps only companions that can be its origin.
  private void link(HaReplica from, HaReplica to) {
    Entry entry = entries.get(from);
    if (entry == null || entry.companions.contains(to)) {
      return;
    }
    if (entry.companions.size() == MAX_COMPANIONS && outranks(to, from)) {
      entry.companions.removeIf(other -> !outranks(other, from));
    }
    if (entry.companions.size() < MAX_COMPANIONS) {
      entry.companions.add(to);
    }
  }

  /// Whether [#origins] may lack some, because the limit is reached.
  static boolean isTruncated(List<HaReplica> origins) {
    return origins.size() == MAX_COMPANIONS;
  }

  private void expire(long now) {
    while (entries.size() > MAX_SENDERS) {
      evictions.inc();
      removeOldest();
    }
    while (now - entries.firstEntry().getValue().seenNanos > RETENTION_NANOS) {
      removeOldest();
    }
  }

  private void removeOldest() {
    HaReplica oldest = entries.pollFirstEntry().getKey();
    remove(byPair, oldest.pair(), oldest);
    remove(scrapers, oldest.process(), oldest);
  }

  private static <K> void remove(Map<K, Set<HaReplica>> index, K key, HaReplica sender) {
    index.computeIfPresent(
        key, (_, senders) -> senders.remove(sender) && senders.isEmpty() ? null : senders);
  }
}
