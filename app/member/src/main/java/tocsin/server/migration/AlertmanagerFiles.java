package tocsin.server.migration;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import tocsin.files.PrivateFiles;

/// The contents of Alertmanager's two files. A marker beside them has the checksums of the version
/// that Tocsin last imported or exported, so any other version is Alertmanager's work.
final class AlertmanagerFiles {
  static final String SILENCES = "silences";
  static final String NFLOG = "nflog";

  private static final String MARKER = "alertmanager-imported";
  private static final long MAX_FILE_BYTES = 256L << 20;

  private final Path directory;
  private final byte[] silences;
  private final byte[] nflog;

  AlertmanagerFiles(Path directory, byte[] silences, byte[] nflog) {
    this.directory = directory;
    this.silences = silences;
    this.nflog = nflog;
  }

  /// A missing file counts as empty.
  static AlertmanagerFiles read(Path directory) throws IOException {
    return new AlertmanagerFiles(
        directory, contents(directory.resolve(SILENCES)), contents(directory.resolve(NFLOG)));
  }

  private static byte[] contents(Path file) throws IOException {
    if (!Files.isRegularFile(file)) {
      return new byte[0];
    }
    if (!Files.isReadable(file)) {
      throw new IOException(file + ": permission denied");
    }
    if (Files.size(file) > MAX_FILE_BYTES) {
      throw new IOException(file + ": it is larger than " + (MAX_FILE_BYTES >> 20) + " MiB");
    }
    return Files.readAllBytes(file);
  }

  Path directory() {
    return directory;
  }

  byte[] silences() {
    return silences;
  }

  byte[] nflog() {
    return nflog;
  }

  /// Whether Alertmanager has written something that Tocsin has not seen. Empty files count after
  /// an import or export: Alertmanager has then dropped everything.
  boolean isNew() throws IOException {
    String marker = new String(contents(directory.resolve(MARKER)), UTF_8);
    if (silences.length == 0 && nflog.length == 0 && (marker.isEmpty() || !hasSilences())) {
      return false;
    }
    return !marker.equals(checksums());
  }

  /// Whether the file of silences exists, even if it is empty.
  boolean hasSilences() {
    return Files.isRegularFile(directory.resolve(SILENCES));
  }

  private String checksums() {
    return checksum(silences, SILENCES) + checksum(nflog, NFLOG);
  }

  private static String checksum(byte[] contents, String name) {
    return Hashing.sha256().hashBytes(contents) + "  " + name + "\n";
  }

  /// Records that Tocsin knows this version.
  void markSeen() throws IOException {
    install(draft(MARKER, checksums().getBytes(UTF_8)), MARKER);
  }

  /// Replaces the files. A full disk leaves the old ones as they were.
  void write() throws IOException {
    Path newSilences = draft(SILENCES, silences);
    Path newLog = draft(NFLOG, nflog);
    Path newMarker = draft(MARKER, checksums().getBytes(UTF_8));
    install(newSilences, SILENCES);
    install(newLog, NFLOG);
    install(newMarker, MARKER);
  }

  private Path draft(String name, byte[] contents) throws IOException {
    Path draft = directory.resolve(name + ".partial");
    Files.deleteIfExists(draft);
    var _ = PrivateFiles.close(Files.createFile(draft));
    sync(Files.write(draft, contents));
    inheritOwner(draft, directory.resolve(name));
    return draft;
  }

  /// Root often exports for an Alertmanager that runs as another user, and must read the file.
  private void inheritOwner(Path draft, Path replaced) {
    try {
      Files.setOwner(draft, Files.getOwner(Files.exists(replaced) ? replaced : directory));
    } catch (IOException | UnsupportedOperationException _) {
      // Only root may give a file away. Any other user keeps it.
    }
  }

  private void install(Path draft, String name) throws IOException {
    Files.move(draft, directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
    sync(directory);
  }

  private static void sync(Path path) throws IOException {
    try (FileChannel channel = FileChannel.open(path)) {
      channel.force(true);
    }
  }
}
