package tocsin.server.cli.backup;

import tocsin.files.internal.FileErrors;
import tocsin.server.cli.command.CommandException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A directory of scheduled backups. Files with other names are left alone.
record ArchiveFolder(Path directory, int keep) {
    private static final Pattern NAME = Pattern.compile("tocsin-\\d{8}T\\d{6}Z\\.zip");

    ArchiveFolder {
        if (keep < 1) {
            throw new CommandException("--keep must be at least 1");
        }
        if (!Files.isDirectory(directory)) {
            throw new CommandException(
                    "--keep needs a directory, but " + directory + " is not one");
        }
    }

    Path next(Instant now) {
        String time = now.truncatedTo(ChronoUnit.SECONDS).toString().replaceAll("[-:]", "");
        return directory.resolve("tocsin-" + time + ".zip");
    }

    /// Deletes the oldest archives and returns them. `written` stays even if the clock went back.
    List<Path> prune(Path written) {
        try (Stream<Path> files = Files.list(directory)) {
            List<Path> old =
                    files.filter(file -> NAME.matcher(String.valueOf(file.getFileName())).matches())
                            .filter(file -> !file.equals(written))
                            .sorted(Comparator.reverseOrder())
                            .skip(keep - 1L)
                            .toList();
            for (Path file : old) {
                Files.delete(file);
            }
            return old;
        } catch (IOException e) {
            throw new CommandException(
                    "cannot delete old archives in " + directory + ": " + FileErrors.describe(e));
        }
    }
}
