package tocsin.server.cli.backup;

import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipException;
import tocsin.files.FileErrors;
import tocsin.server.cli.command.CommandException;

/// A directory of scheduled backups. Files with other names are left alone.
record ArchiveFolder(Path directory, int keep) {
  private static final Pattern NAME = Pattern.compile("tocsin-\\d{8}T\\d{6}Z\\.zip");
  private static final Duration ABANDONED = Duration.ofHours(1);

  ArchiveFolder {
    if (keep < 1) {
      throw new CommandException("--keep must be at least 1");
    }
    if (!Files.isDirectory(directory)) {
      throw new CommandException("--keep needs a directory, but " + directory + " is not one");
    }
  }

  Path next(Instant now) {
    String time = now.truncatedTo(ChronoUnit.SECONDS).toString().replaceAll("[-:]", "");
    return directory.resolve("tocsin-" + time + ".zip");
  }

  /// Which archives have samples.
  enum SamplesIn {
    NONE,
    NEWEST,
    ALL
  }

  /// Deletes the oldest archives, and the samples that are no longer needed. Beyond the count, it
  /// keeps the newest archive of each earlier state, and for each state the newest with all its
  /// samples. `written` counts as the newest even if the clock went back.
  ///
  /// @param report receives a line for each change, and for each archive beyond the count
  void prune(Path written, SamplesIn samples, Consumer<String> report) {
    try {
      Optional<Manifest> newer = manifest(written);
      boolean isEarlierState = false;
      boolean needsSamples = newer.filter(Manifest::hasAllSamples).isEmpty();
      int position = 1;
      for (Path file : others(written)) {
        position++;
        Optional<Manifest> own = manifest(file);
        boolean endsState =
            own.isPresent() && newer.isPresent() && newer.get().startsAfter(own.get());
        isEarlierState |= endsState;
        needsSamples |= endsState;
        boolean hasLastSamples =
            needsSamples
                && (isEarlierState || samples != SamplesIn.NONE)
                && own.filter(Manifest::hasAllSamples).isPresent();
        needsSamples &= !hasLastSamples;
        newer = own.isPresent() ? own : newer;

        if (endsState) {
          report.accept("Kept " + file + ", the newest archive of an earlier state");
        } else if (hasLastSamples) {
          report.accept("Kept " + file + ", the newest archive with all samples");
        } else if (position > keep) {
          Files.delete(file);
          report.accept("Deleted " + file);
        } else if (samples == SamplesIn.NEWEST
            && !needsSamples
            && own.filter(Manifest::samples).isPresent()) {
          removeSamples(file);
          report.accept("Removed the samples from " + file);
        }
      }
    } catch (IOException e) {
      throw new CommandException(
          "cannot prune the archives in " + directory + ": " + FileErrors.describe(e));
    }
  }

  /// Deletes what killed backups have left, which would take the room of later ones.
  void deleteAbandonedDrafts(Instant now) {
    try {
      for (Path file : matching(Draft.NAME)) {
        if (Files.getLastModifiedTime(file).toInstant().isBefore(now.minus(ABANDONED))) {
          Files.deleteIfExists(file);
        }
      }
    } catch (IOException e) {
      throw new CommandException("cannot back up to " + directory + ": " + FileErrors.describe(e));
    }
  }

  /// Newest first.
  private List<Path> others(Path written) throws IOException {
    return matching(NAME).stream()
        .filter(file -> !file.equals(written))
        .sorted(Comparator.reverseOrder())
        .toList();
  }

  private List<Path> matching(Pattern name) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .filter(file -> name.matcher(String.valueOf(file.getFileName())).matches())
          .toList();
    }
  }

  /// Empty for a damaged archive. Any other failure ends the pruning, because the archive could be
  /// the last of its state.
  private static Optional<Manifest> manifest(Path archive) throws IOException {
    try {
      return Optional.of(ArchiveReader.manifest(archive));
    } catch (ZipException | EOFException _) {
      return Optional.empty();
    }
  }

  private static void removeSamples(Path archive) throws IOException {
    try (var draft = new Draft(archive)) {
      try (OutputStream out = draft.open()) {
        ArchiveReader.copyWithoutSamples(archive, out);
      }
      var _ = draft.verify();
      draft.install();
    }
  }
}
