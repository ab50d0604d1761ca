package tocsin.storage.head;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.durable.NewerFormatException;
import tocsin.labels.Labels;
import tocsin.labels.LabelsBuilder;
import tocsin.replica.NewerVersionException;
import tocsin.storage.codec.ByteIn;
import tocsin.storage.codec.ByteOut;
import tocsin.storage.codec.CorruptDataException;

/// A snapshot of the head, which lets a start replay only the later part of the WAL. If it is
/// missing, damaged or outdated, the whole WAL is replayed, and chunks copied from peers are copied
/// again.
///
/// The file consists of sections, each preceded by its length and checksum: a header, series with
/// their new symbols, exemplars and an end marker. Mapped chunks are referenced, not copied.
public final class HeadImage {
  static final int SERIES = 1;
  static final int EXEMPLARS = 2;
  static final int END = 3;
  private static final Logger LOG = LoggerFactory.getLogger(HeadImage.class);
  private static final int MAGIC = 0x70C51A6E;
  private static final int VERSION = 1;

  /// Its hash is stored to detect a change of the hash function, which would invalidate the stored
  /// hashes.
  private static final Labels PROBE = Labels.of("__name__", "probe", "ä", "ö");

  private final Path file;

  /// The snapshot in a store's directory.
  public HeadImage(Path folder) {
    file = folder.resolve("head_image");
  }

  /// The first segment of each log that a snapshot does not cover.
  public record Ends(int main, int late) {}

  /// Syncs the logs that a snapshot depends on.
  @FunctionalInterface
  public interface Sync {
    /// Returns when the logs are durable.
    void sync() throws IOException;
  }

  /// The size of the file; 0 if it does not exist.
  public long size() throws IOException {
    return Files.exists(file) ? Files.size(file) : 0;
  }

  /// Replaces the snapshot.
  ///
  /// @param ends segments that were started before this call
  /// @param logs called after all series are written, because the WAL must define each of them
  /// @throws IOException if writing fails; the previous snapshot remains
  public void write(Head head, Ends ends, Sync logs) throws IOException {
    Path draft = file.resolveSibling(file.getFileName() + ".tmp");
    Set<Integer> files;
    try (FileChannel channel =
        FileChannel.open(
            draft,
            StandardOpenOption.CREATE,
            StandardOpenOption.TRUNCATE_EXISTING,
            StandardOpenOption.WRITE)) {
      var writer = new SnapshotWriter(channel, head.sealed());
      var first = new ByteOut(64).u32(MAGIC).u8(VERSION).u64(LabelKey.hashOf(PROBE));
      writer.write(first.u32(ends.main()).u32(ends.late()));
      for (MemSeries series : head.seriesById()) {
        series.show(writer);
        writer.flushMany();
      }
      writer.flush();
      writer.exemplars(head.exemplars());
      writer.write(new ByteOut(16).u8(END));
      files = writer.files();
      logs.sync();
      head.sealed().sync();
      channel.force(true);
    } catch (IOException e) {
      Files.deleteIfExists(draft);
      throw e;
    }
    Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    syncFolder();
    head.sealed().named(files);
  }

  private void syncFolder() throws IOException {
    Path folder = file.getParent();
    if (folder != null) {
      try (FileChannel directory = FileChannel.open(folder, StandardOpenOption.READ)) {
        directory.force(true);
      }
    }
  }

  /// Receives the restored series.
  @FunctionalInterface
  public interface Taker {
    /// Receives one series.
    ///
    /// @param end its last in-order timestamp, or `Long.MIN_VALUE`
    void take(MemSeries series, long end);
  }

  /// Checks the snapshot's version without changing the file. The version also applies to the head
  /// chunk files, which have no header and are read only through the snapshot.
  ///
  /// @return where WAL replay starts; empty if the snapshot is missing or its header is damaged
  /// @throws NewerFormatException if the version is newer
  public Optional<Ends> checkFormat() throws NewerFormatException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
      return readHead(new SnapshotSections(channel).next());
    } catch (NewerVersionException e) {
      throw new NewerFormatException(file, e);
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /// Loads the snapshot into an empty head.
  ///
  /// @param usable checks that the logs continue where the snapshot ends
  /// @return where replay starts; empty if the whole WAL must be replayed
  public Optional<Ends> read(Head head, UsableEnds usable, Taker consumer) throws IOException {
    Optional<Ends> ends = Optional.empty();
    Set<Integer> files = Set.of();
    if (Files.exists(file)) {
      var reader = new SnapshotReader(head, consumer);
      try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
        var sections = new SnapshotSections(channel);
        ends = readHead(sections.next()).filter(usable::test);
        if (ends.isPresent()) {
          reader.readAll(sections);
          head.sealed().verify();
          files = reader.files();
        }
      } catch (NewerVersionException e) {
        throw new NewerFormatException(file, e);
      } catch (IOException e) {
        LOG.atWarn()
            .addKeyValue("file", file)
            .addKeyValue("err", e)
            .log("Loading the head snapshot failed; the whole WAL will be replayed");
        ends = Optional.empty();
        files = Set.of();
        head.clear();
      }
    }
    if (ends.isEmpty()) {
      Files.deleteIfExists(file);
    }
    head.sealed().named(files);
    return ends;
  }

  /// Checks that the logs continue a snapshot.
  @FunctionalInterface
  public interface UsableEnds {
    /// Whether all segments from these on exist.
    boolean test(Ends ends);
  }

  private static Optional<Ends> readHead(@Nullable ByteIn in) throws CorruptDataException {
    if (in == null || in.u32() != MAGIC) {
      throw new CorruptDataException("not a head snapshot");
    }
    int version = in.u8();
    if (version > VERSION) {
      throw new NewerVersionException("head snapshot version", version, VERSION);
    }
    boolean known = version == VERSION && in.u64() == LabelKey.hashOf(PROBE);
    return known ? Optional.of(new Ends(in.u32(), in.u32())) : Optional.empty();
  }

  static void write(ByteOut out, Labels labels) {
    out.uvarint(labels.size());
    labels.forEachLabel((name, value) -> out.text(name).text(value));
  }

  static Labels readLabels(ByteIn in) throws CorruptDataException {
    int count = in.count(2);
    var labels = new LabelsBuilder();
    for (int i = 0; i < count; i++) {
      labels.set(in.text(), in.text());
    }
    return labels.build();
  }
}
