package tocsin.server.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import tocsin.mesh.Mesh;
import tocsin.replica.MapSchema;
import tocsin.server.cli.Cli;

/// A copy of the data that a release wrote.
///
/// @param origin the time to which the generator's timestamps are relative
/// @param stopped when the release was killed, just after the backup
/// @param directory where the release ran; empty for those before 0.3.0
record DataFixture(Path data, Instant origin, Instant stopped, Path directory) {
  /// The seconds between two evaluations.
  static final int INTERVAL = 2;

  /// What the releases left with [DataFixtureGenerator]. Never change or remove one.
  enum Source {
    DIRECTORY_0_1_0,
    DIRECTORY_0_2_0,
    BACKUP_0_2_0,
    DIRECTORY_0_3_0,
    BACKUP_0_3_0,
    DIRECTORY_0_4_0,
    BACKUP_0_4_0,
    DIRECTORY_0_5_0,
    BACKUP_0_5_0,
    DIRECTORY_0_6_0,
    BACKUP_0_6_0,
    DIRECTORY_0_7_0,
    BACKUP_0_7_0,
    DIRECTORY_0_8_0,
    BACKUP_0_8_0,
    DIRECTORY_0_9_0,
    BACKUP_0_9_0
  }

  /// What they left with [BacklogFixtureGenerator].
  enum BacklogSource {
    DIRECTORY_0_3_0,
    BACKUP_0_3_0,
    DIRECTORY_0_4_0,
    BACKUP_0_4_0,
    DIRECTORY_0_5_0,
    BACKUP_0_5_0,
    DIRECTORY_0_6_0,
    BACKUP_0_6_0,
    DIRECTORY_0_7_0,
    BACKUP_0_7_0,
    DIRECTORY_0_8_0,
    BACKUP_0_8_0,
    DIRECTORY_0_9_0,
    BACKUP_0_9_0
  }

  /// The two forms in which each recording is kept.
  enum Form {
    DIRECTORY,
    BACKUP
  }

  /// @param recording its name in `tools/make-data-fixture`, such as `0.4.0-lag`
  static DataFixture extract(String recording, Form form, Path into) throws IOException {
    return switch (form) {
      case DIRECTORY -> unzip("data-" + recording + ".zip", into);
      case BACKUP -> restore(recording, into);
    };
  }

  static DataFixture extract(BacklogSource source, Path into) throws IOException {
    return switch (source) {
      case DIRECTORY_0_3_0 -> unzip("data-0.3.0-backlog.zip", into);
      case BACKUP_0_3_0 -> restore("0.3.0-backlog", into);
      case DIRECTORY_0_4_0 -> unzip("data-0.4.0-backlog.zip", into);
      case BACKUP_0_4_0 -> restore("0.4.0-backlog", into);
      case DIRECTORY_0_5_0 -> unzip("data-0.5.0-backlog.zip", into);
      case BACKUP_0_5_0 -> restore("0.5.0-backlog", into);
      case DIRECTORY_0_6_0 -> unzip("data-0.6.0-backlog.zip", into);
      case BACKUP_0_6_0 -> restore("0.6.0-backlog", into);
      case DIRECTORY_0_7_0 -> unzip("data-0.7.0-backlog.zip", into);
      case BACKUP_0_7_0 -> restore("0.7.0-backlog", into);
      case DIRECTORY_0_8_0 -> unzip("data-0.8.0-backlog.zip", into);
      case BACKUP_0_8_0 -> restore("0.8.0-backlog", into);
      case DIRECTORY_0_9_0 -> unzip("data-0.9.0-backlog.zip", into);
      case BACKUP_0_9_0 -> restore("0.9.0-backlog", into);
    };
  }

