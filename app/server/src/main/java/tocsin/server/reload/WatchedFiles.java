package tocsin.server.reload;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import tocsin.files.Globs;

/// Detects changes to the files of a configuration. Links are followed, because Kubernetes updates
/// a ConfigMap by swapping one.
final class WatchedFiles {
  private WatchedFiles() {}

  /// A text that changes when a file that the globs match is added, removed or written.
  static String version(List<String> globs) {
    var version = new StringBuilder();
    for (String glob : globs) {
      try {
        Globs.matching(glob, Path.of("")).forEach(file -> version.append(version(file)));
      } catch (IOException e) {
        version.append(glob).append(" unreadable\n");
      }
    }
    return version.toString();
  }

  /// A text that changes when the file is written or replaced.
  static String version(Path file) {
    try {
      var attributes = Files.readAttributes(file, BasicFileAttributes.class);
      return "%s %s %d %s %b\n"
          .formatted(
              file,
              attributes.fileKey(),
              attributes.size(),
              attributes.lastModifiedTime(),
              Files.isReadable(file));
    } catch (IOException e) {
      return file + " unreadable\n";
    }
  }
}
