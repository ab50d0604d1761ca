package tocsin.jepsen.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// Records each running child process in a file, so that `.ci/leaks` can end exactly those that
/// outlive the harness.
final class Started {
  /// Not in a shared folder, where another user could name a process for root to end.
  private static final Path FOLDER =
      Path.of(System.getProperty("user.home"), ".cache", "tocsin", "harness");

  private Started() {}

  private static Path file(long pid) {
    return FOLDER.resolve(ProcessHandle.current().pid() + "-" + pid);
  }

  /// The start time is included, because process ids are reused.
  static void note(long pid) {
    Optional<String> began = began(pid);
    if (began.isEmpty()) {
      return;
    }
    try {
      Files.createDirectories(FOLDER);
      Files.writeString(file(pid), began.get());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Optional<String> began(long pid) {
    try {
      String stat = Files.readString(Path.of("/proc", Long.toString(pid), "stat"));
      return Optional.of(stat.replaceAll(".*\\) ", "").split(" ", -1)[19]);
    } catch (IOException e) {
      // The process has exited, or there is no /proc.
      return Optional.empty();
    }
  }

  static void forget(long pid) {
    try {
      Files.deleteIfExists(file(pid));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
