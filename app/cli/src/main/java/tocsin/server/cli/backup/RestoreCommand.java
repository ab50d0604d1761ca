package tocsin.server.cli.backup;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tocsin.alert.Alert;
import tocsin.alert.EventLabels;
import tocsin.files.FileErrors;
import tocsin.files.PrivateFiles;
import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.command.Globals;
import tocsin.server.cli.export.Exporter;
import tocsin.server.cli.output.Table;
import tocsin.server.configs.HistorySchema;
import tocsin.server.files.DataPrivacy;
import tocsin.server.files.RestoreMarker;
import tocsin.storage.block.BlockFolders;

/// `restore`: unpacks an archive into an unused data directory. It never replaces data.
@Command(name = "restore", description = "Restore an archive into an empty data directory.")
public final class RestoreCommand implements Callable<Integer> {
  private static final List<String> DIRECTORIES = List.of("state", "history", "samples");
  private static final int MAX_EVENTS = 100;

  private final Globals globals;

  @Parameters(paramLabel = "FILE", description = "An archive from tocsin backup.")
  Path file = Path.of("");

  @Option(
      names = "--storage.path",
      paramLabel = "DIR",
      description = "The data directory (default: data).")
  Path directory = Path.of("data");

  @Option(names = "--dry-run", description = "Only verify the archive.")
  boolean dryRun;

  public RestoreCommand(Globals globals) {
    this.globals = globals;
  }

  @Override
  public Integer call() {
    try {
      Manifest manifest = dryRun ? ArchiveReader.verify(file) : restore();
      String done = dryRun ? "Verified " + file : "Restored " + file + " into " + directory;
      globals.streams().out().print(done + " (" + manifest.summary() + ")\n");
      manifest
          .missing()
          .forEach(
              what -> globals.streams().err().print("Warning: the archive lacks " + what + "\n"));
      if (!dryRun) {
        nameOpenEvents();
      }
      return dryRun && !manifest.missing().isEmpty() ? 1 : 0;
    } catch (IOException e) {
      throw new CommandException("cannot restore " + file + ": " + FileErrors.describe(e));
    }
  }

  /// A sender does not repeat a resolution that came after the backup.
  private void nameOpenEvents() throws IOException {
    Optional<Exporter> reader = ServiceLoader.load(Exporter.class).findFirst();
    List<Alert> open = reader.isEmpty() ? List.of() : reader.get().openEvents(directory);
    if (open.isEmpty()) {
      return;
    }
    globals
        .streams()
        .out()
        .print(
            "Events that were open in the backup: %d. End those that are over with tocsin resolve.\n"
                .formatted(open.size()));
    var table = new Table("Fingerprint", "Sender", "Started", "Alert");
    for (Alert alert : open.subList(0, Math.min(open.size(), MAX_EVENTS))) {
      table.values(
          alert.fingerprint(),
          alert.labels().get(EventLabels.SENDER),
          alert.startsAt().truncatedTo(ChronoUnit.SECONDS),
          alert.title());
    }
    table.print(globals.streams().out());
  }

  private Manifest restore() throws IOException {
    for (String name : DIRECTORIES) {
      if (Files.exists(directory.resolve(name))) {
        throw new IOException(
            directory
                + " already contains data ("
                + name
                + "); stop its member and move the directory away");
      }
    }
    PrivateFiles.createFolder(directory);
    try (FileChannel lock =
        FileChannel.open(
            directory.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      if (lock.tryLock() == null) {
        throw new IOException("another process uses " + directory);
      }
      return unpack(directory.resolve("restore.partial"));
    }
  }

  private Manifest unpack(Path staging) throws IOException {
    if (Files.exists(staging)) {
      BlockFolders.remove(staging);
    }
    Files.createDirectory(staging);
    try {
      PrivateFiles.restrict(staging);
      Manifest manifest = ArchiveReader.extract(file, staging);
      Path secrets = staging.resolve("state").resolve(HistorySchema.MAP.name());
      if (Files.exists(secrets)) {
        PrivateFiles.restrict(secrets);
      }
      RestoreMarker.write(staging, Instant.parse(manifest.createdAt()), Instant.now());
      install(staging);
      DataPrivacy.protect(directory);
      return manifest;
    } finally {
      BlockFolders.remove(staging);
    }
  }

  private void install(Path staging) throws IOException {
    try (Stream<Path> all = Files.walk(staging)) {
      for (Path path : all.toList()) {
        BackupFiles.sync(path);
      }
    }
    try (Stream<Path> children = Files.list(staging)) {
      for (Path child : children.sorted().toList()) {
        var _ = PrivateFiles.close(child);
        Files.move(
            child, directory.resolve(staging.relativize(child)), StandardCopyOption.ATOMIC_MOVE);
      }
    }
    BackupFiles.sync(directory);
  }
}
