package tocsin.storage.local;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tocsin.labels.Labels;
import tocsin.storage.block.Block;
import tocsin.storage.block.BlockFolders;
import tocsin.storage.block.Compaction;
import tocsin.storage.codec.CorruptDataException;
import tocsin.storage.head.HeadCut;
import tocsin.storage.match.ValueTest;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import java.util.function.Supplier;

/// The blocks of a store, as an immutable list that one thread at a time replaces.
final class Blocks {
    private static final Logger LOG = LoggerFactory.getLogger(Blocks.class);
    private static final int STEPS = 10;

    private final Path folder;
    private final AtomicReference<List<Block>> current = new AtomicReference<>(List.of());
    private final Set<String> unreadable = new HashSet<>();
    private final Set<Path> obsolete = new LinkedHashSet<>();
    private final Counter compactions;
    private final Counter failedCompactions;
    private final Counter timeDeletions;
    private final Counter sizeDeletions;

    Blocks(Path folder, PrometheusRegistry registry) {
        this.folder = folder;
        compactions =
                counter(
                        registry,
                        "prometheus_tsdb_compactions_total",
                        "Blocks written and merged.");
        failedCompactions =
                counter(
                        registry,
                        "prometheus_tsdb_compactions_failed_total",
                        "Compactions that failed.");
        timeDeletions =
                counter(
                        registry,
                        "prometheus_tsdb_time_retentions_total",
                        "Blocks deleted because they are older than the retention.");
        sizeDeletions =
                counter(
                        registry,
                        "prometheus_tsdb_size_retentions_total",
                        "Blocks deleted because the retention size was exceeded.");
        gauge(registry, "prometheus_tsdb_blocks_loaded", "Blocks.", () -> current.get().size());
        gauge(
                registry,
                "prometheus_tsdb_storage_blocks_bytes",
                "Total size of all blocks.",
                this::bytes);
    }

    private static Counter counter(PrometheusRegistry registry, String name, String help) {
        return Counter.builder().name(name).help(help).register(registry);
    }

    private static void gauge(
            PrometheusRegistry registry, String name, String help, Supplier<Number> value) {
        GaugeWithCallback.builder()
                .name(name)
                .help(help)
                .callback(callback -> callback.call(value.get().doubleValue()))
                .register(registry);
    }

    private long bytes() {
        return current.get().stream().mapToLong(Block::bytes).sum();
    }

    /// Opens the blocks in the directory. A damaged block is logged, skipped and left on disk.
    void load() throws IOException {
        var blocks = new ArrayList<Block>();
        for (Path each : BlockFolders.list(folder)) {
            try {
                blocks.add(Block.open(each));
            } catch (IOException e) {
                LOG.atError().addKeyValue("block", each).log("Skipping an unreadable block", e);
            }
        }
        put(withoutParents(blocks));
    }

    /// Removes blocks that were compacted but not yet deleted.
    private List<Block> withoutParents(List<Block> blocks) {
        var replaced = new HashSet<String>();
        for (Block block : blocks) {
            block.meta().origin().parents().forEach(parent -> replaced.add(parent.ulid()));
        }
        var left = new ArrayList<Block>();
        for (Block block : blocks) {
            if (replaced.contains(block.meta().ulid())) {
                obsolete.add(block.folder());
            } else {
                left.add(block);
            }
        }
        return left;
    }

    /// Deletes the directories of obsolete blocks. The next call retries failures.
    void deleteObsolete() throws IOException {
        for (Path each : List.copyOf(obsolete)) {
            if (Files.exists(each)) {
                BlockFolders.delete(each);
            }
            obsolete.remove(each);
        }
    }

    private void put(List<Block> blocks) {
        var sorted = new ArrayList<>(blocks);
        sorted.sort(Comparator.comparingLong(block -> block.meta().minTime()));
        current.set(List.copyOf(sorted));
    }

    List<Block> all() {
        return current.get();
    }

    /// The blocks that may hold samples in a range, the oldest first.
    List<Block> overlapping(long fromExclusive, long toInclusive) {
        List<Block> all = current.get();
        return all.isEmpty()
                ? all
                : all.stream()
                        .filter(block ->
                                block.meta().maxTime() - 1 > fromExclusive
                                        && block.meta().minTime() <= toInclusive)
                        .toList();
    }

    /// The exclusive end of the newest block; `Long.MIN_VALUE` if there is none.
    long end() {
        return current.get().stream()
                .mapToLong(block -> block.meta().maxTime())
                .max()
                .orElse(Long.MIN_VALUE);
    }

