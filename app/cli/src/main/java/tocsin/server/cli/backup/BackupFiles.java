package tocsin.server.cli.backup;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/// File operations that both subcommands need.
final class BackupFiles {
  private BackupFiles() {}

  /// Forces a file, or the names in a directory, to disk.
  static void sync(Path path) throws IOException {
    try (FileChannel channel = FileChannel.open(path)) {
      channel.force(true);
    }
  }
}
