package tocsin.server.files;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/// The files by which a member knows that its data directory was restored from a backup.
public final class RestoreMarker {
  /// The file whose date says when the member last ran.
  public static final String ALIVE = "alive";

  private static final String RESTORED = "restored";

  private RestoreMarker() {}

  /// Marks a directory into which a backup has been unpacked.
  public static void write(Path directory, Instant backupTime, Instant now) throws IOException {
    Files.writeString(directory.resolve(RESTORED), backupTime + "\n");
    // Otherwise the member would count as long absent, and drop the entries that its peers
    // lack.
    Files.setLastModifiedTime(
        Files.writeString(directory.resolve(ALIVE), now + "\n"), FileTime.from(now));
  }

  /// When the backup was taken; empty if the directory is not marked.
  public static Optional<Instant> read(Path directory) throws IOException {
    Path file = directory.resolve(RESTORED);
    try {
      return Files.exists(file)
          ? Optional.of(Instant.parse(Files.readString(file, StandardCharsets.ISO_8859_1).strip()))
          : Optional.empty();
    } catch (DateTimeParseException e) {
      throw new IOException(
          file + " does not contain the time of a backup; delete it, or restore again", e);
    }
  }

  /// When a member last ran on the directory or it was restored, in epoch milliseconds; 0 if never.
  public static long lastAlive(Path directory) throws IOException {
    Path file = directory.resolve(ALIVE);
    return Files.exists(file) ? Files.getLastModifiedTime(file).toMillis() : 0;
  }

  /// Makes the next start an ordinary one.
  public static void remove(Path directory) throws IOException {
    Files.deleteIfExists(directory.resolve(RESTORED));
  }
}
