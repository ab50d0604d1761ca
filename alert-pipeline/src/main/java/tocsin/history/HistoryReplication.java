package tocsin.history;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.cluster.PeerChannel;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;

/// Copies history between members. For each peer, a member long-polls the list of segments and
/// fetches the bytes that it lacks. Peers also pass on the segments of members that are gone, and
/// return a member's own after it lost its disk.
public final class HistoryReplication implements AutoCloseable {
  /// The mesh capability of members that share their history.
  public static final String CAPABILITY = "history";

  private static final Logger LOG = LoggerFactory.getLogger(HistoryReplication.class);
  private static final int LIST = 1;
  private static final int READ = 2;

  /// No listing has this version, so the response is immediate.
  private static final long NO_VERSION = 0;

  private static final Duration LONG_POLL = Duration.ofSeconds(5);
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(15);
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

  /// The pause between copies. Raising it saves CPU in a storm, and risks more of a lost member's
  /// last events.
  private static final Duration COPY_INTERVAL = Duration.ofMillis(200);

  private record Version(long number, CountDownLatch superseded) {}

  private final DiskHistory history;
  private final EventStore store;
  private final PeerChannel channel;
  private final ExecutorService threads =
      Executors.newThreadPerTaskExecutor(
          Thread.ofVirtual().name("history-replication-", 0).factory());
  private final Set<String> followed = ConcurrentHashMap.newKeySet();
  private final CountDownLatch closed = new CountDownLatch(1);
  private volatile Version version;

  /// Starts serving and copying.
  public HistoryReplication(DiskHistory history, PeerChannel channel) {
    this.history = history;
    this.store = history.store();
    this.channel = channel;
    this.version = new Version(NO_VERSION + 1, new CountDownLatch(1));
    history.afterWrite(this::written);
    channel.serve(request -> CompletableFuture.supplyAsync(() -> respond(request), threads));
    threads.execute(this::followNewPeers);
  }

  private void written() {
    Version previous = version;
    version = new Version(previous.number() + 1, new CountDownLatch(1));
    previous.superseded().countDown();
  }

  private byte[] respond(byte[] request) {
    var fields = new FieldReader(request, 1);
    try {
      return switch ((int) fields.number()) {
        case LIST -> list(fields.number()).encode();
        case READ ->
            store
                .find(new Segment.Id(fields.text(), fields.number()))
                .orElseThrow(() -> new IOException("the segment was deleted"))
                .tail(Math.clamp(fields.number(), 0, Integer.MAX_VALUE));
        default -> throw new IOException("unknown history request");
      };
    } catch (IOException | InterruptedException e) {
      throw new CompletionException(e);
    }
  }

  private SegmentListing list(long known) throws InterruptedException, IOException {
    Version current = version;
    if (current.number() == known) {
      var _ = current.superseded().await(LONG_POLL.toMillis(), TimeUnit.MILLISECONDS);
    }
    Instant at = store.settings().clock().instant();
    if (!history.flush()) {
      throw new IOException("the history is behind");
    }
    return SegmentListing.of(version.number(), at, store);
  }

  private void followNewPeers() {
    try {
      do {
        channel.peers().stream()
            .filter(followed::add)
            .forEach(peer -> threads.execute(() -> follow(peer)));
      } while (pause(RETRY_INTERVAL));
    } catch (InterruptedException | RejectedExecutionException e) {
      LOG.debug("History replication stopped", e);
    }
  }

  private void follow(String peer) {
    try {
      long known = NO_VERSION;
      do {
        known = copyFrom(peer, known);
      } while (pause(known == NO_VERSION ? RETRY_INTERVAL : COPY_INTERVAL)
          && channel.peers().contains(peer));
    } catch (InterruptedException e) {
      LOG.debug("History replication stopped", e);
    } finally {
      followed.remove(peer);
    }
  }

  /// Returns false once closed.
  private boolean pause(Duration length) throws InterruptedException {
    return !closed.await(length.toMillis(), TimeUnit.MILLISECONDS);
  }

  /// Returns the version that was copied, or [#NO_VERSION] after a failure.
  private long copyFrom(String peer, long known) throws InterruptedException {
    if (!store.awaitLoaded(REQUEST_TIMEOUT)) {
      return NO_VERSION;
    }
    try {
      var listing =
          SegmentListing.decode(request(peer, new FieldWriter(1).number(LIST).number(known)));
      Set<String> live = channel.peers();
      for (SegmentListing.Item item : listing.items()) {
        if (item.id().member().equals(peer) || !live.contains(item.id().member())) {
          copySegment(peer, item);
        }
      }
      store.copied(peer, listing.at());
      return listing.version();
    } catch (IOException | ExecutionException | IllegalArgumentException e) {
      LOG.atDebug().addKeyValue("peer", peer).addKeyValue("err", e).log("Copying history failed");
      return NO_VERSION;
    }
  }

  private void copySegment(String peer, SegmentListing.Item item)
      throws IOException, ExecutionException, InterruptedException {
    Segment.Id id = item.id();
    while (store.retains(item.newest())) {
      int offset = store.find(id).map(Segment::length).orElse(0);
      if (offset >= item.length()) {
        return;
      }
      byte[] records =
          request(
              peer,
              new FieldWriter(1).number(READ).text(id.member()).number(id.number()).number(offset));
      if (records.length == 0) {
        throw new IOException("the segment is shorter than it was listed");
      }
      store.findOrCreate(id, item.host()).append(offset, records, item.newest());
      if (offset == 0) {
        store.applyRetention();
      }
    }
  }

  private byte[] request(String peer, FieldWriter fields)
      throws ExecutionException, InterruptedException {
    return channel.request(peer, fields.bytes(), REQUEST_TIMEOUT).get();
  }

  /// Copies what the peers have recorded so far, and returns those that failed or took too long.
  public List<String> catchUp(Duration timeout) throws InterruptedException {
    List<String> peers = channel.peers().stream().sorted().toList();
    List<Callable<Long>> copies =
        peers.stream().<Callable<Long>>map(peer -> () -> copyFrom(peer, NO_VERSION)).toList();
    List<Future<Long>> results =
        threads.invokeAll(copies, timeout.toMillis(), TimeUnit.MILLISECONDS);
    return IntStream.range(0, peers.size())
        .filter(i ->
            results.get(i).state() != Future.State.SUCCESS
                || results.get(i).resultNow() == NO_VERSION)
        .mapToObj(peers::get)
        .toList();
  }

  /// The live peers that share their history.
  public Set<String> peers() {
    return channel.peers();
  }

  @Override
  public void close() {
    closed.countDown();
    threads.shutdownNow();
    threads.close();
  }
}
