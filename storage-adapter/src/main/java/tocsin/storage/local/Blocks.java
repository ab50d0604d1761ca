package tocsin.storage.local;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.labels.Labels;
import tocsin.storage.block.Block;
import tocsin.storage.block.BlockFolders;
import tocsin.storage.block.BlockWriter;
import tocsin.storage.block.Compaction;
import tocsin.storage.codec.CorruptDataException;
import tocsin.storage.head.HeadCut;
import tocsin.storage.local.BlockDamage.FoundBy;
import tocsin.storage.match.ValueTest;

/// The blocks of a store, as an immutable list that one thread at a time replaces.
final class Blocks {
  private static final Logger LOG = LoggerFactory.getLogger(Blocks.class);
  private static final int STEPS = 10;

  private final Path folder;
  private final AtomicReference<List<Block>> current = new AtomicReference<>(List.of());
  private final Set<String> unreadable = new HashSet<>();
  private final Set<Path> obsolete = new LinkedHashSet<>();
  private final DamagedBlocks damaged;

  /// Held to record damage and to replace the list, so that a block that has left is not recorded.
  private final ReentrantLock listing = new ReentrantLock();

  private int nextChecked;
  private final Counter compactions;
  private final Counter failedCompactions;
  private final Counter timeDeletions;
  private final Counter sizeDeletions;

  Blocks(Path folder, PrometheusRegistry registry) {
    this.folder = folder;
    damaged = new DamagedBlocks(folder, registry);
    compactions =
        counter(registry, "prometheus_tsdb_compactions_total", "Blocks written and merged.");
    failedCompactions =
        counter(registry, "prometheus_tsdb_compactions_failed_total", "Compactions that failed.");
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
        registry, "prometheus_tsdb_storage_blocks_bytes", "Total size of all blocks.", this::bytes);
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

  /// Opens the blocks of a store, which handles damage as [DamagedBlocks] describes.
  void load() throws IOException {
    put(withoutParents(damaged.openAll().stream().map(this::watched).toList()));
  }

