package tocsin.storage.block;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.durable.NewerFormatException;
import tocsin.replica.NewerVersionException;
import tocsin.storage.chunk.Encoding;

/// Distinguishes blocks of a newer format from damaged blocks, which a store skips.
public final class BlockFormat {
  private static final Logger LOG = LoggerFactory.getLogger(BlockFormat.class);
  private static final int MAX_CHECKED_CHUNK = 1 << 20;

  private BlockFormat() {}

  /// Checks the version of each file of a block, and the encoding of the first chunk in each chunk
  /// file. An unknown encoding further in fails the queries and compactions that reach it.
  public static void check(Path block) throws NewerFormatException {
    try {
      BlockMeta.read(block);
      checkHeader(block.resolve("index"), "index version", IndexWriter.MAGIC, IndexWriter.VERSION);
      Path tombstones = block.resolve(Tombstones.FILE);
      if (Files.exists(tombstones)) {
        checkHeader(tombstones, "tombstones version", Tombstones.MAGIC, Tombstones.VERSION);
      }
      Path chunks = block.resolve("chunks");
      for (int number = 1; Files.exists(ChunkFiles.file(chunks, number)); number++) {
        Path file = ChunkFiles.file(chunks, number);
        checkHeader(file, "chunk file version", ChunkFiles.MAGIC, ChunkFiles.VERSION);
        checkFirstChunk(file);
      }
    } catch (NewerFormatException e) {
      throw e;
    } catch (IOException e) {
      LOG.atDebug()
          .addKeyValue("block", block)
          .setCause(e)
          .log("Format check skipped a damaged block");
    }
  }

  private static void checkHeader(Path file, String property, int magic, int supported)
      throws IOException {
    var bytes = new Mapped(file);
    if (bytes.u32(0) == magic && bytes.u8(4) > supported) {
      throw new NewerFormatException(file, property, bytes.u8(4), supported);
    }
  }

  private static void checkFirstChunk(Path file) throws IOException {
    var bytes = new Mapped(file);
    Mapped.Cursor cursor = bytes.at(ChunkFiles.HEADER);
    long length = cursor.uvarint();
    if (length < 0 || length > MAX_CHECKED_CHUNK) {
      return;
    }
    try {
      Encoding.requireNotNewer(Byte.toUnsignedInt(bytes.checked(cursor.position(), 1 + length)[0]));
    } catch (NewerVersionException e) {
      throw new NewerFormatException(file, e);
    }
  }
}
