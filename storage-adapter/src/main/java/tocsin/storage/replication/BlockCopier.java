package tocsin.storage.replication;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.durable.NewerFormatException;
import tocsin.storage.block.BlockFolders;
import tocsin.storage.codec.CorruptDataException;
import tocsin.storage.local.BlockDamage;
import tocsin.storage.local.Retention;
import tocsin.storage.replication.Protocol.BlockInfo;

/// Copies the blocks that this member lacks, newest first. Compaction merges any that overlap its
/// own.
///
/// Each member writes its own blocks, so equal samples have different block names. A peer's block
/// is copied if it may hold samples from a gap, or if it holds clearly more samples than this
/// member has for its range. If it cannot be copied or read, the other peers' blocks for that range
/// are copied instead.
///
/// The range of a damaged local block is copied likewise. That block is set aside once this member
/// has all of one peer's blocks for the range, and they are enough to replace it.
final class BlockCopier {
  private static final Logger LOG = LoggerFactory.getLogger(BlockCopier.class);

  /// An unreadable block rarely becomes readable, and each attempt downloads all of it.
  private static final Duration UNREADABLE_RETRY_INTERVAL = Duration.ofHours(1);

  private final ReentrantLock lock = new ReentrantLock();
  private final LocalReplica local;
  private final ReplicationClient client;
  private final ReplicationMetrics metrics;
  private final Map<String, List<BlockInfo>> offered = new HashMap<>();

  /// Blocks that were copied since the start, or since damage was last found.
  private final Set<String> copied = ConcurrentHashMap.newKeySet();

  /// The offered blocks whose last copy failed, and when to try each again.
  private final Map<Offer, Long> retryNanos = new ConcurrentHashMap<>();

  private volatile List<Wanted> wanted = List.of();

  /// The damaged blocks for which the peers have been asked.
  private volatile List<BlockDamage> reviewed = List.of();

  /// The damaged blocks that can be set aside.
  private volatile List<BlockDamage> repaired = List.of();

  /// One peer's copy of a block may be damaged, and another's intact.
  private record Offer(String peer, String ulid) {}

  private record Wanted(String peer, BlockInfo block, boolean clearlyMissing) {
    Offer offer() {
      return new Offer(peer, block.ulid());
    }
  }

  BlockCopier(LocalReplica local, ReplicationClient client, ReplicationMetrics metrics) {
    this.local = local;
    this.client = client;
    this.metrics = metrics;
  }

  /// The number of time ranges to copy; several peers usually offer each.
  int pending() {
    return (int) wanted.stream().mapToLong(each -> each.block().maxTime()).distinct().count();
  }

  /// Whether [#copyAll] has anything to do.
  boolean hasWork() {
    return !wanted.isEmpty()
        || !repaired.isEmpty()
        || !reviewed.equals(local.integrity().damaged());
  }

  /// The end of the newest range for which samples are damaged or clearly missing.
  long completeSince() {
    long intactSince = local.integrity().completeSince();
    for (Wanted each : wanted) {
      if (each.clearlyMissing()) {
        return Math.max(intactSince, each.block().maxTime());
      }
    }
    return intactSince;
  }

  /// Compares a peer's blocks with the local ones.
  void review(String peer) throws IOException, InterruptedException {
    long headStart = local.head().start();
    local.alignHead(headStart);
    List<BlockInfo> blocks =
        client.blocks(peer).stream().filter(block -> block.maxTime() <= headStart).toList();
    lock.lock();
    try {
      offered.put(peer, blocks);
      choose();
    } finally {
      lock.unlock();
    }
  }

  /// Looks for blocks that are needed or have failed. Another peer may have copied them since.
  void reviewIfNeeded() throws IOException, InterruptedException {
    if (!local.progress().neededSources().isEmpty()
        || !retryNanos.isEmpty()
        || !reviewed.isEmpty()) {
      reviewAll();
    }
  }

  /// A peer that fails does not keep the others from being asked.
  private void reviewAll() throws IOException, InterruptedException {
    IOException failure = null;
    for (String peer : client.peers()) {
      try {
        review(peer);
      } catch (IOException e) {
        failure = e;
      }
    }
    if (failure != null) {
      throw failure;
    }
  }

