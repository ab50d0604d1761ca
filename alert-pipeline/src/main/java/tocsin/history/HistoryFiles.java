package tocsin.history;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.durable.NewerFormatException;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.NewerVersionException;

/// The layout of the history directory. `members/ID/` holds a member's segments, and its name and
/// host in the file `origin`. Segments at the top level were written by 0.1.0, which ignores
/// `members/`.
final class HistoryFiles {
  private static final Logger LOG = LoggerFactory.getLogger(HistoryFiles.class);
  private static final String SUFFIX = ".events";
  private static final String ORIGIN = "origin";

  private final Path folder;
  private final Map<String, String> hosts = new ConcurrentHashMap<>();

  HistoryFiles(Path folder) {
    this.folder = folder;
  }

  static void checkFormat(Path folder) throws IOException {
    for (Path file : segmentsIn(folder, "").values()) {
      try {
        byte[] bytes = Files.readAllBytes(file);
        for (var record = new Records(bytes, bytes.length);
            record.next() && record.hasValidChecksum(); ) {
          EventCodec.checkVersionOne(record.content());
        }
      } catch (NewerVersionException e) {
        throw new NewerFormatException(file, e);
      } catch (IOException | IllegalArgumentException e) {
        LOG.atDebug()
            .addKeyValue("file", file)
            .setCause(e)
            .log("Format check skipped damaged history");
      }
    }
  }

  Map<Segment.Id, Path> list(String self) throws IOException {
    Map<Segment.Id, Path> found = segmentsIn(folder, self);
    for (Path directory : memberDirectories(folder)) {
      found.putAll(
          segmentsIn(directory, directory.equals(directory(self)) ? self : readOrigin(directory)));
    }
    return found;
  }

  static List<Path> all(Path folder) throws IOException {
    var files = new ArrayList<>(segmentsIn(folder, "").values());
    for (Path directory : memberDirectories(folder)) {
      files.add(directory.resolve(ORIGIN));
      files.addAll(segmentsIn(directory, "").values());
    }
    return files;
  }

  private static List<Path> memberDirectories(Path folder) throws IOException {
    return children(folder.resolve("members")).stream().filter(Files::isDirectory).toList();
  }

  private String readOrigin(Path directory) {
    try {
      var fields = new FieldReader(Files.readAllBytes(directory.resolve(ORIGIN)), 1);
      String member = fields.text();
      hosts.put(member, fields.text());
      return member;
    } catch (IOException | IllegalArgumentException e) {
      LOG.atWarn()
          .addKeyValue("dir", directory)
          .addKeyValue("err", e)
          .log("Reading the member name of a history directory failed");
      return String.valueOf(directory.getFileName());
    }
  }

  private static Map<Segment.Id, Path> segmentsIn(Path directory, String member)
      throws IOException {
    Map<Segment.Id, Path> found = new LinkedHashMap<>();
    for (Path file : children(directory)) {
      String name = String.valueOf(file.getFileName());
      if (name.matches("[0-9]{1,18}\\.events")) {
        found.put(new Segment.Id(member, Long.parseLong(name.replace(SUFFIX, ""))), file);
      }
    }
    return found;
  }

  private static List<Path> children(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (Stream<Path> all = Files.list(directory)) {
      return all.sorted().toList();
    }
  }

  /// Hashes the name, which may contain any character.
  private Path directory(String member) {
    return folder
        .resolve("members")
        .resolve(UUID.nameUUIDFromBytes(member.getBytes(StandardCharsets.UTF_8)).toString());
  }

  /// Creates the directory of a new segment, and returns the segment's path.
  Path prepare(Segment.Id id, String host) throws IOException {
    Path directory = Files.createDirectories(directory(id.member()));
    if (!host.equals(hosts.get(id.member()))) {
      Path next = directory.resolve(ORIGIN + ".tmp");
      Files.write(
          next,
          new FieldWriter(1).text(id.member()).text(host).bytes(),
          StandardOpenOption.CREATE,
          StandardOpenOption.TRUNCATE_EXISTING,
          StandardOpenOption.SYNC);
      Files.move(next, directory.resolve(ORIGIN), StandardCopyOption.ATOMIC_MOVE);
      hosts.put(id.member(), host);
    }
    return directory.resolve(id.number() + SUFFIX);
  }

  Map<String, String> hosts() {
    return hosts;
  }
}
