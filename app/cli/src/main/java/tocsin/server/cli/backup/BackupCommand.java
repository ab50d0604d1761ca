package tocsin.server.cli.backup;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import tocsin.files.internal.FileErrors;
import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.command.Globals;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Callable;

/// `backup`: downloads an archive, which gets its name only after it has been verified.
@Command(name = "backup", description = "Save the state of a running member to an archive.")
public final class BackupCommand implements Callable<Integer> {
    /// The server sends nothing while it waits for a compaction and writes the head as blocks.
    private static final Duration SNAPSHOT_TIMEOUT = Duration.ofMinutes(15);

    private final Globals globals;

    @Parameters(
            paramLabel = "FILE",
            description = "The ZIP archive to write; with --keep, its directory.")
    Path file = Path.of("");

    @Option(names = "--samples", description = "Include the samples of the embedded store.")
    boolean samples;

    @Option(names = "--force", description = "Replace the file if it exists.")
    boolean force;

    @Option(
            names = "--keep",
            paramLabel = "COUNT",
            description = "Name the archive after the time, and keep only this many such archives.")
    Optional<Integer> keep = Optional.empty();

    public BackupCommand(Globals globals) {
        this.globals = globals;
    }

    @Override
    public Integer call() {
        if (keep.isEmpty()) {
            write(file);
            return 0;
        }
        var archives = new ArchiveFolder(file, keep.get());
        Path newest = archives.next(Instant.now());
        write(newest);
        archives.prune(newest)
                .forEach(old -> globals.streams().out().print("Deleted " + old + "\n"));
        return 0;
    }

    private void write(Path file) {
        if (Files.exists(file) && !Files.isRegularFile(file)) {
            throw new CommandException(file + " is not a regular file");
        }
        if (Files.exists(file) && !force) {
            throw new CommandException(file + " exists; use --force to replace it");
        }
        try {
            Manifest manifest = download(file);
            globals.streams().out().print("Wrote " + file + " (" + manifest.summary() + ")\n");
        } catch (IOException e) {
            throw new CommandException("cannot back up to " + file + ": " + FileErrors.describe(e));
        }
    }

    private Manifest download(Path file) throws IOException {
        Path directory = file.toAbsolutePath().resolveSibling("").toRealPath();
        Path partial = Files.createTempFile(directory, "tocsin-backup-", ".partial");
        partial.toFile().deleteOnExit();
        try {
            try (OutputStream out = Files.newOutputStream(partial)) {
                globals.own()
                        .download(
                                "/backup?samples=" + samples,
                                samples ? SNAPSHOT_TIMEOUT : Duration.ZERO,
                                out);
            }
            Manifest manifest = ArchiveReader.verify(partial);
            BackupFiles.sync(partial);
            Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
            BackupFiles.sync(directory);
            return manifest;
        } finally {
            Files.deleteIfExists(partial);
        }
    }
}
