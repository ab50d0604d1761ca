package tocsin.server.backup;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.history.DiskHistory;
import tocsin.server.cli.backup.ArchiveWriter;
import tocsin.storage.block.BlockFolders;
import tocsin.storage.local.BlockDamage;
import tocsin.storage.local.LocalStore;
import tocsin.storage.local.StoreIntegrity;

/// What a backup is taken from.
///
/// @param maps takes a snapshot of the replicated maps
/// @param hasAllSamples false while the member lacks samples that its peers have
public record BackupSource(
    Path directory,
    int dataFormat,
    Supplier<Map<String, Iterable<byte[]>>> maps,
    LocalStore store,
    InstantSource clock,
    Origin origin,
    BooleanSupplier hasAllSamples) {
  private static final Logger LOG = LoggerFactory.getLogger(BackupSource.class);

  /// Finds when the cluster's state began.
  @FunctionalInterface
  public interface Origin {
    Instant find() throws IOException;
  }

  /// Whether an archive has the samples.
  enum Samples {
    NONE,
    /// If they cannot be captured, the archive has the rest, and its manifest says so.
    IF_POSSIBLE,
    REQUIRED
  }

  /// Samples are captured after the maps, so that they cover every evaluation in the rule state.
  void writeTo(OutputStream out, Samples wanted) throws IOException {
    var missing = new ArrayList<String>();
    if (wanted != Samples.NONE) {
      missing.addAll(missingSamples());
    }
    Instant now = clock.instant();
    Instant stateSince = origin.find();
    Map<String, Iterable<byte[]>> state = maps.get();
    Optional<Path> samples = snapshot(wanted, now, missing);
    try (var archive = new ArchiveWriter(out)) {
      archive.addText("format-version", dataFormat + "\n");
      for (var map : state.entrySet()) {
        archive.addMap(map.getKey(), map.getValue());
      }
      addHistory(archive);
      if (samples.isPresent()) {
        addSamples(archive, samples.get());
      }
      archive.finish(now, stateSince, samples.isPresent(), missing);
    } finally {
      if (samples.isPresent()) {
        BlockFolders.remove(samples.get());
      }
    }
    if (missing.isEmpty()) {
      LOG.atInfo().addKeyValue("samples", samples.isPresent()).log("Backup completed");
    } else {
      LOG.atError().addKeyValue("missing", missing).log("The backup is incomplete");
    }
  }

  private Optional<Path> snapshot(Samples wanted, Instant now, List<String> missing)
      throws IOException {
    if (wanted == Samples.NONE) {
      return Optional.empty();
    }
    try {
      return Optional.of(directory.resolve("samples/snapshots").resolve(store.snapshot(true, now)));
    } catch (IOException e) {
      if (wanted == Samples.REQUIRED) {
        throw e;
      }
      missing.add("all samples: " + e.getMessage());
      return Optional.empty();
    }
  }

  /// A damaged block is archived with its marker, so a restored member knows of the damage.
  private List<String> missingSamples() throws IOException {
    StoreIntegrity integrity = store.replica().integrity();
    integrity.verifyAll(BlockDamage.FoundBy.BACKUP);
    var missing = new ArrayList<String>();
    for (BlockDamage damage : integrity.damaged()) {
      missing.add("samples of the damaged block " + damage.block());
    }
    if (missing.isEmpty() && !hasAllSamples.getAsBoolean()) {
      missing.add("samples that the member has not yet copied from its peers");
    }
    return missing;
  }

  /// History files are append-only, and their reader ignores an incomplete last record.
  private void addHistory(ArchiveWriter archive) throws IOException {
    for (Path file : DiskHistory.files(directory.resolve("history"))) {
      try {
        archive.addFile(directory.relativize(file).toString(), file);
      } catch (NoSuchFileException _) {
        LOG.atDebug().addKeyValue("file", file).log("A history file expired during the backup");
      }
    }
  }

  private static void addSamples(ArchiveWriter archive, Path snapshot) throws IOException {
    try (Stream<Path> files = Files.walk(snapshot)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        archive.addFile("samples/" + snapshot.relativize(file), file);
      }
    }
  }
}
