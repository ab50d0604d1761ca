package tocsin.server.wiring;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tocsin.durable.NewerFormatException;
import tocsin.server.lifecycle.StartException;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.UUID;

/// The storage folder of a member, held by this process alone, and the name that lives in it: the
/// same member under whatever address. Whoever keeps anything there asks for it, so that nothing is
/// opened that another process has open.
public record Home(Path folder, FileChannel lock, String name) implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Home.class);

    /// Makes the folder when it is not there, and takes hold of it.
    ///
    /// @throws StartException if it cannot be written, is locked, or has data of a newer format
    public static Home open(Path folder) throws StartException {
        try {
            Files.createDirectories(folder);
            FileChannel lock =
                    FileChannel.open(
                            folder.resolve("lock"),
                            StandardOpenOption.CREATE,
                            StandardOpenOption.WRITE);
            if (!isTaken(lock)) {
                lock.close();
                throw new StartException("another process uses the storage folder " + folder);
            }
            try {
                DataFormat.checkAndMark(folder);
                return new Home(folder, lock, name(folder.resolve("member-name")));
            } catch (IOException | StartException e) {
                lock.close();
                throw e;
            }
        } catch (NewerFormatException e) {
            throw new StartException(String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw new StartException("cannot keep anything in " + folder + ": " + e, e);
        }
    }

    /// Notes where others reach this member now.
    ///
    /// @return where they did in its last life; empty when that is not known
    String movedTo(String address) {
        Path file = folder.resolve("member-address");
        try {
            String before = Files.exists(file) ? Files.readString(file).strip() : "";
            Files.writeString(file, address + "\n");
            return before;
        } catch (IOException e) {
            LOG.atWarn()
                    .addKeyValue("file", file)
                    .addKeyValue("err", e)
                    .log("The member's address could not be kept");
            return "";
        }
    }

    private static boolean isTaken(FileChannel channel) throws IOException {
        try {
            FileLock lock = channel.tryLock();
            return lock != null;
        } catch (OverlappingFileLockException e) {
            return false;
        }
    }

    /// The name in a file, beside which stands the file's own number: in a copy of the folder it is
    /// another, and a copy is another member.
    private static String name(Path file) throws IOException {
        List<String> kept = Files.exists(file) ? Files.readAllLines(file) : List.of();
        String name = kept.isEmpty() ? "" : kept.getFirst().strip();
        String number = kept.size() < 2 ? "" : kept.get(1).strip();
        boolean isCopy = !number.isEmpty() && !number.equals(number(file));
        if (!name.isEmpty() && !number.isEmpty() && !isCopy) {
            return name;
        }
        if (isCopy) {
            LOG.atWarn()
                    .addKeyValue("folder", file.getParent())
                    .log("The storage folder is a copy: this member takes a name of its own");
        }
        String taken = name.isEmpty() || isCopy ? UUID.randomUUID().toString() : name;
        Path draft = file.resolveSibling("member-name.draft");
        Files.deleteIfExists(draft);
        Files.createFile(draft);
        Files.writeString(draft, taken + "\n" + number(draft) + "\n");
        Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        return taken;
    }

    private static String number(Path file) throws IOException {
        Object key = Files.readAttributes(file, BasicFileAttributes.class).fileKey();
        return key == null ? "none" : key.toString().replaceAll(".*ino=(\\d+).*", "$1");
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }
}
