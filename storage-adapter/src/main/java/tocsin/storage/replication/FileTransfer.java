package tocsin.storage.replication;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import tocsin.storage.codec.ByteOut;
import tocsin.storage.replication.Protocol.FilePart;

/// Copies a file in parts. An interrupted copy resumes, and a checksum verifies the result.
final class FileTransfer {
  private FileTransfer() {}

  /// Fetches the part that starts at an offset.
  interface Source {
    FilePart fetch(long offset) throws IOException, InterruptedException;
  }

  static FilePart read(Path path, long offset) throws IOException {
    try (var file = new RandomAccessFile(path.toFile(), "r")) {
      byte[] bytes = new byte[Math.clamp(file.length() - offset, 0, Protocol.PAGE_BYTES)];
      file.seek(offset);
      file.readFully(bytes);
      return new FilePart(bytes, bytes.length == 0 ? checksum(path) : 0);
    }
  }

  /// A part of a short file that no release accepts in a block.
  static FilePart unreadable(long offset) {
    byte[] bytes = "damaged".getBytes(StandardCharsets.US_ASCII);
    return offset == 0
        ? new FilePart(bytes, 0)
        : new FilePart(new byte[0], ByteOut.crc(bytes, 0, bytes.length));
  }

  /// Downloads what `path` still lacks. An empty source leaves no file.
  static void download(Source source, Path path) throws IOException, InterruptedException {
    FilePart part;
    try (var file = new FileOutputStream(path.toFile(), true)) {
      do {
        part = source.fetch(Files.size(path));
        file.write(part.bytes());
      } while (part.bytes().length > 0);
      file.getFD().sync();
    }
    if (checksum(path) != part.checksum()) {
      Files.delete(path);
      throw new IOException("checksum mismatch in " + path);
    }
    if (Files.size(path) == 0) {
      Files.delete(path);
    }
  }

  private static int checksum(Path path) throws IOException {
    var crc = new CRC32C();
    try (var in = new CheckedInputStream(Files.newInputStream(path), crc)) {
      in.transferTo(OutputStream.nullOutputStream());
    }
    return (int) crc.getValue();
  }
}