  private void choose() {
    lock.lock();
    try {
      List<BlockInfo> own = local.store().blocks().stream().map(BlockInfo::of).toList();
      List<BlockDamage> damaged = local.integrity().damaged();
      Set<String> sources =
          own.stream()
              .filter(
                  block -> damaged.stream().map(BlockDamage::block).noneMatch(block.ulid()::equals))
              .flatMap(block -> block.sources().stream())
              .collect(Collectors.toSet());
      Set<String> needed = local.progress().neededSources();
      needed.removeAll(sources);
      offered.keySet().retainAll(client.peers());
      List<BlockInfo> failed = failedBlocks(sources);
      repaired =
          damaged.stream()
              .filter(damage ->
                  offered.values().stream()
                      .anyMatch(blocks -> isRepairedBy(blocks, damage, own, sources)))
              .toList();
      List<BlockDamage> lacking =
          damaged.stream()
              .filter(damage -> damage.hasKnownRange() && !repaired.contains(damage))
              .toList();
      var chosen = new ArrayList<Wanted>();
      offered.forEach((peer, blocks) -> {
        for (BlockInfo block : blocks) {
          boolean missing = SampleCounts.isMissing(block, blocks, own);
          if (has(block, sources)
              || (!missing && hasFailed(peer, block) && !failed.contains(block))
              || !isRetained(block, own)) {
            block.sources().forEach(needed::remove);
          } else if (missing
              || !Collections.disjoint(needed, block.sources())
              || failed.stream().anyMatch(block::overlaps)
              || lacking.stream().anyMatch(damage -> overlap(damage, block))) {
            chosen.add(new Wanted(peer, block, missing));
          }
        }
      });
      chosen.sort(
          Comparator.<Wanted>comparingLong(each -> each.block().maxTime())
              .thenComparingLong(each -> each.block().samples())
              .reversed());
      wanted = chosen;
    } finally {
      lock.unlock();
    }
  }

  private boolean has(BlockInfo block, Set<String> ownSources) {
    return copied.contains(block.ulid()) || ownSources.containsAll(block.sources());
  }

  private boolean hasFailed(String peer, BlockInfo block) {
    return retryNanos.containsKey(new Offer(peer, block.ulid()));
  }

  /// The blocks whose copy has failed and that nothing has replaced. Forgets the failures of blocks
  /// that are no longer offered.
  private List<BlockInfo> failedBlocks(Set<String> ownSources) {
    var failed = new HashMap<Offer, BlockInfo>();
    offered.forEach((peer, blocks) ->
        blocks.forEach(block -> failed.put(new Offer(peer, block.ulid()), block)));
    retryNanos.keySet().retainAll(failed.keySet());
    failed.keySet().retainAll(retryNanos.keySet());
    return failed.values().stream().filter(block -> !isReplaced(block, ownSources)).toList();
  }

  private static boolean overlap(BlockDamage damage, BlockInfo block) {
    return damage.overlaps(block.minTime(), block.maxTime());
  }

  /// Whether this member has intact copies of one peer's blocks that replace a damaged block.
  private boolean isRepairedBy(
      List<BlockInfo> peers, BlockDamage damage, List<BlockInfo> own, Set<String> ownSources) {
    List<BlockInfo> blocks =
        peers.stream().filter(block -> overlap(damage, block) && isRetained(block, own)).toList();
    if (blocks.isEmpty()) {
      return false;
    }
    if (!damage.hasKnownRange()) {
      return blocks.stream().noneMatch(block -> SampleCounts.isMissing(block, peers, own));
    }
    return blocks.stream().allMatch(block -> ownSources.containsAll(block.sources()))
        && suffice(blocks, damage);
  }

  /// A peer may have only a part of the range. Counts show that best, unless a deletion has changed
  /// them.
  private boolean suffice(List<BlockInfo> blocks, BlockDamage damage) {
    long from =
        Math.max(
            damage.minTime(), local.clock().millis() - local.store().retention().time().toMillis());
    if (damage.samples() > 0
        && local.deletions().all().stream()
            .noneMatch(deletion -> damage.overlaps(deletion.from(), deletion.to() + 1))) {
      return SampleCounts.suffice(blocks, damage, from);
    }
    return blocks.stream().anyMatch(block -> block.minTime() <= from)
        && blocks.stream().anyMatch(block -> block.maxTime() >= damage.maxTime());
  }

  /// Whether this member has another peer's blocks for the range, and they hold as many samples.
  private boolean isReplaced(BlockInfo failed, Set<String> ownSources) {
    return offered.values().stream()
        .map(blocks -> blocks.stream().filter(failed::overlaps).toList())
        .anyMatch(blocks ->
            blocks.stream().allMatch(block -> has(block, ownSources))
                && blocks.stream().mapToLong(BlockInfo::samples).sum() >= failed.samples());
  }

