package tocsin.server.cli.export;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tocsin.duration.DurationText;
import tocsin.files.FileErrors;
import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.command.Globals;

/// `export`: prepares a rollback. It never replaces what Alertmanager wrote after Tocsin last ran,
/// unless it is forced to.
@Command(
    name = "export",
    description =
        "Write the silences and notification log of a stopped member in Alertmanager's"
            + " formats.")
public final class ExportCommand implements Callable<Integer> {
  private final Globals globals;

  @Parameters(
      paramLabel = "DIR",
      arity = "0..1",
      description = "Where to write silences and nflog (default: the data directory).")
  Optional<Path> target = Optional.empty();

  @Option(
      names = "--storage.path",
      paramLabel = "DIR",
      description = "The member's data directory (default: data).")
  Path data = Path.of("data");

  @Option(
      names = "--data.retention",
      defaultValue = "120h",
      description = "How long Alertmanager will keep a silence after its end.")
  String retention = "120h";

  @Option(names = "--force", description = "Replace files that Tocsin has not imported.")
  boolean force;

  @Option(
      names = "--keep-newer",
      description = "Leave such files unchanged and succeed, as an init container must.")
  boolean keepNewer;

  @Option(
      names = "--live",
      description = "Export from a running member. What it does afterwards is missing.")
  boolean live;

  public ExportCommand(Globals globals) {
    this.globals = globals;
  }

  @Override
  public Integer call() {
    if (force && keepNewer) {
      throw new CommandException("--force and --keep-newer exclude each other");
    }
    Path directory = target.orElse(data);
    try {
      export(directory, retention());
      return 0;
    } catch (IOException e) {
      throw new CommandException("cannot export to " + directory + ": " + FileErrors.describe(e));
    }
  }

  private Duration retention() {
    try {
      return DurationText.parse(retention);
    } catch (IllegalArgumentException e) {
      throw new CommandException("--data.retention: " + e.getMessage());
    }
  }

  private void export(Path directory, Duration kept) throws IOException {
    Exporter exporter = ServiceLoader.load(Exporter.class).findFirst().orElseThrow();
    boolean isNewer = !force && exporter.hasUnimportedFiles(directory);
    if (isNewer && keepNewer) {
      globals.streams().out().print("Kept Alertmanager's files in " + directory + "\n");
      return;
    }
    if (!Files.isDirectory(data.resolve("state/silences"))) {
      throw new CommandException(
          data
              + " is not a data directory of Tocsin. Set --storage.path to a"
              + " member's; export does not use --alertmanager.url");
    }
    if (isNewer) {
      throw new CommandException(
          directory
              + " has files of Alertmanager that Tocsin has not imported, and they"
              + " may be newer; use --force to replace them");
    }
    if (!live && isInUse()) {
      throw new CommandException(
          "a member is running on "
              + data
              + ". Stop it first, so that the export has its last notifications,"
              + " or use --live");
    }
    Exporter.Summary summary = exporter.export(data, directory, kept);
    summary.warnings().forEach(each -> globals.streams().err().print("Warning: " + each + "\n"));
    globals
        .streams()
        .out()
        .print(
            "Wrote %s (silences: %d) and %s (entries: %d)\n"
                .formatted(
                    directory.resolve("silences"),
                    summary.silences(),
                    directory.resolve("nflog"),
                    summary.notifications()));
  }

  /// A shared lock needs no write access.
  private boolean isInUse() throws IOException {
    Path file = data.resolve("lock");
    if (!Files.exists(file)) {
      return false;
    }
    try (FileChannel lock = FileChannel.open(file)) {
      return lock.tryLock(0, Long.MAX_VALUE, true) == null;
    } catch (OverlappingFileLockException _) {
      return true;
    }
  }
}
