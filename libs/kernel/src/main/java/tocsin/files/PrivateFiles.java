package tocsin.files;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the files of a folder with secrets from other users.
public final class PrivateFiles {
  private static final Logger LOG = LoggerFactory.getLogger(PrivateFiles.class);
  private static final Set<PosixFilePermission> FOLDER =
      PosixFilePermissions.fromString("rwx------");
  private static final Set<PosixFilePermission> FILE = PosixFilePermissions.fromString("rw-------");

  private static final int ALL_BITS = 07777;
  private static final int SET_GROUP = 02000;
  private static final int GROUP = 070;
  private static final int GROUP_WRITE = 020;
  private static final int OTHERS = 07;
  private static final int OTHERS_WRITE = 02;

  private PrivateFiles() {}

  /// Creates a folder that only its owner can read, or corrects it and its files. A failure is only
  /// logged, because some volumes have fixed modes.
  public static void restrict(Path folder) {
    try (Stream<Path> all = Files.walk(Files.createDirectories(folder))) {
      for (Path path : all.toList()) {
        Files.setPosixFilePermissions(path, Files.isDirectory(path) ? FOLDER : FILE);
      }
    } catch (IOException | UnsupportedOperationException e) {
      LOG.atWarn()
          .addKeyValue("folder", folder)
          .addKeyValue("err", e)
          .log("Restricting a folder with secrets to its owner failed");
    }
  }

  /// Creates a folder that other users cannot read. One that exists stays as it is.
  public static void createFolder(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      close(Files.createDirectories(folder));
    }
  }

  /// Takes away the access of other users to a file, or to a folder and so to all in it. The group
  /// keeps its access if it may write or is inherited, as on a volume with `fsGroup`.
  ///
  /// @return false if that failed, as for another user's file or on a volume with fixed modes
  public static boolean close(Path path) {
    try {
      int mode = mode(path);
      boolean isShared =
          (mode & SET_GROUP) != 0 || ((mode & GROUP_WRITE) != 0 && (mode & OTHERS_WRITE) == 0);
      int closed = mode & ~(isShared ? OTHERS : GROUP | OTHERS);
      if (closed != mode) {
        Files.setAttribute(path, "unix:mode", closed);
      }
      return isClosed(path);
    } catch (IOException | UnsupportedOperationException e) {
      LOG.atDebug()
          .addKeyValue("path", path)
          .addKeyValue("err", e)
          .log("Restricting access failed");
      return false;
    }
  }

  /// Whether users outside the owner and the group have no access.
  public static boolean isClosed(Path path) throws IOException {
    try {
      return (mode(path) & OTHERS) == 0;
    } catch (UnsupportedOperationException _) {
      return true; // the file system has no modes
    }
  }

  private static int mode(Path path) throws IOException {
    return (int) Files.getAttribute(path, "unix:mode") & ALL_BITS;
  }

  /// Creates or empties a file for writing. A new one is private if its folder is.
  public static FileChannel create(Path file) throws IOException {
    var options =
        Set.of(
            StandardOpenOption.CREATE,
            StandardOpenOption.TRUNCATE_EXISTING,
            StandardOpenOption.WRITE);
    var folder = Files.getFileAttributeView(file.resolveSibling("."), PosixFileAttributeView.class);
    return folder != null && folder.readAttributes().permissions().equals(FOLDER)
        ? FileChannel.open(file, options, PosixFilePermissions.asFileAttribute(FILE))
        : FileChannel.open(file, options);
  }
}
