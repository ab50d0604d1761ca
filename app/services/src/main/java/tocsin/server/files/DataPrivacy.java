package tocsin.server.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.files.PrivateFiles;

/// Keeps the contents of a data directory from the other users of the host.
public final class DataPrivacy {
  private static final Logger LOG = LoggerFactory.getLogger(DataPrivacy.class);

  /// What a member creates. Alertmanager's files are not among it, because Alertmanager must be
  /// able to read them after a rollback.
  private static final Pattern OWN =
      Pattern.compile(
          "state|history|samples|remote-write|rollback|last-valid-config|rule-files"
              + "|team-files|format-version|lock|alive|restored|state-before-rollback|member-\\w+");

  private DataPrivacy() {}

  /// Closes a directory that has only a member's files. In any other, such as a volume or one that
  /// Alertmanager has used, it closes these files. A failure is only logged.
  public static void protect(Path directory) {
    try {
      if (PrivateFiles.isClosed(directory)) {
        return;
      }
      List<Path> all;
      try (Stream<Path> entries = Files.list(directory)) {
        all = entries.toList();
      }
      List<Path> own = all.stream().filter(DataPrivacy::isOwn).toList();
      if (own.size() == all.size()
          && isOnlyForItsOwner(directory)
          && PrivateFiles.close(directory)) {
        return;
      }
      List<Path> open = own.stream().filter(each -> !PrivateFiles.close(each)).toList();
      if (!open.isEmpty()) {
        LOG.atWarn()
            .addKeyValue("files", open)
            .log("Other users can read the data, and its modes cannot be changed");
      }
    } catch (IOException e) {
      LOG.atWarn()
          .addKeyValue("folder", directory)
          .addKeyValue("err", e)
          .log("Restricting access to the data directory failed");
    }
  }

  private static boolean isOwn(Path entry) {
    return OWN.matcher(String.valueOf(entry.getFileName())).matches();
  }

  /// A directory that all may write to is shared on purpose, like `/tmp` or an `emptyDir`. One of
  /// another user stays open even for root.
  private static boolean isOnlyForItsOwner(Path directory) throws IOException {
    return !Files.getPosixFilePermissions(directory).contains(PosixFilePermission.OTHERS_WRITE)
        && Files.getOwner(directory).equals(Files.getOwner(directory.resolve("lock")));
  }
}
