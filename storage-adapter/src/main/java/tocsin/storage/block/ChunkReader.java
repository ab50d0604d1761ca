package tocsin.storage.block;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import tocsin.storage.codec.CorruptDataException;

/// The memory-mapped chunk files of a block. Immutable.
final class ChunkReader {
  private static final long LARGEST_CHUNK = 64 << 20;

  private final Path block;

  /// By the number in their names.
  private final Map<Integer, Mapped> files = new HashMap<>();

  /// A chunk whose checksum matches. An unknown encoding is therefore no damage.
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  record Stored(int encoding, byte[] data) {}

  private ChunkReader(Path block) {
    this.block = block;
  }

  static ChunkReader open(Path block) throws IOException {
    var reader = new ChunkReader(block);
    Path chunks = block.resolve("chunks");
    for (int number = 1; Files.exists(ChunkFiles.file(chunks, number)); number++) {
      var mapped = new Mapped(ChunkFiles.file(chunks, number));
      if (mapped.u32(0) != ChunkFiles.MAGIC) {
        throw mapped.wrong("not a chunk file");
      }
      reader.files.put(number, mapped);
    }
    return reader;
  }

  /// Opens the files that exist, whatever their headers are.
  static ChunkReader recover(Path block) throws IOException {
    var reader = new ChunkReader(block);
    Path chunks = block.resolve("chunks");
    try (Stream<Path> all = Files.isDirectory(chunks) ? Files.list(chunks) : Stream.empty()) {
      for (Path file : all.toList()) {
        String name = String.valueOf(file.getFileName());
        if (name.matches("[0-9]{6}")) {
          reader.files.put(Integer.valueOf(name), new Mapped(file));
        }
      }
    }
    return reader;
  }

  /// Like [#recover], for files that were damaged while they were open.
  ChunkReader recovered() {
    var reader = new ChunkReader(block);
    files.forEach((number, file) -> reader.files.put(number, file.remapped()));
    return reader;
  }

  int fileCount() {
    return files.size();
  }

  Stored read(long ref) throws CorruptDataException {
    int number = (int) (ref >>> 32) + 1;
    Mapped file = files.get(number);
    if (file == null) {
      throw new CorruptDataException(block + ": missing chunk file " + number);
    }
    Mapped.Cursor cursor = file.at(ref & 0xffffffffL);
    long length = cursor.uvarint();
    if (length > LARGEST_CHUNK) {
      throw file.wrong("invalid chunk size of " + length + " bytes");
    }
    int encoding = cursor.u8();
    byte[] data = file.copy(cursor.position(), length);
    var checksum = new CRC32C();
    checksum.update(encoding);
    checksum.update(data);
    if (file.u32(cursor.position() + length) != (int) checksum.getValue()) {
      throw file.wrong("the checksum of the chunk at " + ref + " does not match");
    }
    return new Stored(encoding, data);
  }
}
