package tocsin.storage.block;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import tocsin.labels.Labels;
import tocsin.storage.block.IndexWriter.ChunkRef;
import tocsin.storage.chunk.Chunk;

/// Writes a block to a temporary directory and renames it when it is complete. The next start
/// removes what a crash leaves behind.
public final class BlockWriter implements AutoCloseable {
  /// The suffix of directories that are being written.
  public static final String DRAFT = ".tmp-for-creation";

  private final Path folder;
  private final Path draft;
  private final Path place;
  private final String ulid;
  private final ChunkFiles chunks;
  private final IndexWriter index;
  private long samples;
  private long series;
  private long chunkCount;
  private long minTime = Long.MAX_VALUE;
  private long maxTime = Long.MIN_VALUE;

  /// Starts a block.
  ///
  /// @param folder the parent directory of all blocks
  /// @param sortedSymbols all label names and values, in byte order
  public BlockWriter(Path folder, String ulid, Collection<String> sortedSymbols)
      throws IOException {
    this.folder = folder;
    this.ulid = ulid;
    this.place = folder.resolve(ulid);
    this.draft = folder.resolve(ulid + DRAFT);
    BlockFolders.remove(draft);
    Files.createDirectories(draft);
    this.chunks = new ChunkFiles(draft);
    this.index = new IndexWriter(draft, sortedSymbols);
  }

  /// Returns the block if an earlier attempt failed only after renaming it. Such a block is
  /// complete, but its directory entry may not be durable yet.
  ///
  /// @throws IOException if syncing the directory fails again
  public static Optional<Path> placed(Path folder, String ulid) throws IOException {
    Path place = folder.resolve(ulid);
    if (!Files.exists(place)) {
      return Optional.empty();
    }
    BlockFolders.sync(folder);
    return Optional.of(place);
  }

  /// Adds a series with chunks in order of time; series come in order of labels.
  public void add(Labels labels, List<Chunk> of) throws IOException {
    if (of.isEmpty()) {
      return;
    }
    var places = new ArrayList<ChunkRef>(of.size());
    for (Chunk chunk : of) {
      places.add(new ChunkRef(chunk.minTime(), chunk.maxTime(), chunks.add(chunk)));
      samples += chunk.count();
      minTime = Math.min(minTime, chunk.minTime());
      maxTime = Math.max(maxTime, chunk.maxTime());
    }
    chunkCount += of.size();
    series++;
    index.series(labels, places);
  }

  /// Whether nothing was added.
  public boolean isEmpty() {
    return series == 0;
  }

  /// Completes the block and gives it its final name.
  ///
  /// @param from the start of its range, which may be wider than its samples
  /// @return its directory
  public Path finish(long from, long to, BlockMeta.Origin origin) throws IOException {
    chunks.finish();
    index.finish();
    var stats = new BlockMeta.Stats(samples, series, chunkCount, 0);
    List<String> sources = origin.sources().isEmpty() ? List.of(ulid) : origin.sources();
    var meta =
        new BlockMeta(
            ulid,
            Math.min(from, minTime),
            Math.max(to, maxTime + 1),
            stats,
            new BlockMeta.Origin(origin.level(), sources, origin.parents()));
    Tombstones.NONE.write(draft);
    meta.write(draft);
    close();
    BlockFolders.sync(draft);
    Files.move(draft, place, StandardCopyOption.ATOMIC_MOVE);
    BlockFolders.sync(folder);
    return place;
  }

  @Override
  public void close() throws IOException {
    chunks.close();
    index.close();
  }

  /// Deletes the unfinished block.
  public void discard() throws IOException {
    close();
    BlockFolders.remove(draft);
  }
}
