package tocsin.storage.wal;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.storage.codec.ByteIn;
import tocsin.storage.codec.CorruptDataException;

/// Replays a WAL from its newest checkpoint. The corrupt end of a segment is moved to a separate
/// file and logged. Later segments are still read, because no record spans two.
public final class WalReplay {
  private static final Logger LOG = LoggerFactory.getLogger(WalReplay.class);
  private static final long CHECKED_BYTES_IF_COVERED = 1 << 20;

  private final Path folder;
  private final WalMetrics metrics;
  private final boolean readOnly;

  /// Prepares to replay the WAL in a directory.
  public WalReplay(Path folder, WalMetrics metrics) {
    this(folder, metrics, false);
  }

  private WalReplay(Path folder, WalMetrics metrics, boolean readOnly) {
    this.folder = folder;
    this.metrics = metrics;
    this.readOnly = readOnly;
  }

  /// Prepares to replay another process's WAL. Corrupt parts are skipped and left unchanged.
  public static WalReplay readOnly(Path folder, WalMetrics metrics) {
    return new WalReplay(folder, metrics, true);
  }

  /// Reads everything.
  ///
  /// @throws IOException when a file cannot be read at all
  public void read(WalVisitor visitor) throws IOException {
    readBefore(Integer.MAX_VALUE, visitor);
  }

  /// Reads the segments from `first` on.
  public void readFrom(int first, WalVisitor visitor) throws IOException {
    var files = new ArrayList<Path>();
    for (int number : WalFormat.segments(folder)) {
      if (number >= first) {
        files.add(WalFormat.segment(folder, number));
      }
    }
    read(files, visitor);
  }

  /// Whether all segments from `first` on exist and are not checkpointed.
  public boolean goesOnFrom(int first) throws IOException {
    List<Integer> behind =
        WalFormat.segments(folder).stream().filter(number -> number >= first).toList();
    List<Integer> checkpoints = WalFormat.checkpoints(folder);
    return !behind.isEmpty()
        && behind.getFirst() == first
        && behind.getLast() - first == behind.size() - 1
        && (checkpoints.isEmpty() || checkpoints.getLast() < first);
  }

  /// Reads everything before a segment.
  void readBefore(int end, WalVisitor visitor) throws IOException {
    read(files(folder, end), visitor);
  }

  private void read(List<Path> files, WalVisitor visitor) throws IOException {
    for (int i = 0; i < files.size(); i++) {
      Path file = files.get(i);
      Optional<WalReader.Torn> torn = WalReader.read(file, record -> readRecord(record, visitor));
      if (torn.isPresent() && readOnly) {
        LOG.atWarn()
            .addKeyValue("file", file)
            .addKeyValue("err", torn.get().why())
            .log("Skipped the corrupt end of a WAL segment");
      } else if (torn.isPresent()) {
        setAside(file, torn.get());
      }
      LOG.atInfo()
          .addKeyValue("segment", i + 1)
          .addKeyValue("of", files.size())
          .log("WAL segment loaded");
    }
  }

  /// Unknown record types are skipped only in a read-only log, where no checkpoint can drop them.
  private void readRecord(ByteIn record, WalVisitor visitor) throws CorruptDataException {
    if (readOnly) {
      WalRecords.read(record, visitor);
    } else {
      WalRecords.read(WalRecords.readKnownType(record), record, visitor);
    }
  }

  /// Checks, without changing it, that the log in `folder` has no record of a newer type.
  ///
  /// Files that a head snapshot covers can add up to gigabytes and are not replayed, so only their
  /// beginning is checked. A newer record further in fails the checkpoint that would drop it.
  ///
  /// @param replayFrom the first segment that the head snapshot does not cover, if there is one
  /// @throws tocsin.durable.NewerFormatException if the log has such a record
  public static void checkFormat(Path folder, Optional<Integer> replayFrom) throws IOException {
    List<Path> covered = replayFrom.isPresent() ? files(folder, replayFrom.get()) : List.of();
    for (Path file : files(folder, Integer.MAX_VALUE)) {
      long maxBytes = covered.contains(file) ? CHECKED_BYTES_IF_COVERED : Long.MAX_VALUE;
      // Replay repairs and reports a torn segment.
      var _ = WalReader.read(file, maxBytes, WalRecords::readKnownType);
    }
  }

  /// The files to read, in order.
  private static List<Path> files(Path folder, int end) throws IOException {
    var files = new ArrayList<Path>();
    int after = -1;
    List<Integer> checkpoints = WalFormat.checkpoints(folder);
    if (!checkpoints.isEmpty()) {
      after = checkpoints.getLast();
      Path checkpoint = WalFormat.checkpoint(folder, after);
      for (int number : WalFormat.segments(checkpoint)) {
        files.add(WalFormat.segment(checkpoint, number));
      }
    }
    for (int number : WalFormat.segments(folder)) {
      if (number > after && number < end) {
        files.add(WalFormat.segment(folder, number));
      }
    }
    return files;
  }

  private void setAside(Path file, WalReader.Torn torn) throws IOException {
    metrics.corrupt();
    long size = Files.size(file);
    Path aside = file.resolveSibling(file.getFileName() + ".torn");
    try (FileChannel from =
            FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE);
        FileChannel into =
            FileChannel.open(
                aside,
                StandardOpenOption.CREATE,
                StandardOpenOption.TRUNCATE_EXISTING,
                StandardOpenOption.WRITE)) {
      from.transferTo(torn.wholeBytes(), size - torn.wholeBytes(), into);
      into.force(true);
      from.truncate(torn.wholeBytes());
      from.force(true);
    }
    LOG.atWarn()
        .addKeyValue("file", file)
        .addKeyValue("err", torn.why())
        .addKeyValue("bytes", size - torn.wholeBytes())
        .addKeyValue("aside", aside)
        .log(
            "Repaired a corrupt WAL segment; the unreadable part was moved to a"
                + " separate file");
  }

  /// Removes the segments that a checkpoint replaces, and older checkpoints.
  static void removeBefore(Path folder, int checkpoint) throws IOException {
    for (int number : WalFormat.segments(folder)) {
      if (number <= checkpoint) {
        Files.deleteIfExists(WalFormat.segment(folder, number));
      }
    }
    for (int number : WalFormat.checkpoints(folder)) {
      if (number < checkpoint) {
        removeFolder(WalFormat.checkpoint(folder, number));
      }
    }
  }

  static void removeFolder(Path folder) throws IOException {
    if (Files.isDirectory(folder)) {
      try (var files = Files.list(folder)) {
        for (Path file : files.toList()) {
          Files.delete(file);
        }
      }
      Files.delete(folder);
    }
  }

  static void moveInPlace(Path draft, Path place) throws IOException {
    Files.move(draft, place, StandardCopyOption.ATOMIC_MOVE);
    Wal.syncFolder(parent(place));
  }

  private static Path parent(Path place) {
    Path parent = place.getParent();
    return parent == null ? place : parent;
  }
}
