package tocsin.storage.replication;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import tocsin.promql.source.SourceException;
import tocsin.storage.block.Block;
import tocsin.storage.chunk.Chunk;
import tocsin.storage.codec.ByteIn;
import tocsin.storage.codec.ByteOut;
import tocsin.storage.codec.CorruptDataException;
import tocsin.storage.local.BlockDamage.FoundBy;
import tocsin.storage.replication.Protocol.BlockInfo;
import tocsin.storage.replication.Protocol.CopyPlan;
import tocsin.storage.replication.Protocol.CopyRequest;
import tocsin.storage.replication.Protocol.FilePart;
import tocsin.storage.replication.Protocol.HeadPage;
import tocsin.storage.replication.Protocol.HeadRange;
import tocsin.storage.replication.Protocol.Poll;
import tocsin.storage.wal.WalRecords;

/// Answers the requests of peers. Any request may block.
final class ReplicationServer {
  /// Raising it lets members download more that they already have after a peer has lost its disk.
  private static final Duration RECENT_BLOCKS = Duration.ofDays(1);

  private final LocalReplica local;
  private final ReplicationLog log;
  private final ReplicationSettings settings;

  /// The last block that took so long to verify that the request may have timed out. Verifying it
  /// for each retry would never let the copy end.
  private volatile String slowlyVerified = "";

  ReplicationServer(LocalReplica local, ReplicationLog log, ReplicationSettings settings) {
    this.local = local;
    this.log = log;
    this.settings = settings;
  }

  byte[] handle(byte[] request) {
    var out = new ByteOut(256).text("");
    try {
      dispatch(new ByteIn(request), out);
    } catch (IOException | SourceException | RuntimeException e) {
      out.clear().text(e.toString());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      out.clear().text("the member is shutting down");
    }
    return out.toBytes();
  }

  private void dispatch(ByteIn in, ByteOut out)
      throws IOException, SourceException, InterruptedException {
    int type = in.u8();
    switch (type) {
      case Protocol.POLL -> log.poll(Poll.read(in)).write(out);
      case Protocol.SERIES -> series(in, out);
      case Protocol.PLAN -> plan(CopyRequest.read(in)).write(out);
      case Protocol.HEAD -> page(HeadRange.read(in)).write(out);
      case Protocol.BLOCKS -> Lists.write(out, blocks(), BlockInfo::write);
      case Protocol.FILE -> file(in.text(), in.text(), in.uvarint()).write(out);
      default -> throw new CorruptDataException("unknown request type " + type);
    }
  }

  private void checkStream(long streamId) throws IOException {
    if (streamId != log.streamId()) {
      throw new IOException("the member has restarted");
    }
  }

  private void series(ByteIn in, ByteOut out) throws IOException {
    checkStream(in.u64());
    var record = new ByteOut(4096);
    WalRecords.beginSeries(record);
    while (in.hasMore() && record.size() < Protocol.PAGE_BYTES) {
      int id = in.number();
      WalRecords.series(record, id, local.head().labels(id));
    }
    out.raw(record.array(), 0, record.size());
  }

  private CopyPlan plan(CopyRequest request) throws IOException {
    local.deletions().merge(request.deletions());
    Map<String, Cursor> cursors =
        local.head().isPartial() ? new HashMap<>() : local.progress().cursors();
    cursors.put(local.name(), local.arrivals().cursor());
    // The cursors count these blocks, so whoever takes the cursors needs the blocks too.
    var sources = new LinkedHashSet<>(local.progress().neededSources());
    long from = local.arrivals().oldestSince(request.since(), settings.copyOverlap());
    if (from < Math.max(request.headStart(), local.head().start())) {
      local.alignHead(request.headStart());
    }
    long start = Math.max(request.headStart(), local.head().start());
    // Without a cursor, the requester chooses blocks by their sample counts. Those say nothing
    // about blocks that overlap, nor about a few samples that a recent partition kept here.
    long recent =
        Math.max(local.arrivals().oldest(), local.clock().millis() - RECENT_BLOCKS.toMillis());
    List<BlockInfo> blocks = blocks();
    for (BlockInfo block : blocks) {
      if (from == Long.MIN_VALUE
          ? block.maxTime() > recent || blocks.stream().filter(block::overlaps).count() > 1
          : block.maxTime() > from) {
        sources.addAll(block.sources());
      }
    }
    int endId = from == Long.MAX_VALUE ? 0 : local.head().nextSeriesId();
    return new CopyPlan(
        new HeadRange(log.streamId(), start, from, 0, endId),
        cursors,
        List.copyOf(sources),
        local.deletions().all());
  }

  private HeadPage page(HeadRange range) throws IOException, SourceException {
    checkStream(range.streamId());
    var series = new LinkedHashMap<Integer, List<Chunk>>();
    int id = range.firstId();
    for (int bytes = 0; id < range.endId() && bytes < Protocol.PAGE_BYTES; id++) {
      List<Chunk> chunks = local.head().export(id, range.start(), range.from());
      if (!chunks.isEmpty()) {
        series.put(id, chunks);
      }
      for (Chunk chunk : chunks) {
        bytes += Change.OVERHEAD_BYTES + chunk.size();
      }
    }
    if (local.head().start() > Math.max(range.start(), range.from())) {
      throw new IOException("the head was truncated during the copy");
    }
    return new HeadPage(id, series);
  }

  private List<BlockInfo> blocks() {
    return local.store().blocks().stream().map(BlockInfo::of).toList();
  }

  private FilePart file(String ulid, String name, long offset) throws IOException {
    for (Block block : local.store().blocks()) {
      if (block.folder().endsWith(ulid) && BlockInfo.of(block).files().contains(name)) {
        Path file = block.folder().resolve(name);
        boolean omitted =
            name.equals("tombstones") && !block.hasTombstones() && !Files.exists(file);
        return omitted ? new FilePart(new byte[0], 0) : part(ulid, file, offset);
      }
    }
    throw new IOException("the block was compacted or deleted");
  }

  /// The block is verified before its last file. A damaged one stays on offer, which shows peers
  /// that they lack its range. They get unreadable files, and then ask another member; an error
  /// would only be retried.
  private FilePart part(String ulid, Path file, long offset) throws IOException {
    if (offset == 0 && file.endsWith(BlockInfo.MUTABLE_FILES.getLast())) {
      verify(ulid);
    }
    if (local.integrity().isDamaged(ulid) && Files.exists(file)) {
      return FileTransfer.unreadable(offset);
    }
    try {
      return FileTransfer.read(file, offset);
    } catch (IOException e) {
      verify(ulid);
      throw e;
    }
  }

  private void verify(String ulid) throws IOException {
    if (!ulid.equals(slowlyVerified)) {
      long start = local.nanos();
      local.integrity().verify(ulid, FoundBy.PEER_REQUEST);
      if (local.nanos() - start > settings.copyTimeout().toNanos() / 2) {
        slowlyVerified = ulid;
      }
    }
  }
}