  private boolean isRetained(BlockInfo block, List<BlockInfo> own) {
    Retention.Horizon horizon =
        local
            .store()
            .retention()
            .horizon(local.clock().instant(), own.stream().mapToLong(BlockInfo::bytes).sum());
    long newerBytes =
        own.stream()
            .filter(each -> each.minTime() >= block.maxTime())
            .mapToLong(BlockInfo::bytes)
            .sum();
    return !horizon.isOld(block.maxTime())
        && !horizon.isExcess(block.maxTime(), newerBytes + block.bytes());
  }

  /// Copies all wanted blocks. One thread at a time.
  void copyAll() throws IOException, InterruptedException {
    if (local.head().isPartial()) {
      return;
    }
    List<BlockDamage> damaged = local.integrity().damaged();
    boolean isNew = !reviewed.containsAll(damaged);
    reviewed = damaged;
    if (isNew) {
      copied.clear();
      reviewAll();
    }
    if (!wanted.isEmpty()) {
      choose(); // The peer of a block that waits for its retry may have left.
    }
    setAsideRepaired();
    for (Optional<Wanted> due = next(); due.isPresent(); due = next()) {
      Wanted next = due.get();
      try {
        copy(next.peer(), next.block());
      } catch (IOException e) {
        if (!(e instanceof ReplicationClient.UnreachableException)) {
          retryNanos.put(next.offer(), local.nanos());
        }
        // The peer may have compacted the block.
        review(next.peer());
        throw e;
      } finally {
        choose();
      }
      setAsideRepaired();
    }
  }

  /// After a failure, the next review tries again.
  private void setAsideRepaired() throws IOException {
    List<BlockDamage> due = repaired;
    repaired = List.of();
    for (BlockDamage damage : due) {
      local.integrity().setAside(damage, local.clock().instant());
      choose();
    }
  }

  /// Blocks that have failed go last and take turns, so that none holds up the others.
  private Optional<Wanted> next() {
    long now = local.nanos();
    Wanted retry = null;
    long longestDue = -1;
    for (Wanted each : wanted) {
      Long due = retryNanos.get(each.offer());
      if (due == null) {
        return Optional.of(each);
      }
      if (now - due > longestDue) {
        longestDue = now - due;
        retry = each;
      }
    }
    return Optional.ofNullable(retry);
  }

  private void copy(String peer, BlockInfo block) throws IOException, InterruptedException {
    Path directory = local.downloads().resolve(block.ulid());
    if (!Files.exists(directory)) {
      BlockFolders.remove(local.downloads());
      checkSpace(block);
    }
    Files.createDirectories(directory.resolve("chunks"));
    LOG.atInfo()
        .addKeyValue("peer", peer)
        .addKeyValue("block", block.ulid())
        .addKeyValue("bytes", block.bytes())
        .addKeyValue("pending_blocks", pending())
        .log("Copying a block from a peer");
    var barrier = new DeletionBarrier(peer, List.of(), local, client);
    barrier.updatePeer();
    for (String name : BlockInfo.MUTABLE_FILES) {
      Files.deleteIfExists(directory.resolve(name));
    }
    for (String name : block.files()) {
      FileTransfer.download(
          offset -> client.file(peer, block.ulid(), name, offset), directory.resolve(name));
    }
    boolean fillsGap = !Collections.disjoint(local.progress().neededSources(), block.sources());
    try {
      if (!barrier.tryStore(() -> local.store().install(directory))) {
        return; // The block is still wanted, and its download resumes.
      }
    } catch (CorruptDataException | NewerFormatException e) {
      LOG.atError()
          .addKeyValue("peer", peer)
          .addKeyValue("block", block.ulid())
          .addKeyValue("err", e)
          .log(
              "A peer's block cannot be read; its range stays missing until a peer"
                  + " has a readable one");
      metrics.unreadableBlocks.inc();
      BlockFolders.remove(directory);
      retryNanos.put(
          new Offer(peer, block.ulid()), local.nanos() + UNREADABLE_RETRY_INTERVAL.toNanos());
      return;
    }
    if (fillsGap) {
      // A third member may have had the same gap, and copies from this one.
      local.arrivals().record(block.minTime(), false);
      local.arrivals().recordSource(local.progress().cursor(peer).storeId());
    }
    retryNanos.keySet().removeIf(offer -> offer.ulid().equals(block.ulid()));
    copied.add(block.ulid());
  }

  /// Leaves as much again for compaction, so that a copy does not fill the disk that alerts need.
  private void checkSpace(BlockInfo block) throws IOException {
    long free = Files.getFileStore(local.store().settings().folder()).getUsableSpace();
    if (free < 2 * block.bytes()) {
      throw new IOException(
          "block "
              + block.ulid()
              + " needs "
              + 2 * block.bytes()
              + " free bytes, but the disk has "
              + free);
    }
  }
}
