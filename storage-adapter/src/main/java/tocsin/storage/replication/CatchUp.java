package tocsin.storage.replication;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import tocsin.storage.head.HeadReplica;
import tocsin.storage.head.MemSeries;
import tocsin.storage.replication.PeerStream.Need;
import tocsin.storage.replication.Protocol.CopyPlan;
import tocsin.storage.replication.Protocol.CopyRequest;
import tocsin.storage.replication.Protocol.HeadPage;
import tocsin.storage.replication.Protocol.HeadRange;

/// Fills the gap in a peer's stream from that peer's head. The stream is already running, so
/// nothing is missed between the two. One thread calls [#copy].
final class CatchUp {
  private static final Logger LOG = LoggerFactory.getLogger(CatchUp.class);
  private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(10);
  private final LocalReplica local;
  private final ReplicationClient client;
  private final BlockCopier blocks;
  private volatile int pendingSeries;

  /// The copy that a network failure interrupted.
  private @Nullable Copy interrupted;

  /// A copy and its position.
  private static final class Copy {
    final PeerSeries series;
    final PeerStream.Gap gap;
    final CopyPlan plan;
    final long storeId;
    int nextId;

    Copy(PeerSeries series, PeerStream.Gap gap, CopyPlan plan, long storeId) {
      this.storeId = storeId;
      this.series = series;
      this.gap = gap;
      this.plan = plan;
    }
  }

  CatchUp(LocalReplica local, ReplicationClient client, BlockCopier blocks) {
    this.local = local;
    this.client = client;
    this.blocks = blocks;
  }

  int pendingSeries() {
    return pendingSeries;
  }

  /// Chooses the next peer to copy from. A copy also covers what its source had from other members,
  /// so the best source goes first: one that this member has copied before, then the one with most
  /// history.
  Optional<PeerStream> next(Collection<PeerStream> streams) {
    return streams.stream()
        .filter(stream ->
            stream.gap().need() != Need.NOTHING && stream.series() != null && stream.isCurrent())
        .max(
            Comparator.comparing(this::isKnown)
                .thenComparingLong(stream -> stream.cursor().activeSeconds()));
  }

  private boolean isKnown(PeerStream stream) {
    return local.progress().cursor(stream.peer()).storeId() == stream.cursor().storeId();
  }

  /// Makes the next copies fetch the rejected series too. An interrupted one has passed them.
  void includeRejected() {
    interrupted = null;
    local.progress().includeRejected();
  }

  void copy(PeerStream stream) throws IOException, InterruptedException {
    Copy copy = interrupted;
    interrupted = null;
    if (copy == null || !copy.series.equals(stream.series())) {
      copy = begin(stream);
    }
    try {
      copyHead(stream.peer(), copy);
      local.progress().neededSources().addAll(copy.plan.blockSources());
      blocks.review(stream.peer());
    } catch (ReplicationClient.UnreachableException e) {
      interrupted = copy;
      throw e;
    } finally {
      pendingSeries = 0;
    }
    local.progress().advance(copy.plan.cursors(), !local.rejected().exist());
    stream.close(copy.gap);
    LOG.atLevel(level(copy))
        .addKeyValue("peer", stream.peer())
        .addKeyValue("pending_blocks", blocks.pending())
        .log("Copied recent samples from a peer");
  }

  private Copy begin(PeerStream stream) throws IOException, InterruptedException {
    PeerStream.Gap gap = stream.gap();
    PeerSeries series = Objects.requireNonNull(stream.series());
    // A quick request finds a broken connection long before the plan would time out.
    var _ = client.blocks(stream.peer());
    CopyPlan plan =
        client.plan(
            stream.peer(),
            new CopyRequest(
                local.progress().cursor(stream.peer()),
                local.head().start(),
                local.deletions().all()));
    if (plan.head().streamId() != series.streamId()) {
      throw new IOException(stream.peer() + " has restarted");
    }
    local.deletions().merge(plan.deletions());
    local.alignHead(plan.head().start());
    return new Copy(series, gap, plan, stream.cursor().storeId());
  }

  private void copyHead(String peer, Copy copy) throws IOException, InterruptedException {
    HeadRange range = copy.plan.head();
    var barrier = new DeletionBarrier(peer, copy.plan.deletions(), local, client);
    long logAt = local.nanos();
    while (copy.nextId < range.endId()) {
      pendingSeries = range.endId() - copy.nextId;
      if (local.nanos() - logAt >= 0) {
        logAt = local.nanos() + PROGRESS_INTERVAL.toNanos();
        LOG.atLevel(level(copy))
            .addKeyValue("peer", peer)
            .addKeyValue("pending_series", pendingSeries)
            .log("Copying recent samples from a peer");
      }
      barrier.updatePeer();
      HeadPage page = client.head(peer, range.startingAt(copy.nextId));
      PeerSeries.Table table =
          copy.series.resolve(page.series().keySet().stream().mapToInt(Integer::intValue));
      if (barrier.tryStore(() -> merge(page, table, copy))) {
        copy.nextId = page.nextId();
      }
    }
  }

  private void merge(HeadPage page, PeerSeries.Table table, Copy copy) throws IOException {
    var resolved = new ArrayList<HeadReplica.SeriesChunks>();
    long oldest = Long.MAX_VALUE;
    for (var each : page.series().entrySet()) {
      MemSeries series = table.get(each.getKey());
      if (series != null) {
        resolved.add(new HeadReplica.SeriesChunks(series, each.getValue()));
        oldest = Math.min(oldest, each.getValue().getFirst().minTime());
      }
    }
    boolean changed = true; // A failed merge may have stored a part of the page.
    try {
      changed = local.head().merge(resolved);
    } finally {
      if (changed) {
        local.progress().headChanged();
        local.arrivals().record(Math.max(oldest, copy.plan.head().from()), false);
        local.arrivals().recordSource(copy.storeId);
      }
    }
  }

  private static Level level(Copy copy) {
    return copy.gap.need() == Need.CATCH_UP ? Level.INFO : Level.DEBUG;
  }
}
