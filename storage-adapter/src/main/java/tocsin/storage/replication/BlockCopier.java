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
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;

/// Copies the blocks that this member lacks, newest first. Compaction merges any that overlap its
/// own.
///
/// Each member writes its own blocks, so equal samples have different block names. A peer's block
/// is copied if it may hold samples from a gap, or if it holds clearly more samples than this
/// member has for its range.
final class BlockCopier {
    private static final Logger LOG = LoggerFactory.getLogger(BlockCopier.class);

    private final ReentrantLock lock = new ReentrantLock();
    private final LocalReplica local;
    private final ReplicationClient client;
    private final Map<String, List<BlockInfo>> offered = new HashMap<>();

    /// Blocks that were copied, or found to be unusable, since the start.
    private final Set<String> handled = ConcurrentHashMap.newKeySet();

    private volatile List<Wanted> wanted = List.of();

    private record Wanted(String peer, BlockInfo block, boolean clearlyMissing) {}

    BlockCopier(LocalReplica local, ReplicationClient client) {
        this.local = local;
        this.client = client;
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
            var chosen = new ArrayList<Wanted>();
            offered.forEach((peer, blocks) -> {
                for (BlockInfo block : blocks) {
                    boolean missing = SampleCounts.isMissing(block, blocks, own);
                    if (handled.contains(block.ulid())
                            || sources.containsAll(block.sources())
                            || !isRetained(block, own)) {
                        block.sources().forEach(needed::remove);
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
        for (List<Wanted> left = wanted; !left.isEmpty(); left = wanted) {
            Wanted next = left.getFirst();
            try {
                copy(next.peer(), next.block());
            } catch (IOException e) {
                // The peer may have compacted the block.
                review(next.peer());
                throw e;
            } finally {
                choose();
            }
        }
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
        List<DeleteRequest> deletions = local.deletions().all();
        for (String name : block.files()) {
            FileTransfer.download(
                    offset -> client.file(peer, block.ulid(), name, offset),
                    directory.resolve(name));
        }
        try {
            local.store().install(directory);
        } catch (CorruptDataException | NewerFormatException e) {
            LOG.atError()
                    .addKeyValue("peer", peer)
                    .addKeyValue("block", block.ulid())
                    .addKeyValue("err", e)
                    .log("A peer's block cannot be read and will be skipped");
            BlockFolders.remove(directory);
        }
        handled.add(block.ulid());
        local.deletions().repeatSince(deletions);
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
