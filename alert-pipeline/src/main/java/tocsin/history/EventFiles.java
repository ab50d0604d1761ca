package tocsin.history;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tocsin.durable.NewerFormatException;
import tocsin.replica.FieldWriter;
import tocsin.replica.NewerVersionException;

import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/// The files of a history: numbered, each a sixteenth of the whole, the oldest deleted when all
/// together grow over the limit. A record is its length, its CRC-32C, its bytes; what is not whole
/// ends a file. History is evidence and no state, so it is handed to the system and not forced to
/// the disk: a power cut may cost its last seconds, a crash of the program its last milliseconds.
///
/// Written by one thread; read by any.
final class EventFiles {
    private static final Logger LOG = LoggerFactory.getLogger(EventFiles.class);
    private static final int PARTS = 16;
    private static final int MOST_FILES = 256;
    private static final int HEADER = 8;
    private static final int BUFFER = 64 << 10;
    private static final String SUFFIX = ".events";

    private final Path folder;
    private final long limit;
    private final FieldWriter record = new FieldWriter(0);
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER);
    private FileChannel channel;
    private long number;
    private long written;

    EventFiles(Path folder, long limit) throws IOException {
        this.folder = folder;
        this.limit = limit;
        Files.createDirectories(folder);
        List<Path> known = files(folder);
        this.number = known.isEmpty() ? 1 : number(known.getLast()) + 1;
        this.channel = open();
        forget();
    }

    static void checkFormat(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return;
        }
        for (Path file : files(folder)) {
            try {
                read(ByteBuffer.wrap(Files.readAllBytes(file)), EventCodec::checkFormat);
            } catch (NewerVersionException e) {
                throw new NewerFormatException(file, e);
            } catch (IOException | IllegalArgumentException e) {
                LOG.atDebug()
                        .addKeyValue("file", file)
                        .setCause(e)
                        .log("Format check skipped damaged history");
            }
        }
    }

    private FileChannel open() throws IOException {
        Path file = folder.resolve(String.format(Locale.ROOT, "%010d%s", number, SUFFIX));
        return FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    /// The files, oldest first.
    private static List<Path> files(Path folder) throws IOException {
        try (Stream<Path> all = Files.list(folder)) {
            return all.filter(file -> name(file).matches("[0-9]{10}\\.events")).sorted().toList();
        }
    }

    private static String name(Path file) {
        return String.valueOf(file.getFileName());
    }

    private static long number(Path file) {
        return Long.parseLong(name(file).substring(0, 10));
    }

    /// Deletes the oldest files while there is too much.
    private void forget() throws IOException {
        List<Path> all = files(folder);
        long size = 0;
        for (int i = all.size() - 1; i >= 0; i--) {
            size += Files.size(all.get(i));
            boolean tooMuch = size > limit - limit / PARTS || all.size() - i > MOST_FILES;
            if (tooMuch && i < all.size() - 1) {
                Files.delete(all.get(i));
            }
        }
    }

    void write(List<Event> events) throws IOException {
        for (Event event : events) {
            EventCodec.encode(event, record);
            int framed = HEADER + record.length();
            if (framed > buffer.remaining()) {
                drain(buffer);
            }
            if (framed > buffer.capacity()) {
                var whole = ByteBuffer.allocate(framed);
                frame(whole);
                drain(whole);
            } else {
                frame(buffer);
            }
        }
        drain(buffer);
        if (written > limit / PARTS) {
            next();
        }
    }

    private void next() throws IOException {
        number++;
        FileChannel next = open();
        channel.close();
        channel = next;
        written = 0;
        forget();
    }

    private void frame(ByteBuffer into) {
        int length = record.length();
        into.putInt(length).putInt(checksum(record.array(), length)).put(record.array(), 0, length);
    }

    /// Writes whole records. What a disk refuses is not tried again; what a full one took a part of
    /// is cut off before the next, which nobody would find behind it.
    private void drain(ByteBuffer bytes) throws IOException {
        bytes.flip();
        try {
            if (channel.size() > written) {
                channel.truncate(written);
            }
            int length = bytes.remaining();
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            written += length;
        } finally {
            bytes.clear();
        }
    }

    private static int checksum(byte[] record, int length) {
        var crc = new CRC32C();
        crc.update(record, 0, length);
        return (int) crc.getValue();
    }

    /// The newest events that pass, oldest first.
    List<Event> find(Predicate<Event> wanted, int most) throws IOException {
        List<Event> found = List.of();
        for (Path file : files(folder).reversed()) {
            if (found.size() >= most) {
                break;
            }
            var all = new ArrayList<>(newest(file, wanted, most - found.size()));
            all.addAll(found);
            found = all;
        }
        return found;
    }

    private static List<Event> newest(Path file, Predicate<Event> wanted, int most)
            throws IOException {
        var found = new ArrayDeque<Event>();
        try {
            read(
                    ByteBuffer.wrap(Files.readAllBytes(file)),
                    record -> {
                        Event event = EventCodec.decode(record);
                        if (wanted.test(event)) {
                            if (found.size() >= most) {
                                found.removeFirst();
                            }
                            found.addLast(event);
                        }
                    });
        } catch (NoSuchFileException e) {
            LOG.debug("{} was forgotten while it was to be read", file, e);
        } catch (IllegalArgumentException | BufferUnderflowException e) {
            LOG.warn("{} holds what cannot be read", file, e);
        }
        return List.copyOf(found);
    }

    private static void read(ByteBuffer bytes, Consumer<byte[]> each) {
        while (bytes.remaining() >= HEADER) {
            int length = bytes.getInt();
            int checksum = bytes.getInt();
            if (length < 0 || length > bytes.remaining()) {
                return;
            }
            byte[] record = new byte[length];
            bytes.get(record);
            if (checksum(record, length) != checksum) {
                return;
            }
            each.accept(record);
        }
    }

    void close() throws IOException {
        channel.close();
    }
}
