package tocsin.storage.otlp;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.cluster.PeerChannel;
import tocsin.cluster.RendezvousHash;
import tocsin.labels.Labels;
import tocsin.memory.MemoryLease;
import tocsin.memory.MemoryLimitException;
import tocsin.memory.MemoryPool;
import tocsin.storage.otlp.DeltaMessages.Request.Convert;
import tocsin.storage.otlp.StoredTotals.Lookup;

/// Sends every request with delta points to one member, and lets that member read its peers'
/// totals. [DeltaBatch] has the algorithm.
///
/// The converting member is the first in a fixed order that is running and has found its peers.
/// After any other failure it may still be at work, so the sender has to retry.
final class DeltaPeers {
  private static final Logger LOG = LoggerFactory.getLogger(DeltaPeers.class);
  private static final String ORDER_KEY = "otlp-deltas";

  /// Below the 10 s after which exporters give up. Lowering it fails large requests.
  private static final Duration FORWARD_TIMEOUT = Duration.ofSeconds(8);

  /// What a frozen peer adds to a request. Lowering it can miss a busy peer's newer total.
  private static final Duration LOOKUP_TIMEOUT = Duration.ofSeconds(3);

  /// A forwarded request is copied into a message, and again for the wire.
  private static final long COPIES = 2;

  private final String self;
  private final PeerChannel channel;
  private final BooleanSupplier settled;
  private final MemoryPool memory;
  private final OtlpMetrics metrics;

  DeltaPeers(
      String self,
      PeerChannel channel,
      BooleanSupplier settled,
      MemoryPool memory,
      OtlpMetrics metrics) {
    this.self = self;
    this.channel = channel;
    this.settled = settled;
    this.memory = memory;
    this.metrics = metrics;
  }

  /// Has a request stored by the converting member; by `local` if that is this one.
  OtlpOutcome route(Convert write, Function<Convert, OtlpOutcome> local) {
    for (String member : RendezvousHash.order(List.copyOf(channel.peers()), self, ORDER_KEY)) {
      Optional<OtlpOutcome> outcome =
          member.equals(self) ? convert(write, local) : forward(member, write);
      if (outcome.isPresent()) {
        return outcome.get();
      }
    }
    return new OtlpOutcome.Failed(
        "delta points cannot be converted until this member has found its peers");
  }

  /// A member that has not found its peers would continue from outdated totals.
  private Optional<OtlpOutcome> convert(Convert write, Function<Convert, OtlpOutcome> local) {
    return settled.getAsBoolean() ? Optional.of(local.apply(write)) : Optional.empty();
  }

  private Optional<OtlpOutcome> forward(String member, Convert write) {
    try (MemoryLease lease = memory.lease()) {
      lease.grow(COPIES * write.message().length);
      metrics.forwarded();
      return DeltaMessages.outcome(
          await(channel.request(member, DeltaMessages.convert(write), FORWARD_TIMEOUT)));
    } catch (IOException e) {
      metrics.peerFailed("forward");
      return e.getCause() instanceof ConnectException
          ? Optional.empty()
          : Optional.of(
              new OtlpOutcome.Failed(
                  "forwarding delta points to member " + member + " failed: " + e.getMessage()));
    }
  }

  private static byte[] await(CompletableFuture<byte[]> response) throws IOException {
    try {
      return response.get();
    } catch (ExecutionException e) {
      throw new IOException(String.valueOf(e.getCause()), e.getCause());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    }
  }

  /// Serves the requests of peers on `executor`, whose tasks may block.
  void serve(Function<Convert, OtlpOutcome> local, StoredTotals stored, Executor executor) {
    channel.serve(
        request -> CompletableFuture.supplyAsync(() -> respond(request, local, stored), executor));
  }

  private byte[] respond(
      byte[] request, Function<Convert, OtlpOutcome> local, StoredTotals stored) {
    try {
      return switch (DeltaMessages.request(request)) {
        case Convert write ->
            convertForPeer(write, local).map(DeltaMessages::outcome).orElseGet(() -> new byte[0]);
        case DeltaMessages.Request.Read(List<Lookup> lookups) ->
            DeltaMessages.totals(lookups, stored);
      };
    } catch (IOException e) {
      throw new CompletionException(e);
    }
  }

  private Optional<OtlpOutcome> convertForPeer(
      Convert write, Function<Convert, OtlpOutcome> local) {
    try (MemoryLease lease = memory.lease()) {
      lease.grow(COPIES * write.message().length);
      return convert(write, local);
    } catch (MemoryLimitException e) {
      return Optional.of(new OtlpOutcome.Failed("member " + self + ": " + e.getMessage()));
    }
  }

  /// Returns the peers' totals for one request.
  DeltaBatch.PeerTotals totals() {
    return new Lookups();
  }

  /// Goes on without a peer that fails, because a second member has each of its samples.
  private final class Lookups implements DeltaBatch.PeerTotals {
    private final Set<String> peers = new HashSet<>(channel.peers());

    @Override
    public boolean exist() {
      return !peers.isEmpty();
    }

    @Override
    public Map<Labels, Map<Long, Total>> read(List<Lookup> lookups) throws IOException {
      var totals = new HashMap<Labels, Map<Long, Total>>();
      if (lookups.isEmpty()) {
        return totals;
      }
      byte[] request = DeltaMessages.read(lookups);
      var responses = new HashMap<String, CompletableFuture<byte[]>>();
      peers.forEach(peer -> responses.put(peer, channel.request(peer, request, LOOKUP_TIMEOUT)));
      for (var response : responses.entrySet()) {
        try {
          DeltaMessages.addTotals(await(response.getValue()), lookups, totals);
        } catch (InterruptedIOException e) {
          throw e;
        } catch (IOException e) {
          peers.remove(response.getKey());
          metrics.peerFailed("lookup");
          LOG.atDebug()
              .addKeyValue("peer", response.getKey())
              .addKeyValue("err", e.getMessage())
              .log("Reading a peer's delta totals failed");
        }
      }
      return totals;
    }
  }
}