  /// Opens the blocks of another process. One that does not open is logged and skipped, and reads
  /// fail on any other damage.
  void loadReadOnly() throws IOException {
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

  private Block watched(Block block) {
    block.whenDamaged(fault -> report(block, FoundBy.READ, fault));
    return block;
  }

  private void report(Block block, FoundBy foundBy, IOException fault) {
    listing.lock();
    try {
      if (current.get().contains(block) && !damaged.contains(block)) {
        damaged.add(block, foundBy, fault);
      }
    } finally {
      listing.unlock();
    }
  }

  List<BlockDamage> damaged() {
    return damaged.all();
  }

  Optional<Block> named(String name) {
    return current.get().stream().filter(block -> block.folder().endsWith(name)).findFirst();
  }

  /// Records the damage in these blocks, and returns whether all are intact. Any thread may call
  /// it.
  boolean verify(List<Block> blocks, FoundBy occasion) throws IOException {
    for (Block block : blocks) {
      if (!damaged.contains(block)) {
        block.verifyContents().ifPresent(fault -> report(block, occasion, fault));
      }
    }
    return blocks.stream().noneMatch(damaged::contains);
  }

  /// Checks the structure of one block, taking turns.
  void checkNext() throws IOException {
    List<Block> all = current.get();
    if (!all.isEmpty()) {
      nextChecked = (nextChecked + 1) % all.size();
      Block block = all.get(nextChecked);
      if (!damaged.contains(block)) {
        block.verifyStructure().ifPresent(fault -> report(block, FoundBy.PERIODIC_CHECK, fault));
      }
    }
  }

  /// Verifies a downloaded block and adds it, in place of a damaged one of the same name.
  ///
  /// @param changed receives its start once it is readable, and before the store counts as complete
  Block install(Path downloaded, LongConsumer changed) throws IOException {
    String name = String.valueOf(downloaded.getFileName());
    if (!damaged.contains(name)) {
      Block added = add(BlockFolders.install(downloaded, folder));
      changed.accept(added.meta().minTime());
      return added;
    }
    // Only a verified copy may displace the block. The next start removes this directory.
    Path staging = folder.resolve(name + BlockWriter.DRAFT);
    try {
      Path verified = BlockFolders.install(downloaded, Files.createDirectories(staging));
      damaged.moveAside(name);
      Files.move(verified, folder.resolve(name), StandardCopyOption.ATOMIC_MOVE);
    } finally {
      BlockFolders.remove(staging);
    }
    obsolete.remove(folder.resolve(name));
    Block copy = watched(Block.open(BlockWriter.placed(folder, name).orElseThrow()));
    swap(named(name).stream().toList(), List.of(copy));
    changed.accept(copy.meta().minTime());
    damaged.forget(name);
    return copy;
  }

  /// Removes a damaged block whose range others cover. Unless they were made from it, it may have
  /// samples that they lack, so what is readable goes to a new block.
  void setAside(String name, Supplier<String> names, LongConsumer changed) throws IOException {
    Optional<Block> block = named(name);
    if (block.isPresent()) {
      Optional<Path> rest =
          isInIntactBlocks(block.get())
              ? Optional.empty()
              : block.get().salvage(folder, names.get());
      swap(List.of(block.get()), opened(rest));
      changed.accept(block.get().meta().minTime());
    }
    damaged.moveAside(name);
    damaged.forget(name);
  }

  private boolean isInIntactBlocks(Block block) {
    List<String> sources = block.meta().sources();
    return !sources.isEmpty()
        && intact(current.get())
            .flatMap(each -> each.meta().sources().stream())
            .collect(Collectors.toSet())
            .containsAll(sources);
  }

  private Stream<Block> intact(List<Block> blocks) {
    return blocks.stream().filter(block -> !damaged.contains(block));
  }

  private List<Block> opened(Optional<Path> written) throws IOException {
    return written.isPresent() ? List.of(watched(Block.open(written.get()))) : List.of();
  }

  private void swap(List<Block> removed, List<Block> added) {
    var blocks = new ArrayList<>(current.get());
    blocks.removeAll(removed);
    blocks.addAll(added);
    put(blocks);
  }

  /// Removes blocks that were compacted into an intact one, but not yet deleted.
  private List<Block> withoutParents(List<Block> blocks) {
    var replaced = new HashSet<String>();
    for (Block block : intact(blocks).toList()) {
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

  /// Deletes the directories of obsolete blocks, but sets damaged ones aside. The next call retries
  /// failures.
  void deleteObsolete() throws IOException {
    for (Path each : List.copyOf(obsolete)) {
      String name = String.valueOf(each.getFileName());
      if (damaged.contains(name)) {
        try {
          damaged.moveAside(name);
        } catch (IOException e) {
          // On a full disk, this must not keep retention from freeing space.
          LOG.atWarn()
              .addKeyValue("block", name)
              .addKeyValue("err", e)
              .log("Setting a damaged block aside failed; it will be retried");
          continue;
        }
        damaged.forget(name);
      } else if (Files.exists(each)) {
        BlockFolders.delete(each);
      }
      obsolete.remove(each);
    }
  }

  private void put(List<Block> blocks) {
    var sorted = new ArrayList<>(blocks);
    sorted.sort(Comparator.comparingLong(block -> block.meta().minTime()));
    listing.lock();
    try {
      current.set(List.copyOf(sorted));
    } finally {
      listing.unlock();
    }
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
                block.meta().maxTime() - 1 > fromExclusive && block.meta().minTime() <= toInclusive)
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
    Block added = watched(Block.open(folderOfBlock));
    swap(List.of(), List.of(added));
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
      List<Block> group = plan(ranges);
      if (group.isEmpty()) {
        return;
      }
      try {
        if (verify(group, FoundBy.COMPACTION)) {
          replace(group, Compaction.merge(folder, names.get(), group));
        } else {
          failedCompactions.inc();
        }
      } catch (CorruptDataException e) {
        // A retry would fail for ever and block all other compactions.
        failedCompactions.inc();
        if (group.stream().noneMatch(damaged::contains)) {
          group.forEach(block -> unreadable.add(block.meta().ulid()));
        }
        LOG.atError()
            .addKeyValue("blocks", group.size())
            .log("Compaction failed; the unreadable blocks will not be compacted", e);
      } catch (IOException e) {
        failedCompactions.inc();
        throw e;
      }
    }
  }

  /// Merges nothing across a damaged block, because peers would take the result for a copy of it.
  private List<Block> plan(List<Long> ranges) {
    var mergeable = new ArrayList<>(intact(current.get()).toList());
    mergeable.removeIf(block -> unreadable.contains(block.meta().ulid()));
    List<Block> group = Compaction.plan(mergeable, ranges);
    while (!group.isEmpty() && spansDamage(group)) {
      mergeable.removeAll(group);
      group = Compaction.plan(mergeable, ranges);
    }
    return group;
  }

  private boolean spansDamage(List<Block> group) {
    long from = group.getFirst().meta().minTime();
    long to = group.getLast().meta().maxTime();
    return damaged.all().stream().anyMatch(damage -> damage.overlaps(from, to));
  }

  /// Deletes the samples of a range of the series that pass all tests.
  int delete(List<ValueTest> tests, long from, long to) throws IOException {
    int count = 0;
    for (Block block : overlapping(from == Long.MIN_VALUE ? from : from - 1, to)) {
      count += block.delete(tests, from, to);
    }
    return count;
  }

  /// Deletes the samples in `[from, to)` for which the head has a newer value. Blocks that overlap
  /// have no order, so this must precede the writing of that value to a block.
  void deleteReplaced(HeadCut head, long from, long to) throws IOException {
    List<Block> older = overlapping(from - 1, to - 1);
    Map<Labels, LongPredicate> replaced = older.isEmpty() ? Map.of() : head.outOfOrder(from, to);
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

  /// Rewrites the intact blocks that have tombstones.
  void cleanTombstones(Supplier<String> names) throws IOException {
    for (Block block : current.get()) {
      if (block.hasTombstones() && verify(List.of(block), FoundBy.COMPACTION)) {
        replace(List.of(block), Compaction.rewrite(folder, names.get(), block));
      }
    }
  }

  private void replace(List<Block> group, Optional<Path> merged) throws IOException {
    swap(group, opened(merged));
    compactions.inc();
    LOG.atInfo().addKeyValue("blocks", group.size()).log("Blocks compacted");
    group.forEach(block -> obsolete.add(block.folder()));
    deleteObsolete();
  }

  /// Applies time retention, then size retention.
  ///
  /// @param expired receives each block that is deleted, while its files still exist
  void retain(Retention.Horizon horizon, Consumer<Block> expired) throws IOException {
    var kept = new ArrayList<Block>();
    long bytes = 0;
    boolean full = false;
    long expiredThrough = horizon.oldest();
    for (Block block : current.get().reversed()) {
      // Counted beside its replacement, a damaged block would push out intact ones.
      bytes += damaged.contains(block) ? 0 : block.bytes();
      full |= horizon.isExcess(block.meta().maxTime(), bytes);
      boolean old = horizon.isOld(block.meta().maxTime());
      if (!old && !full) {
        kept.add(block);
        continue;
      }
      expiredThrough = Math.max(expiredThrough, block.meta().maxTime());
      if (damaged.contains(block)) {
        continue;
      }
      (old ? timeDeletions : sizeDeletions).inc();
      LOG.atInfo()
          .addKeyValue("block", block.meta().ulid())
          .addKeyValue("reason", old ? "retention time exceeded" : "retention size exceeded")
          .log("Block deleted");
    }
    List<Block> before = current.get();
    if (kept.size() < before.size()) {
      put(kept);
      for (Block block : before) {
        if (!kept.contains(block)) {
          expired.accept(block);
          obsolete.add(block.folder());
        }
      }
    }
    for (BlockDamage damage : damaged.all()) {
      if (!damage.partlyReadable() && damage.maxTime() <= expiredThrough) {
        obsolete.add(folder.resolve(damage.block()));
      }
    }
    deleteObsolete();
  }
}
