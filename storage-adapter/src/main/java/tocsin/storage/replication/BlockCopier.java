package tocsin.storage.replication;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tocsin.durable.NewerFormatException;
import tocsin.rules.SampleCoverage;
import tocsin.storage.block.BlockFolders;
import tocsin.storage.codec.CorruptDataException;
import tocsin.storage.local.StoreSettings;
import tocsin.storage.replication.Protocol.BlockInfo;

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

/// Copies the blocks that this member lacks, newest first. Compaction merges any that overlap its
/// own.
///
/// Each member writes its own blocks, so equal samples have different block names. A peer's block
/// is copied if it may hold samples from a gap, or if it holds clearly more samples than this
/// member has for its range. If it cannot be copied or read, its range counts as missing, and the
/// other peers' blocks for that range are copied instead.
final class BlockCopier {
    private static final Logger LOG = LoggerFactory.getLogger(BlockCopier.class);

    /// An unreadable block rarely becomes readable, and each attempt downloads all of it.
    private static final Duration UNREADABLE_RETRY_INTERVAL = Duration.ofHours(1);

    private final ReentrantLock lock = new ReentrantLock();
    private final LocalReplica local;
    private final ReplicationClient client;
    private final ReplicationMetrics metrics;
    private final Map<String, List<BlockInfo>> offered = new HashMap<>();

    /// Blocks that were copied since the start.
    private final Set<String> copied = ConcurrentHashMap.newKeySet();

    /// The offered blocks whose last copy failed, and when to try each again.
    private final Map<String, Long> retryNanos = new ConcurrentHashMap<>();

    private volatile List<Wanted> wanted = List.of();

    private record Wanted(String peer, BlockInfo block, boolean clearlyMissing) {}

    BlockCopier(LocalReplica local, ReplicationClient client, ReplicationMetrics metrics) {
        this.local = local;
        this.client = client;
        this.metrics = metrics;
    }

    /// The number of time ranges to copy; several peers usually offer each.
    int pending() {
        return (int) wanted.stream().mapToLong(each -> each.block().maxTime()).distinct().count();
    }

    /// The end of the newest range for which samples are clearly missing.
    long completeSince() {
        for (Wanted each : wanted) {
            if (each.clearlyMissing()) {
                return each.block().maxTime();
            }
        }
        return SampleCoverage.ALL;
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
        if (!local.progress().neededSources().isEmpty() || !retryNanos.isEmpty()) {
            for (String peer : client.peers()) {
                review(peer);
            }
        }
    }

    private void choose() {
        lock.lock();
        try {
            List<BlockInfo> own = local.store().blocks().stream().map(BlockInfo::of).toList();
            Set<String> sources =
                    own.stream()
                            .flatMap(block -> block.sources().stream())
                            .collect(Collectors.toSet());
            Set<String> needed = local.progress().neededSources();
            needed.removeAll(sources);
            offered.keySet().retainAll(client.peers());
            List<BlockInfo> all = offered.values().stream().flatMap(List::stream).toList();
            retryNanos
                    .keySet()
                    .retainAll(all.stream().map(BlockInfo::ulid).collect(Collectors.toSet()));
            List<BlockInfo> failed =
                    all.stream()
                            .filter(block -> hasFailed(block) && !isReplaced(block, sources))
                            .toList();
            var chosen = new ArrayList<Wanted>();
            offered.forEach((peer, blocks) -> {
                for (BlockInfo block : blocks) {
                    boolean missing = SampleCounts.isMissing(block, blocks, own);
                    if (has(block, sources)
                            || (!missing && hasFailed(block) && !failed.contains(block))
                            || !isRetained(block, own)) {
                        block.sources().forEach(needed::remove);
                    } else if (failed.stream().anyMatch(block::overlaps)) {
                        chosen.add(new Wanted(peer, block, missing || hasFailed(block)));
                    } else if (missing || !Collections.disjoint(needed, block.sources())) {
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

    private boolean hasFailed(BlockInfo block) {
        return retryNanos.containsKey(block.ulid());
    }

    /// Whether this member has another peer's blocks for the range, and they hold as many samples.
    private boolean isReplaced(BlockInfo failed, Set<String> ownSources) {
        return offered.values().stream()
                .map(blocks -> blocks.stream().filter(failed::overlaps).toList())
                .anyMatch(blocks ->
                        blocks.stream().allMatch(block -> has(block, ownSources))
                                && blocks.stream().mapToLong(BlockInfo::samples).sum()
                                        >= failed.samples());
    }

    private boolean isRetained(BlockInfo block, List<BlockInfo> own) {
        StoreSettings settings = local.store().settings();
        long newerBytes =
                own.stream()
                        .filter(each -> each.minTime() >= block.maxTime())
                        .mapToLong(BlockInfo::bytes)
                        .sum();
        return block.maxTime() > local.clock().millis() - settings.retention().toMillis()
                && (settings.retentionBytes() == 0
                        || newerBytes + block.bytes() <= settings.retentionBytes());
    }

    /// Copies all wanted blocks. One thread at a time.
    void copyAll() throws IOException, InterruptedException {
        if (local.head().isPartial()) {
            return;
        }
        if (!wanted.isEmpty()) {
            choose(); // The peer of a block that waits for its retry may have left.
        }
        for (Optional<Wanted> due = next(); due.isPresent(); due = next()) {
            Wanted next = due.get();
            try {
                copy(next.peer(), next.block());
            } catch (IOException e) {
                if (!(e instanceof ReplicationClient.UnreachableException)) {
                    retryNanos.put(next.block().ulid(), local.nanos());
                }
                // The peer may have compacted the block.
                review(next.peer());
                throw e;
            } finally {
                choose();
            }
        }
    }

    /// Blocks that have failed go last and take turns, so that none holds up the others.
    private Optional<Wanted> next() {
        long now = local.nanos();
        Wanted retry = null;
        long longestDue = -1;
        for (Wanted each : wanted) {
            Long due = retryNanos.get(each.block().ulid());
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
                    offset -> client.file(peer, block.ulid(), name, offset),
                    directory.resolve(name));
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
            retryNanos.put(block.ulid(), local.nanos() + UNREADABLE_RETRY_INTERVAL.toNanos());
            return;
        }
        if (fillsGap) {
            // A third member may have had the same gap, and copies from this one.
            local.arrivals().record(block.minTime(), false);
            local.arrivals().recordSource(local.progress().cursor(peer).storeId());
        }
        retryNanos.remove(block.ulid());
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
