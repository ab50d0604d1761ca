package tocsin.server.cli.backup;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tocsin.files.FileErrors;
import tocsin.server.cli.backup.ArchiveFolder.SamplesIn;
import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.command.Globals;

/// `backup`: downloads an archive. It takes the state first and the samples in a second request, so
/// that a failure of the samples does not cost the rest.
@Command(name = "backup", description = "Save the state of a running member to an archive.")
public final class BackupCommand implements Callable<Integer> {
  /// The server sends nothing while it waits for a compaction and writes the head as blocks.
  private static final Duration SNAPSHOT_TIMEOUT = Duration.ofMinutes(15);

  private final Globals globals;

  @Spec @Nullable CommandSpec spec;

  @Parameters(
      paramLabel = "FILE",
      description = "The ZIP archive to write; with --keep, its directory.")
  Path file = Path.of("");

  @Option(
      names = "--samples",
      negatable = true,
      defaultValue = "true",
      fallbackValue = "true",
      description =
          "Include the samples of the embedded store. With --keep, older archives keep"
              + " theirs only if this flag is given.")
  boolean samples = true;

  @Option(names = "--force", description = "Replace the file if it exists.")
  boolean force;

  @Option(
      names = "--keep",
      paramLabel = "COUNT",
      description =
          "Name the archive after the time, and keep this many such archives, and the"
              + " last before a total loss.")
  Optional<Integer> keep = Optional.empty();

  public BackupCommand(Globals globals) {
    this.globals = globals;
  }

  @Override
  public Integer call() {
    if (keep.isEmpty()) {
      return status(file, write(file));
    }
    var archives = new ArchiveFolder(file, keep.get());
    Instant now = Instant.now();
    archives.deleteAbandonedDrafts(now);
    Path newest = archives.next(now);
    List<String> missing = write(newest);
    archives.prune(newest, samplesIn(), line -> globals.streams().out().print(line + "\n"));
    return status(newest, missing);
  }

  private SamplesIn samplesIn() {
    if (!samples) {
      return SamplesIn.NONE;
    }
    boolean isGiven =
        spec != null && spec.commandLine().getParseResult().hasMatchedOption("--samples");
    return isGiven ? SamplesIn.ALL : SamplesIn.NEWEST;
  }

  private static int status(Path archive, List<String> missing) {
    if (!missing.isEmpty()) {
      throw new CommandException(
          archive + " is incomplete: it lacks " + String.join("; ", missing));
    }
    return 0;
  }

  /// Returns what the archive lacks.
  private List<String> write(Path file) {
    boolean exists = Files.exists(file);
    if (exists && !Files.isRegularFile(file)) {
      throw new CommandException(file + " is not a regular file");
    }
    if (exists && !force) {
      throw new CommandException(file + " exists; use --force to replace it");
    }
    try (var state = new Draft(file)) {
      try (OutputStream out = state.open()) {
        globals.own().download("/backup?samples=false", Duration.ZERO, out);
      }
      Manifest ofState = state.verify();
      // An archive that is replaced may have samples, so it stays for as long as possible.
      boolean waits = exists && samples;
      if (!waits) {
        state.install();
      }
      if (!samples) {
        return written(file, ofState);
      }
      String error;
      try {
        return written(file, writeWithSamples(file));
      } catch (IOException e) {
        error = FileErrors.describe(e);
      } catch (CommandException e) {
        error = String.valueOf(e.getMessage());
      }
      if (waits) {
        state.install();
      }
      var _ = written(file, ofState);
      return List.of("the samples (" + error + "). To leave them out, use --no-samples");
    } catch (IOException e) {
      throw new CommandException("cannot back up to " + file + ": " + FileErrors.describe(e));
    }
  }

  private Manifest writeWithSamples(Path file) throws IOException {
    try (var whole = new Draft(file)) {
      try (OutputStream out = whole.openLeavingRoom()) {
        globals.own().download("/backup?samples=true", SNAPSHOT_TIMEOUT, out);
      }
      Manifest manifest = whole.verify();
      whole.install();
      return manifest;
    }
  }

  private List<String> written(Path file, Manifest manifest) {
    globals.streams().out().print("Wrote " + file + " (" + manifest.summary() + ")\n");
    return manifest.missing();
  }
}
