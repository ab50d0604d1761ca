package tocsin.server.environment;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.durable.NewerFormatException;
import tocsin.files.PrivateFiles;
import tocsin.server.files.DataPrivacy;
import tocsin.server.member.environment.StartException;

/// The locked data directory, and the member name stored in it. Components take it as a parameter,
/// so that none opens a file without the lock.
public record DataDirectory(Path folder, FileChannel lock, String name) implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(DataDirectory.class);
  private static final String NAME_FILE = "member-name";

  /// Makes the folder when it is not there, and takes hold of it.
  ///
  /// @throws StartException if it cannot be written, is locked, or has data of a newer format
  public static DataDirectory open(Path folder) throws StartException {
    try {
      PrivateFiles.createFolder(folder);
      FileChannel lock =
          FileChannel.open(
              folder.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
      if (!isTaken(lock)) {
        lock.close();
        throw new StartException("another process uses the data directory " + folder);
      }
      try {
        DataFormat.checkAndMark(folder);
        DataPrivacy.protect(folder);
        return new DataDirectory(folder, lock, name(folder.resolve(NAME_FILE)));
      } catch (IOException | StartException e) {
        lock.close();
        throw e;
      }
    } catch (NewerFormatException e) {
      throw new StartException(String.valueOf(e.getMessage()), e);
    } catch (IOException e) {
      throw new StartException("cannot use the data directory " + folder + ": " + e, e);
    }
  }

  /// When a member first used the directory, or a copy of it.
  public static Instant firstUse(Path folder) throws IOException {
    return Files.getLastModifiedTime(folder.resolve(NAME_FILE)).toInstant();
  }

  /// Stores the advertised address.
  ///
  /// @return the previous one; empty if it is unknown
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
          .log("Storing the advertised address failed");
      return "";
    }
  }

  /// Deletes the stored name, so that the next start creates one. Returns false if that fails.
  ///
  /// @param other the address of the member that keeps the name
  boolean giveUpName(String other) {
    var event = LOG.atWarn().addKeyValue("name", name).addKeyValue("other", other);
    try {
      Files.deleteIfExists(folder.resolve(NAME_FILE));
      event.log(
          "Another member has this member's name, as after cloning a disk; starting again"
              + " with a new name");
      return true;
    } catch (IOException e) {
      event
          .addKeyValue("err", e)
          .log(
              "Another member has this member's name, and deleting the member-name"
                  + " file failed; notifications will be duplicated");
      return false;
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

  /// Reads or creates the name. The file also holds its own inode number, so that a copied
  /// directory gets a new name.
  private static String name(Path file) throws IOException {
    List<String> kept = Files.exists(file) ? lines(file) : List.of();
    String name = kept.isEmpty() ? "" : kept.getFirst().strip();
    String number = kept.size() < 2 ? "" : kept.get(1).strip();
    boolean isCopy = !number.isEmpty() && !number.equals(number(file));
    if (!name.isEmpty() && !number.isEmpty() && !isCopy) {
      return name;
    }
    if (isCopy) {
      LOG.atWarn()
          .addKeyValue("folder", file.getParent())
          .log("The data directory is a copy; this member will use a new name");
    }
    String taken = name.isEmpty() || isCopy ? UUID.randomUUID().toString() : name;
    Path draft = file.resolveSibling("member-name.draft");
    Files.deleteIfExists(draft);
    Files.createFile(draft);
    Files.writeString(draft, taken + "\n" + number(draft) + "\n");
    Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
    return taken;
  }

  private static List<String> lines(Path file) throws IOException {
    try {
      return Files.readAllLines(file);
    } catch (IOException e) {
      throw new IOException(
          file + " is unreadable (" + e + "); delete it to give the member a new name", e);
    }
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
