package tocsin.storage.replication;

import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.RoaringBitmap;
import tocsin.cluster.PeerChannel;
import tocsin.labels.Labels;
import tocsin.loop.BlockingScheduler;
import tocsin.storage.codec.ByteIn;
import tocsin.storage.codec.ByteOut;
import tocsin.storage.replication.Protocol.BlockInfo;
import tocsin.storage.replication.Protocol.Changes;
import tocsin.storage.replication.Protocol.CopyPlan;
import tocsin.storage.replication.Protocol.CopyRequest;
import tocsin.storage.replication.Protocol.FilePart;
import tocsin.storage.replication.Protocol.HeadPage;
import tocsin.storage.replication.Protocol.HeadRange;
import tocsin.storage.replication.Protocol.Poll;
import tocsin.storage.wal.WalRecords;
import tocsin.storage.wal.WalVisitor;

/// Sends requests to peers and waits for the responses. Copies use their own connection and are
/// throttled.
final class ReplicationClient {
  private final PeerChannel streams;
  private final PeerChannel copies;
  private final ReplicationSettings settings;
  private final ReplicationMetrics metrics;
  private final Workers workers;
  private final BlockingScheduler scheduler;
  private final Queue<Pending> pending = new ConcurrentLinkedQueue<>();

  private record Pending(String peer, CompletableFuture<byte[]> response) {}

  /// When the bytes copied so far are within the rate limit.
  private final AtomicLong throttledUntil;

  /// The request or its response was lost, so the same request may succeed later.
  static final class UnreachableException extends IOException {
    private static final long serialVersionUID = 1L;

    UnreachableException(String peer, @Nullable Throwable cause) {
      super("no response from " + peer + ": " + cause, cause);
    }
  }

  ReplicationClient(
      PeerChannel streams,
      PeerChannel copies,
      ReplicationSettings settings,
      ReplicationMetrics metrics,
      Workers workers,
      BlockingScheduler scheduler) {
    this.streams = streams;
    this.copies = copies;
    this.settings = settings;
    this.metrics = metrics;
    this.workers = workers;
    this.scheduler = scheduler;
    throttledUntil = new AtomicLong(scheduler.monotonicNanos());
  }

  Set<String> peers() {
    return streams.peers();
  }

  Changes poll(String peer, Poll poll) throws IOException, InterruptedException {
    return Changes.read(call(streams, peer, Protocol.POLL, poll::write, settings.peerTimeout()));
  }

  /// Returns the labels of the first of these series, as many as fit into a response.
  Map<Integer, Labels> series(String peer, long streamId, RoaringBitmap ids)
      throws IOException, InterruptedException {
    Consumer<ByteOut> request =
        out -> {
          out.u64(streamId);
          ids.stream().forEach(out::uvarint);
        };
    var found = new LinkedHashMap<Integer, Labels>();
    WalRecords.read(
        call(streams, peer, Protocol.SERIES, request, settings.peerTimeout()),
        new WalVisitor() {
          @Override
          public void series(long ref, Labels labels) {
            found.put((int) ref, labels);
          }
        });
    return found;
  }

  CopyPlan plan(String peer, CopyRequest request) throws IOException, InterruptedException {
    return CopyPlan.read(call(copies, peer, Protocol.PLAN, request::write, settings.copyTimeout()));
  }

  List<BlockInfo> blocks(String peer) throws IOException, InterruptedException {
    return Lists.read(
        call(copies, peer, Protocol.BLOCKS, _ -> {}, settings.peerTimeout()), BlockInfo::read);
  }

  HeadPage head(String peer, HeadRange range) throws IOException, InterruptedException {
    return HeadPage.read(
        throttle(call(copies, peer, Protocol.HEAD, range::write, settings.peerTimeout())));
  }

  FilePart file(String peer, String ulid, String name, long offset)
      throws IOException, InterruptedException {
    Consumer<ByteOut> request = out -> out.text(ulid).text(name).uvarint(offset);
    return FilePart.read(
        throttle(call(copies, peer, Protocol.FILE, request, settings.copyTimeout())));
  }

  private ByteIn throttle(ByteIn response) throws InterruptedException {
    metrics.copiedBytes.inc(response.remaining());
    if (settings.copyBytesPerSecond() > 0) {
      long cost = TimeUnit.SECONDS.toNanos(response.remaining()) / settings.copyBytesPerSecond();
      long now = scheduler.monotonicNanos();
      workers.pause(
          Duration.ofNanos(
              throttledUntil.getAndUpdate(until -> Math.max(until, now) + cost) - now));
    }
    return response;
  }

  private ByteIn call(
      PeerChannel channel, String peer, int type, Consumer<ByteOut> content, Duration timeout)
      throws IOException, InterruptedException {
    var request = new ByteOut(128).u8(type);
    content.accept(request);
    var response = new ByteIn(await(peer, channel.request(peer, request.toBytes(), timeout)));
    String error = response.text();
    if (!error.isEmpty()) {
      throw new IOException(peer + " responded: " + error);
    }
    return response;
  }

  /// Stops waiting as soon as the peer leaves the cluster or this member shuts down.
  private byte[] await(String peer, CompletableFuture<byte[]> response)
      throws IOException, InterruptedException {
    var request = new Pending(peer, response.copy());
    pending.add(request);
    try {
      do {
        workers.checkRunning();
      } while (!scheduler.await(request.response(), settings.copyTimeout()));
      workers.checkRunning();
      return request.response().get();
    } catch (ExecutionException e) {
      throw new UnreachableException(peer, e.getCause());
    } finally {
      pending.remove(request);
    }
  }

  /// Fails the requests to all other peers.
  void retainFor(Set<String> live) {
    for (Pending request : pending) {
      if (!live.contains(request.peer())) {
        request.response().completeExceptionally(new TimeoutException());
      }
    }
  }
}
