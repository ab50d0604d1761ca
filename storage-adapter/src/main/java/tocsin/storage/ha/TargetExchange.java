package tocsin.storage.ha;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.cluster.PeerChannel;
import tocsin.loop.EventLoop;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.storage.ha.ReplicaTargets.Changes;
import tocsin.storage.ha.ReplicaTargets.Scrape;

/// Keeps [ReplicaTargets] current: asks the peers for the scrapes that they have received, because
/// each replica may write to another member. Nothing is stored, and nothing is sent in a cluster
/// without replicas.
final class TargetExchange {
  private static final Logger LOG = LoggerFactory.getLogger(TargetExchange.class);
  private static final int VERSION = 1;
  private static final int ROUNDS_PER_TIMEOUT = 6;
  private static final Duration MIN_PERIOD = Duration.ofMillis(100);
  private static final Duration MAX_PERIOD = Duration.ofSeconds(5);
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);
  private static final int SMALLEST_SCRAPE_BYTES = 20;

  private final ReplicaTargets targets;
  private final Optional<PeerChannel> channel;
  private final EventLoop loop;
  private final Duration period;
  private final AtomicBoolean running = new AtomicBoolean();

  /// Tells this process's revisions from those of an earlier one.
  private final long startedMillis;

  private final Map<String, Cursor> cursors = new HashMap<>();
  private final Set<String> awaited = new HashSet<>();

  /// What a member has read of a peer's process.
  private record Cursor(long startedMillis, long revision) {
    static final Cursor START = new Cursor(0, 0);

    static Cursor read(FieldReader fields) {
      return new Cursor(fields.signed(), fields.number());
    }

    FieldWriter write() {
      return new FieldWriter(VERSION).signed(startedMillis).number(revision);
    }
  }

  TargetExchange(
      ReplicaTargets targets,
      Optional<PeerChannel> channel,
      EventLoop loop,
      Duration failoverTimeout) {
    this.targets = targets;
    this.channel = channel;
    this.loop = loop;
    startedMillis = loop.now().toEpochMilli();
    Duration share = failoverTimeout.dividedBy(ROUNDS_PER_TIMEOUT);
    period = Collections.max(List.of(MIN_PERIOD, Collections.min(List.of(share, MAX_PERIOD))));
    channel.ifPresent(peers -> peers.serve(request -> loop.ask(() -> respond(request))));
  }

  /// Starts the rounds, unless they are running. Any thread may call this.
  void start() {
    if (!running.get() && !running.getAndSet(true)) {
      loop.executeUnbounded(this::round);
    }
  }

  private void round() {
    loop.after(period, this::round);
    targets.expire();
    channel.ifPresent(this::askAll);
  }

  private void askAll(PeerChannel peers) {
    Set<String> live = new TreeSet<>(peers.peers());
    cursors.keySet().retainAll(live);
    for (String peer : live) {
      if (awaited.add(peer)) {
        ask(peers, peer);
      }
    }
  }

  private void ask(PeerChannel peers, String peer) {
    byte[] request = cursors.getOrDefault(peer, Cursor.START).write().bytes();
    var _ =
        peers
            .request(peer, request, REQUEST_TIMEOUT)
            .thenAcceptAsync(response -> receive(peer, response), loop)
            .whenComplete((_, error) -> {
              if (error != null) {
                LOG.atDebug()
                    .addKeyValue("peer", peer)
                    .addKeyValue("err", error)
                    .log("Reading the targets of replicas from a peer failed");
              }
              loop.executeUnbounded(() -> awaited.remove(peer));
            });
  }

  private byte[] respond(byte[] request) {
    Cursor known = Cursor.read(new FieldReader(request, VERSION));
    Changes changes = targets.since(known.startedMillis() == startedMillis ? known.revision() : 0);
    FieldWriter fields = new Cursor(startedMillis, changes.revision()).write();
    fields.number(changes.scrapes().size());
    for (Scrape each : changes.scrapes()) {
      fields
          .text(each.pair())
          .text(each.replica())
          .fixed(each.address())
          .fixed(each.labels())
          .signed(each.timestamp())
          .flag(each.ended());
    }
    return fields.bytes();
  }

  private void receive(String peer, byte[] response) {
    var fields = new FieldReader(response, VERSION);
    Cursor next = Cursor.read(fields);
    var scrapes = new ArrayList<Scrape>();
    var texts = new HashMap<String, String>();
    for (int left = fields.count(SMALLEST_SCRAPE_BYTES); left > 0; left--) {
      scrapes.add(
          new Scrape(
              texts.computeIfAbsent(fields.text(), text -> text),
              texts.computeIfAbsent(fields.text(), text -> text),
              fields.fixed(),
              fields.fixed(),
              fields.signed(),
              fields.flag()));
    }
    targets.learn(scrapes);
    cursors.put(peer, next);
  }
}
