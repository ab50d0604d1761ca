package tocsin.mesh;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import tocsin.loop.EventLoop;

/// Fetches what a peer had in a map when this member met it, or resumed after a pause. Equal
/// digests would show that too, but copies that keep changing are never equal. Confined to the
/// map's loop.
///
/// A round walks down the peer's digest tree once, and pulls the entries that differ. It has one
/// request in flight, and is complete when no node or entry is left to ask for. Later writes arrive
/// as deltas, and do not prolong it.
final class RepairRounds {
  /// The nodes, and the entries, of one request.
  static final int BATCH = 256;

  private final String map;
  private final EventLoop loop;
  private final MeshTiming timing;
  private final BiConsumer<String, Frame> send;
  private final Map<String, Round> rounds = new TreeMap<>();
  private long lastNumber;

  /// What a reply shows to be different.
  record Differences(List<DigestTree.Node> nodes, List<Long> places) {}

  private static final class Round {
    private final ArrayDeque<DigestTree.Node> nodes =
        new ArrayDeque<>(List.of(DigestTree.Node.ROOT));
    private final ArrayDeque<Long> places = new ArrayDeque<>();
    private long number;
    private long askedAtNanos;
    private long retryAtNanos;
  }

  RepairRounds(String map, EventLoop loop, MeshTiming timing, BiConsumer<String, Frame> send) {
    this.map = map;
    this.loop = loop;
    this.timing = timing;
    this.send = send;
    // A reply to an earlier process must match no request of this one.
    this.lastNumber = loop.now().toEpochMilli() * 1_000;
  }

  /// Runs a round with each of these peers, and ends the others. Retries unanswered requests.
  void runWith(Collection<String> peers) {
    rounds.keySet().retainAll(peers);
    for (String peer : peers) {
      Round round = rounds.get(peer);
      if (round == null) {
        requestNext(peer, new Round());
      } else if (loop.monotonicNanos() - round.retryAtNanos >= 0) {
        request(peer, round);
      }
    }
  }

  void end(String peer) {
    rounds.remove(peer);
  }

  /// Whether a reply is to the request in flight.
  boolean awaits(String peer, long number) {
    Round round = rounds.get(peer);
    return round != null && round.number == number;
  }

  /// Continues after the awaited reply, and returns whether the round is complete.
  boolean advance(String peer, Frame.Pulled reply, Differences found) {
    Round round = rounds.remove(peer);
    if (round == null) {
      return false;
    }
    drop(round.nodes, reply.sums().size() + reply.listings().size());
    drop(round.places, reply.served());
    round.nodes.addAll(found.nodes());
    round.places.addAll(found.places());
    if (round.nodes.isEmpty() && round.places.isEmpty()) {
      return true;
    }
    requestNext(peer, round);
    return false;
  }

  private void requestNext(String peer, Round round) {
    round.number = ++lastNumber;
    round.askedAtNanos = loop.monotonicNanos();
    rounds.put(peer, round);
    request(peer, round);
  }

  private static void drop(ArrayDeque<?> queue, int count) {
    for (int left = Math.min(count, queue.size()); left > 0; left--) {
      queue.remove();
    }
  }

  /// The first request is small, and is ignored until the peer counts this member as live. So it is
  /// retried at every occasion. Retries become rarer if the peer turns out to be slow.
  private void request(String peer, Round round) {
    boolean isFirst = DigestTree.Node.ROOT.equals(round.nodes.peek());
    long now = loop.monotonicNanos();
    long overdue = now - round.askedAtNanos - timing.confirmWithin().toNanos();
    round.retryAtNanos = now + Math.max(isFirst ? 0 : timing.repeatAfter().toNanos(), overdue / 2);
    send.accept(
        peer,
        new Frame.Pull(
            map,
            round.number,
            round.nodes.stream().limit(BATCH).toList(),
            round.places.stream().limit(BATCH).mapToLong(Long::longValue).toArray()));
  }
}
