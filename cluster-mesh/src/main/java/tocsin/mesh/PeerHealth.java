package tocsin.mesh;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import tocsin.cluster.ClusterTiming;
import tocsin.loop.EventLoop;

/// How the peers respond to one loop, measured on the traffic of its maps. It tells apart a peer
/// whose replies are late, a peer that sends none, and a loop that is late in reading them.
/// Confined to that loop.
final class PeerHealth {
  /// A delay is remembered for one to two of these periods. Higher treats a peer as slow for longer
  /// after one pause; lower forgets between the bursts of a storm.
  private static final Duration LAG_PERIOD = Duration.ofSeconds(15);

  /// A rolling restart, even if it is rolled back at once, stays below this many departures.
  private static final int DEPARTURES_TO_FLAP = 3;

  private static final Duration FLAP_WINDOW = Duration.ofMinutes(5);

  private final EventLoop loop;
  private final Map<String, Replies> live = new HashMap<>();
  private final RecentMaximum backlog = new RecentMaximum();

  /// The times of each member's recent departures, oldest first.
  private final Map<String, ArrayDeque<Long>> departures = new HashMap<>();

  private static final class Replies {
    /// When the first request after the peer's last reply was sent.
    private OptionalLong awaitedSince = OptionalLong.empty();

    private final RecentMaximum lag = new RecentMaximum();
  }

  private static final class RecentMaximum {
    private long period;
    private long inPeriod;
    private long before;

    private void add(long value, long nowNanos) {
      long current = Math.floorDiv(nowNanos, LAG_PERIOD.toNanos());
      if (current != period) {
        before = current == period + 1 ? inPeriod : 0;
        inPeriod = 0;
        period = current;
      }
      inPeriod = Math.max(inPeriod, value);
    }

    private Duration get(long nowNanos) {
      add(0, nowNanos);
      return Duration.ofNanos(Math.max(inPeriod, before));
    }
  }

  PeerHealth(EventLoop loop) {
    this.loop = loop;
  }

  /// Sets the live peers.
  void peersChanged(Set<String> peers) {
    long now = loop.monotonicNanos();
    for (String peer : live.keySet()) {
      if (!peers.contains(peer)) {
        departures.computeIfAbsent(peer, _ -> new ArrayDeque<>()).add(now);
      }
    }
    departures.values().forEach(times -> times.removeIf(time -> !isRecent(time)));
    departures.values().removeIf(ArrayDeque::isEmpty);
    live.keySet().retainAll(peers);
    peers.forEach(peer -> live.computeIfAbsent(peer, _ -> new Replies()));
  }

  private boolean isRecent(long departure) {
    return loop.monotonicNanos() - departure < FLAP_WINDOW.toNanos();
  }

  /// Notes a request that every release answers.
  void asked(String peer) {
    Replies replies = live.get(peer);
    if (replies != null && replies.awaitedSince.isEmpty()) {
      replies.awaitedSince = OptionalLong.of(loop.monotonicNanos());
    }
  }

  /// Notes a reply.
  ///
  /// @param roundTripNanos from the first sending of its request to its arrival; 0 if unknown
  void replied(String peer, long roundTripNanos) {
    Replies replies = live.get(peer);
    if (replies != null) {
      replies.awaitedSince = OptionalLong.empty();
      replies.lag.add(roundTripNanos, loop.monotonicNanos());
    }
  }

  /// Notes that the loop now reads a message that reached this process at a time.
  void reads(long arrivedNanos) {
    long now = loop.monotonicNanos();
    backlog.add(now - arrivedNanos, now);
  }

  /// The longest time that a message has recently waited for this loop.
  Duration backlog() {
    return backlog.get(loop.monotonicNanos());
  }

  /// Notes that this loop has not run for some time, which does not count as a peer's silence.
  void stalled(long nanos) {
    long now = loop.monotonicNanos();
    for (Replies replies : live.values()) {
      if (replies.awaitedSince.isPresent()) {
        long waited = now - replies.awaitedSince.getAsLong();
        replies.awaitedSince = OptionalLong.of(now - Math.max(0, waited - nanos));
      }
    }
  }

  /// Whether a peer has replied to nothing for the silence timeout, although it was asked.
  boolean isSilent(String peer) {
    return isSilent(peer, ClusterTiming.DEFAULT.silenceTimeout());
  }

  /// The same for another time.
  boolean isSilent(String peer, Duration timeout) {
    Replies replies = live.get(peer);
    if (replies == null || replies.awaitedSince.isEmpty()) {
      return false;
    }
    long waited = loop.monotonicNanos() - replies.awaitedSince.getAsLong();
    return waited >= timeout.plus(backlog()).toNanos();
  }

  /// The longest recent round trip to a peer.
  Duration lag(String peer) {
    Replies replies = live.get(peer);
    return replies == null ? Duration.ZERO : replies.lag.get(loop.monotonicNanos());
  }

  /// Whether a peer keeps leaving and returning.
  boolean isFlapping(String peer) {
    ArrayDeque<Long> times = departures.get(peer);
    return times != null && times.stream().filter(this::isRecent).count() >= DEPARTURES_TO_FLAP;
  }
}
