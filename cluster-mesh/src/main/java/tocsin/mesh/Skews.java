package tocsin.mesh;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import tocsin.loop.EventLoop;

/// Estimates each peer's system clock, and passes the estimates to the [ClusterClock]. Thread-safe.
///
/// A delay only lowers a reading, so the highest of this window and the one before is used. The
/// messages that have waited through a pause of this process all fall into one window.
final class Skews {
  private static final long WINDOW_NANOS = Duration.ofSeconds(4).toNanos();

  private final Map<String, Readings> readings = new ConcurrentHashMap<>();
  private final ReentrantLock voting = new ReentrantLock();
  private final Links links;
  private final Optional<ClusterClock> clock;
  private final MeshMetrics metrics;
  private final Runnable listener;
  private volatile long ownOrigin;

  /// Guarded by `voting`.
  private Set<String> wrong = Set.of();

  /// The highest origins of a peer's clock in two windows.
  private record Readings(long sinceNanos, long current, long previous) {
    Readings with(Readings next) {
      return next.sinceNanos - sinceNanos < WINDOW_NANOS
          ? new Readings(sinceNanos, Math.max(current, next.current), previous)
          : new Readings(next.sinceNanos, next.current, current);
    }

    long origin() {
      return Math.max(current, previous);
    }
  }

  /// @param clock empty if the loops read the system clock
  /// @param listener is called when a member's clock is found to be wrong, or right again
  Skews(Links links, Optional<ClusterClock> clock, MeshMetrics metrics, Runnable listener) {
    this.links = links;
    this.clock = clock;
    this.metrics = metrics;
    this.listener = listener;
  }

  /// The time to report to peers. A corrected one would count the majority's vote twice.
  long systemMillis(EventLoop loop) {
    return clock.map(ClusterClock::systemTime).orElseGet(loop::now).toEpochMilli();
  }

  /// Records the time that a peer has reported.
  void observe(String peer, long wallMillis, EventLoop loop) {
    long nanos = loop.monotonicNanos();
    long origin = ClusterClock.origin(wallMillis, nanos);
    ownOrigin = ClusterClock.origin(systemMillis(loop), nanos);
    readings.merge(peer, new Readings(nanos, origin, origin), Readings::with);
    metrics.skew.labelValues(peer).set(of(peer).toMillis() / 1e3);
    vote();
  }

  void peersChanged() {
    var gone = new HashSet<>(readings.keySet());
    links.peers().forEach(peer -> gone.remove(peer.name()));
    gone.forEach(metrics.skew::remove);
    vote();
  }

  private void vote() {
    if (clock.isPresent() && vote(clock.get())) {
      listener.run();
    }
  }

  /// Returns whether other members than before have a wrong clock.
  private boolean vote(ClusterClock own) {
    voting.lock();
    try {
      List<Links.Peer> live = links.peers();
      var origins = new HashMap<String, Long>();
      for (Links.Peer peer : live) {
        Readings known = readings.get(peer.name());
        if (known != null) {
          origins.put(peer.name(), known.origin());
        }
      }
      own.vote(origins, 1 + live.size());
      Set<String> before = wrong;
      wrong = new HashSet<>(own.peerErrors().keySet());
      own.error().ifPresent(_ -> wrong.add(links.self()));
      return !wrong.equals(before);
    } finally {
      voting.unlock();
    }
  }

  boolean isOwnClockWrong() {
    return clock.flatMap(ClusterClock::error).isPresent();
  }

  /// How far a peer is ahead; negative when it is behind, zero when nothing is known.
  Duration of(String peer) {
    Readings known = readings.get(peer);
    return known == null ? Duration.ZERO : Duration.ofMillis(known.origin() - ownOrigin);
  }
}
