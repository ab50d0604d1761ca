package tocsin.storage.replication;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import tocsin.storage.block.BlockMeta;

/// Ways to damage a block. Files change in place, so a running store sees it.
enum BlockFault {
  CHUNK_BIT(1),
  CHUNK_HEADER(0),
  CHUNKS_SHORT(1),
  CHUNKS_EMPTY(BlockFault.SERIES),
  CHUNKS_GONE(BlockFault.SERIES),
  INDEX_HEADER(0),
  SYMBOL_BIT(0),
  SERIES_BIT(1),
  POSTINGS_BIT(0),
  TABLE_BIT(0),
  INDEX_SHORT(0),
  INDEX_EMPTY(BlockFault.SERIES),
  INDEX_GONE(BlockFault.SERIES),
  META_SHORT(0),
  META_GONE(0),
  META_ENDS_EARLY(0),
  META_ENDS_LATE(0),
  TOMBSTONES_BIT(0),
  META_AND_INDEX_GONE(BlockFault.SERIES);

  static final int SERIES = 9;

  /// How many series lose samples if there is no other copy.
  final int lostSeries;

  BlockFault(int lostSeries) {
    this.lostSeries = lostSeries;
  }

  void applyTo(Path block) throws IOException {
    Path chunks = block.resolve("chunks/000001");
    Path index = block.resolve("index");
    Path meta = block.resolve("meta.json");
    var bytes = ByteBuffer.wrap(Files.readAllBytes(index));
    int toc = bytes.limit() - 52;
    switch (this) {
      case CHUNK_BIT -> flip(chunks, Files.size(chunks) / 2);
      case CHUNK_HEADER -> flip(chunks, 0);
      case CHUNKS_SHORT -> shorten(chunks, 9);
      case CHUNKS_EMPTY -> shorten(chunks, Files.size(chunks));
      case CHUNKS_GONE -> Files.delete(chunks);
      case INDEX_HEADER -> flip(index, 0);
      case SYMBOL_BIT -> flip(index, bytes.getLong(toc + 8) - 5);
      case SERIES_BIT -> flip(index, bytes.getLong(toc + 8) + 20);
      case POSTINGS_BIT -> flip(index, bytes.getLong(toc + 40) - 5);
      case TABLE_BIT -> flip(index, toc - 7);
      case INDEX_SHORT -> shorten(index, 100);
      case INDEX_EMPTY -> shorten(index, Files.size(index));
      case INDEX_GONE -> Files.delete(index);
      case META_SHORT -> shorten(meta, 9);
      case META_GONE -> Files.delete(meta);
      case META_ENDS_EARLY -> moveEnd(block, -10_000_000_000L);
      case META_ENDS_LATE -> moveEnd(block, 100_000_000);
      case TOMBSTONES_BIT -> flip(block.resolve("tombstones"), 7);
      case META_AND_INDEX_GONE -> {
        Files.delete(meta);
        Files.delete(index);
      }
    }
  }

  private static void flip(Path file, long at) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    bytes[(int) at] ^= 1;
    Files.write(file, bytes, StandardOpenOption.WRITE);
  }

  private static void shorten(Path file, long by) throws IOException {
    try (var channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      channel.truncate(channel.size() - by);
    }
  }

  private static void moveEnd(Path block, long by) throws IOException {
    long end = BlockMeta.read(block).maxTime();
    Path meta = block.resolve("meta.json");
    Files.writeString(
        meta, Files.readString(meta).replace(Long.toString(end), Long.toString(end + by)));
  }
}
