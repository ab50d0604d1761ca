package tocsin.storage.head;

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

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.Set;

/// What the head held at some moment, in a file, so that a start reads only the log behind that
/// moment. The log stays whole up to its own checkpoints: an image that is missing, torn, or of
/// another time costs time and nothing else.
///
/// The file is a row of sections, each behind its length and checksum: a head, series with the
/// strings that are new, exemplars, an end. Chunks that are in files are named, not copied.
public final class HeadImage {
    static final int SERIES = 1;
    static final int EXEMPLARS = 2;
    static final int END = 3;
    private static final Logger LOG = LoggerFactory.getLogger(HeadImage.class);
    private static final int MAGIC = 0x70C51A6E;
    private static final int VERSION = 1;

    /// Its hash is written too: series are found by theirs, and a change of it would lose them.
    private static final Labels PROBE = Labels.of("__name__", "probe", "ä", "ö");

    private final Path file;

    /// The image of a folder.
    public HeadImage(Path folder) {
        file = folder.resolve("head_image");
    }

    /// The first segments of the logs that are not in an image.
    public record Ends(int main, int late) {}

    /// Makes durable what an image relies on.
    @FunctionalInterface
    public interface Sync {
        /// Returns when the logs are safe.
        void sync() throws IOException;
    }

    /// The bytes it takes; 0 when there is none.
    public long size() throws IOException {
        return Files.exists(file) ? Files.size(file) : 0;
    }

    /// Writes an image in place of the one before.
    ///
    /// @param ends segments that were begun before this was called
    /// @param logs called once all series are written: each must be known to the log by then
    /// @throws IOException when the disk fails; the one before stays
    public void write(Head head, Ends ends, Sync logs) throws IOException {
        Path draft = file.resolveSibling(file.getFileName() + ".tmp");
        Set<Integer> files;
        try (FileChannel channel =
                FileChannel.open(
                        draft,
                        StandardOpenOption.CREATE,
                        StandardOpenOption.TRUNCATE_EXISTING,
                        StandardOpenOption.WRITE)) {
            var writer = new ImageWriter(channel, head.sealed());
            var first = new ByteOut(64).u32(MAGIC).u8(VERSION).u64(LabelKey.hashOf(PROBE));
            writer.write(first.u32(ends.main()).u32(ends.late()));
            for (MemSeries series : head.inOrderOfBirth()) {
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
        Files.move(
                draft, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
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

    /// Takes series as they are read.
    @FunctionalInterface
    public interface Taker {
        /// A series that goes on from where it was.
        ///
        /// @param end the time of its last sample in order; the smallest number when it has none
        void take(MemSeries series, long end);
    }

    /// Checks the snapshot's version without changing the file. The version also applies to the
    /// head chunk files, which have no header and are read only through the snapshot.
    ///
    /// @return where WAL replay starts; empty if the snapshot is missing or its header is damaged
    /// @throws NewerFormatException if the version is newer
    public Optional<Ends> checkFormat() throws NewerFormatException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            return readHead(new ImageSections(channel).next());
        } catch (NewerVersionException e) {
            throw new NewerFormatException(file, e);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /// Fills an empty head.
    ///
    /// @param usable whether the logs go on where an image ends
    /// @return where to go on; nothing when the head is still empty, and all of the log is to be
    ///   read
    public Optional<Ends> read(Head head, UsableEnds usable, Taker taker) throws IOException {
        Optional<Ends> ends = Optional.empty();
        Set<Integer> files = Set.of();
        if (Files.exists(file)) {
            var reader = new ImageReader(head, taker);
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
                var sections = new ImageSections(channel);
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
                        .addKeyValue("why", e)
                        .log("The image of the head cannot be used; all of the log is read");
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

    /// Says whether the logs go on there.
    @FunctionalInterface
    public interface UsableEnds {
        /// Whether nothing is missing behind these ends.
        boolean test(Ends ends);
    }

    private static Optional<Ends> readHead(@Nullable ByteIn in) throws CorruptDataException {
        if (in == null || in.u32() != MAGIC) {
            throw new CorruptDataException("no image of a head");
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
