package tocsin.storage.local;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.storage.Ulid;
import tocsin.storage.block.Block;
import tocsin.storage.block.BlockMeta;
import tocsin.storage.local.BlockDamage.FoundBy;

/// Records which blocks of a store are damaged. Thread-safe.
///
/// 1. **Found.** The block is recorded here, which lowers the store's coverage, and only then do
///    reads skip its damaged parts. It is marked on disk, so that the next start verifies all of
///    it.
/// 2. **Waiting.** It stays in place, because it may be the best copy that there is. It is neither
///    compacted nor sent to a peer.
/// 3. **Set aside.** Once it is replaced or has expired, it moves to `damaged/`, where nothing
///    reads or deletes it.
final class DamagedBlocks {
  private static final Logger LOG = LoggerFactory.getLogger(DamagedBlocks.class);
  private static final String SET_ASIDE = "damaged";

  private final Path folder;
  private final Map<String, BlockDamage> byName = new ConcurrentSkipListMap<>();
  private final Counter setAside;

  DamagedBlocks(Path folder, PrometheusRegistry registry) {
    this.folder = folder;
    GaugeWithCallback.builder()
        .name("tocsin_storage_damaged_blocks")
        .help("Damaged blocks that have not been replaced.")
        .callback(callback -> callback.call(byName.size()))
        .register(registry);
    setAside =
        Counter.builder()
            .name("tocsin_storage_blocks_set_aside_total")
            .help("Damaged blocks moved to samples/damaged.")
            .register(registry);
  }

  static String nameOf(Block block) {
    return String.valueOf(block.folder().getFileName());
  }

  List<BlockDamage> all() {
    return byName.isEmpty() ? List.of() : List.copyOf(byName.values());
  }

  boolean contains(String name) {
    return byName.containsKey(name);
  }

  boolean contains(Block block) {
    return contains(nameOf(block));
  }

  /// Opens every block of which anything can be read, and records those that are damaged.
  List<Block> openAll() throws IOException {
    var blocks = new ArrayList<Block>();
    try (Stream<Path> all = Files.list(folder)) {
      all.filter(DamagedBlocks::isBlock)
          .sorted()
          .forEach(each -> open(each).ifPresent(blocks::add));
    }
    return blocks;
  }

  private static boolean isBlock(Path path) {
    return Ulid.is(String.valueOf(path.getFileName()))
        && Stream.of("meta.json", "index", "chunks").map(path::resolve).anyMatch(Files::exists);
  }

  private Optional<Block> open(Path path) {
    Path marker = path.resolve(Block.DAMAGE_MARKER);
    try {
      Block block = Block.open(path);
      boolean marked = Files.exists(marker);
      Optional<IOException> fault = marked ? block.verifyContents() : block.verifyStructure();
      if (fault.isPresent()) {
        return openDamaged(path, fault.get());
      }
      if (marked) {
        Files.delete(marker);
      }
      return Optional.of(block);
    } catch (IOException e) {
      return openDamaged(path, e);
    }
  }

  private Optional<Block> openDamaged(Path path, IOException fault) {
    Optional<Instant> foundAt = mark(path);
    try {
      Block block = Block.open(path);
      add(block, FoundBy.START, fault);
      return Optional.of(block);
    } catch (IOException _) {
      BlockMeta meta = metaOf(path);
      add(
          new BlockDamage(
              String.valueOf(path.getFileName()),
              meta.minTime(),
              meta.maxTime(),
              meta.stats().samples(),
              /* partlyReadable= */ false,
              FoundBy.START,
              foundAt,
              fault.toString()));
      return Optional.empty();
    }
  }

  private static BlockMeta metaOf(Path path) {
    try {
      return BlockMeta.read(path);
    } catch (IOException _) {
      String name = String.valueOf(path.getFileName());
      return new BlockMeta(
          name,
          Long.MIN_VALUE,
          Ulid.time(name),
          new BlockMeta.Stats(0, 0, 0, 0),
          BlockMeta.Origin.HEAD);
    }
  }

  void add(Block block, FoundBy foundBy, IOException fault) {
    BlockMeta meta = block.meta();
    add(
        new BlockDamage(
            nameOf(block),
            meta.minTime(),
            meta.maxTime(),
            meta.stats().samples(),
            /* partlyReadable= */ true,
            foundBy,
            mark(block.folder()),
            String.valueOf(fault.getMessage())));
    block.skipDamage();
  }

  private void add(BlockDamage damage) {
    byName.put(damage.block(), damage);
    LOG.atError()
        .addKeyValue("block", damage.block())
        .addKeyValue("until", Instant.ofEpochMilli(damage.maxTime()))
        .addKeyValue("found_by", damage.foundBy().name().toLowerCase(Locale.ROOT))
        .addKeyValue("partly_readable", damage.partlyReadable())
        .addKeyValue("err", damage.error())
        .log("A block is damaged; it will be replaced if a peer has its samples");
  }

  /// Returns when the block was first marked.
  private static Optional<Instant> mark(Path block) {
    Path marker = block.resolve(Block.DAMAGE_MARKER);
    try {
      if (!Files.exists(marker)) {
        Files.createFile(marker);
      }
      return Optional.of(Files.getLastModifiedTime(marker).toInstant());
    } catch (IOException e) {
      LOG.atWarn().addKeyValue("err", e).log("Marking a damaged block failed");
      return Optional.empty();
    }
  }

  /// Moves a block's directory out of the store. It counts as damaged until [#forget].
  void moveAside(String name) throws IOException {
    if (!Files.exists(folder.resolve(name))) {
      return;
    }
    Path target = Files.createDirectories(folder.resolve(SET_ASIDE)).resolve(name);
    for (int copy = 2; Files.exists(target); copy++) {
      target = target.resolveSibling(name + "." + copy);
    }
    Files.move(folder.resolve(name), target, StandardCopyOption.ATOMIC_MOVE);
    setAside.inc();
    LOG.atWarn()
        .addKeyValue("directory", target)
        .log("A damaged block was set aside; delete it when you no longer need it");
  }

  void forget(String name) {
    byName.remove(name);
  }
}
