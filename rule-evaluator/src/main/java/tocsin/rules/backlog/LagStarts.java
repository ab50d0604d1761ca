package tocsin.rules.backlog;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.loop.EventLoop;
import tocsin.replica.ReplicatedMap;
import tocsin.replica.Replication;
import tocsin.rules.replicated.LagStart;
import tocsin.rules.replicated.LagStartSchema;
import tocsin.rules.replicated.MapWrites;

/// Replicates since when series have been late, for a member that starts before they catch up. Only
/// the series itself can tell: others may have timestamps that are always old. One series is enough
/// to date its sender's backlog, so a sample is kept. Times are in epoch milliseconds. Thread-safe.
final class LagStarts {
  /// A series is kept if its fingerprint is among this many lowest of its minute so far. That keeps
  /// about 170 of 200,000, and spreads them over a sender's targets.
  private static final int SAMPLE = 16;

  private final EventLoop loop;
  private final ReplicatedMap<String, LagStart> map;
  private final Instant started;
  private final Set<Fingerprint> late = ConcurrentHashMap.newKeySet();

  /// The starts before this process. They stay when a peer is first to see the series catch up.
  private final Map<Fingerprint, Long> inherited = new ConcurrentHashMap<>();

  /// Guards the two fields below.
  private final ReentrantLock lock = new ReentrantLock();

  private final TreeSet<Long> lowest = new TreeSet<>();
  private Instant minute = Instant.MIN;

  /// Call it on the loop.
  LagStarts(Replication replication, EventLoop loop) {
    this.loop = loop;
    this.started = loop.now();
    this.map = replication.open(LagStartSchema.MAP, loop);
    map.forEach((series, start) -> replicated(series, start.since()));
    map.watch((series, _, after) -> replicated(series, after.flatMap(LagStart::since)));
  }

  private void replicated(String key, Optional<Instant> since) {
    Fingerprint series = Fingerprint.parse(key);
    since.ifPresentOrElse(_ -> late.add(series), () -> late.remove(series));
    since
        .filter(started::isAfter)
        .ifPresent(start -> inherited.merge(series, start.toEpochMilli(), Math::min));
  }

  void fellBehind(Labels series, long since) {
    if (isSampled(series.fingerprintBits()) && late.add(series.fingerprint())) {
      write(series.fingerprint(), Optional.of(Instant.ofEpochMilli(since)));
    }
  }

  private boolean isSampled(long fingerprint) {
    lock.lock();
    try {
      Instant now = loop.now().truncatedTo(ChronoUnit.MINUTES);
      if (!now.equals(minute)) {
        minute = now;
        lowest.clear();
      }
      lowest.add(fingerprint);
      return lowest.size() <= SAMPLE || lowest.removeLast() != fingerprint;
    } finally {
      lock.unlock();
    }
  }

  void caughtUp(Labels series) {
    if (late.remove(series.fingerprint())) {
      write(series.fingerprint(), Optional.empty());
    }
  }

  /// Returns, once, since when a series had been late when this process started.
  Optional<Long> takeInherited(Labels series) {
    return Optional.ofNullable(inherited.remove(series.fingerprint()));
  }

  private void write(Fingerprint series, Optional<Instant> since) {
    loop.executeUnbounded(
        () -> MapWrites.put(map, series.toString(), new LagStart(since, loop.now())));
  }
}
