package tocsin.http;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;

/// Detects changes to a file without reading it.
public final class FileVersion {
  private FileVersion() {}

  /// The modification time, size and inode. Replacing the file changes at least one of them.
  public static String of(Path file) {
    try {
      var seen = Files.readAttributes(file, BasicFileAttributes.class);
      return seen.lastModifiedTime() + " " + seen.size() + " " + seen.fileKey();
    } catch (IOException e) {
      return "absent";
    }
  }
}
