package tocsin.server.cli.backup;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.regex.Pattern;

/// An archive that is being written, which only its owner can read. It gets its name only after it
/// has been verified.
final class Draft implements AutoCloseable {
  static final Pattern NAME = Pattern.compile("tocsin-backup-\\d+\\.partial");

  private static final long MAX_RESERVE_BYTES = 1L << 30;
  private static final int RESERVE_DIVISOR = 20;
  private static final long CHECK_INTERVAL_BYTES = 1 << 20;

  private final Path target;
  private final Path directory;
  private final Path partial;

  Draft(Path target) throws IOException {
    this.target = target;
    directory = target.toAbsolutePath().resolveSibling("").toRealPath();
    partial = Files.createTempFile(directory, "tocsin-backup-", ".partial");
    partial.toFile().deleteOnExit();
  }

  OutputStream open() throws IOException {
    return Files.newOutputStream(partial);
  }

  /// Opens a stream that fails before the disk is full. The next backup needs room for its state,
  /// and a member may be using the same disk.
  OutputStream openLeavingRoom() throws IOException {
    FileStore disk = Files.getFileStore(directory);
    long reserve = Math.min(MAX_RESERVE_BYTES, disk.getTotalSpace() / RESERVE_DIVISOR);
    return new FilterOutputStream(open()) {
      private long unchecked;

      @Override
      public void write(byte[] bytes, int offset, int length) throws IOException {
        out.write(bytes, offset, length);
        unchecked += length;
        if (unchecked >= CHECK_INTERVAL_BYTES) {
          unchecked = 0;
          if (disk.getUsableSpace() < reserve) {
            throw new IOException("there is no room for them in " + directory);
          }
        }
      }
    };
  }

  Manifest verify() throws IOException {
    return ArchiveReader.verify(partial);
  }

  /// Replaces the target.
  void install() throws IOException {
    BackupFiles.sync(partial);
    Files.move(partial, target, StandardCopyOption.ATOMIC_MOVE);
    BackupFiles.sync(directory);
  }

  @Override
  public void close() throws IOException {
    Files.deleteIfExists(partial);
  }
}
