package tocsin.server.kubernetes;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The files that a sidecar and its server exchange. Each has one writer, who replaces it
/// atomically, so nobody reads half a file.
///
/// - `objects.json`, by the sidecar: the converted objects, with their secrets.
/// - `heartbeat`, by the sidecar: changes after each attempt to list them.
/// - `verdict.json`, by the server: which objects it accepts.
/// - `last-valid/`, by the server: the versions in force.
public record ObjectDirectory(Path path) {
  private static final String OBJECTS = "objects.json";
  private static final String HEARTBEAT = "heartbeat";
  private static final String VERDICT = "verdict.json";
  private static final ObjectMapper JSON =
      JsonMapper.builder()
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
          .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
          .enable(SerializationFeature.INDENT_OUTPUT)
          .build();

  /// All objects.
  ///
  /// @param lastValid earlier versions, for a server that has not seen them
  /// @param errors why some documents may be missing or out of date
  /// @param incomplete whether some objects have never been read, because the API was unavailable
  /// @param intervalSeconds how often the heartbeat changes; 0 if there is no sidecar
  public record Snapshot(
      List<ObjectDocument> documents,
      List<ObjectDocument> lastValid,
      List<String> errors,
      boolean incomplete,
      long intervalSeconds) {
    /// The state before the first listing.
    public static final Snapshot NONE = new Snapshot(List.of(), List.of(), List.of(), true, 0);

    /// Copies the lists.
    public Snapshot {
      documents = List.copyOf(documents);
      lastValid = List.copyOf(lastValid);
      errors = List.copyOf(errors);
    }
  }

  /// An object that the server does not accept.
  public record Rejected(ObjectRef object, String reason, boolean lastValidRuns) {}

  /// What the server makes of the objects.
  public record Verdict(List<ObjectRef> accepted, List<Rejected> rejected) {
    /// Copies the lists.
    public Verdict {
      accepted = List.copyOf(accepted);
      rejected = List.copyOf(rejected);
    }
  }

  /// The objects; empty if none have been written.
  public Optional<Snapshot> snapshot() throws IOException {
    return read(OBJECTS, Snapshot.class);
  }

  /// Replaces the objects.
  public void write(Snapshot snapshot) throws IOException {
    replace(OBJECTS, snapshot);
  }

  /// Replaces the verdict.
  public void write(Verdict verdict) throws IOException {
    replace(VERDICT, verdict);
  }

  /// The server's last verdict; an empty one before the first.
  public Verdict verdict() throws IOException {
    return read(VERDICT, Verdict.class).orElseGet(() -> new Verdict(List.of(), List.of()));
  }

  /// Shows that the sidecar is running.
  public void beat(Instant now) throws IOException {
    Files.writeString(path.resolve(HEARTBEAT), now + "\n");
  }

  Path lastValid() {
    return path.resolve("last-valid");
  }

  /// Changes whenever the objects are written.
  String snapshotVersion() throws IOException {
    return version(OBJECTS);
  }

  String heartbeatVersion() throws IOException {
    return version(HEARTBEAT);
  }

  private String version(String name) throws IOException {
    try {
      var file = Files.readAttributes(path.resolve(name), BasicFileAttributes.class);
      return file.fileKey() + " " + file.lastModifiedTime() + " " + file.size();
    } catch (NoSuchFileException _) {
      return "";
    }
  }

  private <T> Optional<T> read(String name, Class<T> type) throws IOException {
    try (InputStream in = Files.newInputStream(path.resolve(name))) {
      return Optional.ofNullable(JSON.readValue(in, type));
    } catch (NoSuchFileException _) {
      return Optional.empty();
    } catch (JacksonException _) {
      // The parser's message can quote a secret.
      throw new IOException(path.resolve(name) + " is damaged, or was not written by Tocsin");
    }
  }

  private void replace(String name, Object content) throws IOException {
    Path draft = Files.createDirectories(path).resolve("." + name + ".tmp");
    Files.deleteIfExists(draft);
    Files.createFile(
        draft, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    try (OutputStream out = Files.newOutputStream(draft)) {
      JSON.writeValue(out, content);
    }
    try (var file = FileChannel.open(draft, StandardOpenOption.WRITE)) {
      file.force(true);
    }
    Files.move(draft, path.resolve(name), StandardCopyOption.ATOMIC_MOVE);
  }
}
