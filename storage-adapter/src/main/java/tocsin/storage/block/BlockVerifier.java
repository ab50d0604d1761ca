package tocsin.storage.block;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.LongSummaryStatistics;
import org.roaringbitmap.RoaringBitmap;
import tocsin.storage.Ulid;
import tocsin.storage.block.IndexWriter.ChunkRef;
import tocsin.storage.codec.CorruptDataException;

/// Verifies the files of a block. `meta.json` has no checksum, so it is compared with the others.
final class BlockVerifier {
  private static final long MINUTE = Duration.ofMinutes(1).toMillis();

  /// How much of a block is verified.
  enum Depth {
    STRUCTURE,
    CONTENTS
  }

  private BlockVerifier() {}

  /// @throws CorruptDataException if the block is damaged
  static void verify(Path block, Depth depth) throws IOException {
    try {
      BlockMeta meta = BlockMeta.read(block);
      var _ = tombstones(block, meta);
      BlockIndex index = BlockIndex.open(new Mapped(block.resolve("index")));
      index.verifyTables();
      RoaringBitmap series = index.all();
      if (depth == Depth.CONTENTS) {
        index.verifyPostings();
      } else if (!series.isEmpty()) {
        // Their chunks are at the two ends of the chunk files.
        series = RoaringBitmap.bitmapOf(series.first(), series.last());
      }
      verifyChunks(block, index, series);
      if (!fits(block, meta, times(index, hasUsualEnd(block, meta) ? series : index.all()))) {
        throw new CorruptDataException(
            block.resolve("meta.json") + ": the time range does not match the samples");
      }
    } catch (NoSuchFileException e) {
      throw new CorruptDataException(e.getFile() + ": the file is missing", e);
    } catch (InternalError e) {
      throw fault(block, e);
    }
  }

  /// The JVM reports a bad sector or a truncation under a mapping as an [InternalError].
  static CorruptDataException fault(Path block, Throwable cause) {
    return cause instanceof CorruptDataException corrupt
        ? corrupt
        : new CorruptDataException(block + ": " + cause.getMessage(), cause);
  }

  private static void verifyChunks(Path block, BlockIndex index, RoaringBitmap series)
      throws IOException {
    ChunkReader chunks = ChunkReader.open(block);
    for (int id : series) {
      for (ChunkRef place : index.chunks(id, Long.MIN_VALUE, Long.MAX_VALUE)) {
        var _ = chunks.read(place.ref());
      }
    }
  }

  /// Reads the tombstones, whose file must exist if `meta` counts any.
  static Tombstones tombstones(Path block, BlockMeta meta) throws IOException {
    Path file = block.resolve(Tombstones.FILE);
    if (meta.stats().tombstones() > 0 && !Files.exists(file)) {
      throw new NoSuchFileException(file.toString());
    }
    return Tombstones.read(block);
  }

  /// Reads `meta.json`, and takes what is wrong with it from the index.
  ///
  /// @throws CorruptDataException if the index has no readable series
  static BlockMeta recoverMeta(Path block, BlockIndex index) throws CorruptDataException {
    LongSummaryStatistics times = times(index, index.all());
    if (times.getCount() == 0) {
      throw new CorruptDataException(block + ": no series can be read");
    }
    String name = String.valueOf(block.getFileName());
    try {
      BlockMeta meta = BlockMeta.read(block);
      return fits(block, meta, times)
          ? meta
          : new BlockMeta(name, times.getMin(), times.getMax() + 1, meta.stats(), meta.origin());
    } catch (IOException _) {
      return new BlockMeta(
          name,
          times.getMin(),
          times.getMax() + 1,
          new BlockMeta.Stats(0, 0, 0, 0),
          new BlockMeta.Origin(1, List.of(name), List.of()));
    }
  }

  private static boolean fits(Path block, BlockMeta meta, LongSummaryStatistics times) {
    return times.getCount() == 0
        || (meta.minTime() <= times.getMin()
            && times.getMax() <= meta.maxTime()
            && (hasUsualEnd(block, meta) || meta.maxTime() - times.getMax() <= 60 * MINUTE));
  }

  /// A store rejects samples before the end of its blocks, so an end in the future must not go
  /// unnoticed. One wrong bit never turns a whole minute into another.
  private static boolean hasUsualEnd(Path block, BlockMeta meta) {
    String name = String.valueOf(block.getFileName());
    return meta.maxTime() % MINUTE == 0 || !Ulid.is(name) || meta.maxTime() <= Ulid.time(name);
  }

  /// The first and last times of the chunks of these series.
  private static LongSummaryStatistics times(BlockIndex index, RoaringBitmap series) {
    var times = new LongSummaryStatistics();
    for (int id : series) {
      try {
        for (ChunkRef place : index.chunks(id, Long.MIN_VALUE, Long.MAX_VALUE)) {
          times.accept(place.minTime());
          times.accept(place.maxTime());
        }
      } catch (CorruptDataException _) {
        // No read returns samples of this series.
      }
    }
    return times;
  }
}