    Block add(Path folderOfBlock) throws IOException {
        compactions.inc();
        var blocks = new ArrayList<>(current.get());
        Block added = Block.open(folderOfBlock);
        blocks.add(added);
        put(blocks);
        return added;
    }

    /// Runs a limited number of compactions, leaving the rest for the next call.
    void compact(long blockRangeMillis, long largestMillis, Supplier<String> names)
            throws IOException {
        var ranges = new ArrayList<Long>();
        for (long range = blockRangeMillis; range <= largestMillis; range *= 3) {
            ranges.add(range);
        }
        for (int i = 0; i < STEPS; i++) {
            List<Block> mergeable =
                    current.get().stream()
                            .filter(block -> !unreadable.contains(block.meta().ulid()))
                            .toList();
            List<Block> group = Compaction.plan(mergeable, ranges);
            if (group.isEmpty()) {
                return;
            }
            try {
                replace(group, Compaction.merge(folder, names.get(), group));
            } catch (CorruptDataException e) {
                // A retry would fail for ever and block all other compactions.
                failedCompactions.inc();
                group.forEach(block -> unreadable.add(block.meta().ulid()));
                LOG.atError()
                        .addKeyValue("blocks", group.size())
                        .log("Compaction failed; the damaged blocks will not be compacted", e);
            } catch (IOException e) {
                failedCompactions.inc();
                throw e;
            }
        }
    }

    /// Deletes the samples of a range of the series that pass all tests.
    int delete(List<ValueTest> tests, long from, long to) throws IOException {
        int count = 0;
        for (Block block : overlapping(from == Long.MIN_VALUE ? from : from - 1, to)) {
            count += block.delete(tests, from, to);
        }
        return count;
    }

    /// Deletes the samples in `[from, to)` for which the head has a newer value. Blocks that
    /// overlap have no order, so this must precede the writing of that value to a block.
    void deleteReplaced(HeadCut head, long from, long to) throws IOException {
        List<Block> older = overlapping(from - 1, to - 1);
        Map<Labels, LongPredicate> replaced =
                older.isEmpty() ? Map.of() : head.outOfOrder(from, to);
        if (replaced.isEmpty()) {
            return;
        }
        for (Block block : older) {
            try {
                block.deleteSamples(replaced);
            } catch (CorruptDataException e) {
                // A retry would fail for ever, and the head would never be truncated.
                LOG.atError()
                        .addKeyValue("block", block.meta().ulid())
                        .log("A damaged block will keep samples that were replaced", e);
            }
        }
    }

    /// Rewrites the blocks that have tombstones.
    void cleanTombstones(Supplier<String> names) throws IOException {
        for (Block block : current.get()) {
            if (block.hasTombstones()) {
                replace(List.of(block), Compaction.rewrite(folder, names.get(), block));
            }
        }
    }

    private void replace(List<Block> group, Optional<Path> merged) throws IOException {
        var blocks = new ArrayList<>(current.get());
        blocks.removeAll(group);
        if (merged.isPresent()) {
            blocks.add(Block.open(merged.get()));
        }
        put(blocks);
        compactions.inc();
        LOG.atInfo().addKeyValue("blocks", group.size()).log("Blocks compacted");
        group.forEach(block -> obsolete.add(block.folder()));
        deleteObsolete();
    }

    /// Applies time retention, then size retention.
    ///
    /// @param expired receives the end of each block that can no longer be read
    void retain(long oldestMillis, long maxBytes, LongConsumer expired) throws IOException {
        var kept = new ArrayList<Block>();
        long bytes = 0;
        boolean full = false;
        for (Block block : current.get().reversed()) {
            bytes += block.bytes();
            full |= maxBytes > 0 && bytes > maxBytes;
            boolean old = block.meta().maxTime() <= oldestMillis;
            if (!old && !full) {
                kept.add(block);
                continue;
            }
            (old ? timeDeletions : sizeDeletions).inc();
            LOG.atInfo()
                    .addKeyValue("block", block.meta().ulid())
                    .addKeyValue("why", old ? "retention time exceeded" : "retention size exceeded")
                    .log("Block deleted");
        }
        List<Block> before = current.get();
        if (kept.size() < before.size()) {
            put(kept);
            for (Block block : before) {
                if (!kept.contains(block)) {
                    expired.accept(block.meta().maxTime());
                    obsolete.add(block.folder());
                }
            }
            deleteObsolete();
        }
    }
}