  static DataFixture extract(Source source, Path into) throws IOException {
    return switch (source) {
      case DIRECTORY_0_1_0 -> unzip("data-format-1.zip", into);
      case DIRECTORY_0_2_0 -> unzip("data-0.2.0.zip", into);
      case BACKUP_0_2_0 -> restore("0.2.0", into);
      case DIRECTORY_0_3_0 -> unzip("data-0.3.0.zip", into);
      case BACKUP_0_3_0 -> restore("0.3.0", into);
      case DIRECTORY_0_4_0 -> unzip("data-0.4.0.zip", into);
      case BACKUP_0_4_0 -> restore("0.4.0", into);
      case DIRECTORY_0_5_0 -> unzip("data-0.5.0.zip", into);
      case BACKUP_0_5_0 -> restore("0.5.0", into);
      case DIRECTORY_0_6_0 -> unzip("data-0.6.0.zip", into);
      case BACKUP_0_6_0 -> restore("0.6.0", into);
      case DIRECTORY_0_7_0 -> unzip("data-0.7.0.zip", into);
      case BACKUP_0_7_0 -> restore("0.7.0", into);
      case DIRECTORY_0_8_0 -> unzip("data-0.8.0.zip", into);
      case BACKUP_0_8_0 -> restore("0.8.0", into);
      case DIRECTORY_0_9_0 -> unzip("data-0.9.0.zip", into);
      case BACKUP_0_9_0 -> restore("0.9.0", into);
    };
  }

  /// Whole seconds from the origin.
  int second(Instant time) {
    return (int) Duration.between(origin, time).toSeconds();
  }

  /// The same, rounded down to the interval of the generators' rule groups.
  int evaluation(Instant time) {
    return second(time) / INTERVAL * INTERVAL;
  }

  String span(Instant start, Instant end) {
    return evaluation(start) + " to " + evaluation(end);
  }

  /// The entries of a map that had not expired when the release stopped.
  <K, V> Map<K, V> entries(MapSchema<K, V> schema) throws IOException {
    var entries = new HashMap<K, V>();
    assertThat(Mesh.read(data.resolve("state").resolve(schema.name()), schema, entries::put))
        .as("corrupt bytes in %s", schema.name())
        .isZero();
    entries
        .entrySet()
        .removeIf(each -> schema.expiresAt(each.getKey(), each.getValue()).isBefore(stopped));
    return entries;
  }

  private static DataFixture unzip(String name, Path into) throws IOException {
    try (var zip = new ZipInputStream(resource(name))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        if (entry.getName().startsWith("data/")) {
          Path file = into.resolve(entry.getName());
          Files.createDirectories(file.getParent());
          copySparsely(zip, file);
        }
      }
    }
    return withTimesOf(name, into.resolve("data"));
  }

  /// Skips blocks of zeros, of which a head chunk file has 32 MiB.
  private static void copySparsely(InputStream in, Path file) throws IOException {
    byte[] zeros = new byte[1 << 16];
    byte[] block = new byte[zeros.length];
    try (var out = new RandomAccessFile(file.toFile(), "rw")) {
      for (int length; (length = in.readNBytes(block, 0, block.length)) > 0; ) {
        if (Arrays.equals(block, 0, length, zeros, 0, length)) {
          out.seek(out.getFilePointer() + length);
        } else {
          out.write(block, 0, length);
        }
      }
      out.setLength(out.getFilePointer());
    }
  }

  private static DataFixture restore(String release, Path into) throws IOException {
    Path archive = into.resolve("backup.zip");
    try (InputStream in = resource("backup-" + release + ".zip")) {
      Files.copy(in, archive);
    }
    Path data = into.resolve("data");
    assertThat(Cli.runSilently("restore", archive.toString(), "--storage.path=" + data))
        .as("exit status of restore")
        .isZero();
    return withTimesOf("data-" + release + ".zip", data);
  }

  private static DataFixture withTimesOf(String name, Path data) throws IOException {
    var times = new Properties();
    try (var zip = new ZipInputStream(resource(name))) {
      assertThat(zip.getNextEntry().getName()).isEqualTo("fixture.properties");
      times.load(zip);
    }
    return new DataFixture(
        data,
        Instant.parse(times.getProperty("origin")),
        Instant.parse(times.getProperty("stopped")),
        Path.of(times.getProperty("directory", "")));
  }

  private static InputStream resource(String name) {
    InputStream in = DataFixture.class.getResourceAsStream(name);
    assertThat(in).as("%s; run tools/make-data-fixture", name).isNotNull();
    return in;
  }
}
