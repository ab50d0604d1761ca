package tocsin.files;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the last valid text of each configuration file, so that it survives a restart. A failure
/// is only logged, because a valid file must load even if its copy cannot be saved.
public record LastValidFiles(Path folder) {
  private static final Logger LOG = LoggerFactory.getLogger(LastValidFiles.class);

  private Path copy(String name) {
    return folder.resolve(UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)) + ".yml");
  }

  /// The text that was last written under this name.
  public Optional<String> read(String name) {
    try {
      return Files.exists(copy(name))
          ? Optional.of(Files.readString(copy(name)))
          : Optional.empty();
    } catch (IOException e) {
      failed("Reading the last valid version of a file failed", name, e);
      return Optional.empty();
    }
  }

  /// Replaces the text atomically, unless it is unchanged.
  public void write(String name, String text) {
    if (read(name).equals(Optional.of(text))) {
      return;
    }
    try {
      PrivateFiles.createFolder(folder);
      // Only its owner can read a temporary file, and the text can hold secrets.
      Path draft = Files.createTempFile(folder, "draft", "");
      try {
        Files.writeString(draft, text);
        Files.move(draft, copy(name), StandardCopyOption.ATOMIC_MOVE);
      } finally {
        Files.deleteIfExists(draft);
      }
    } catch (IOException e) {
      failed("Saving the last valid version of a file failed", name, e);
    }
  }

  /// Deletes the texts of all other names.
  public void retain(Collection<String> names) {
    if (!Files.isDirectory(folder)) {
      return;
    }
    Set<Path> wanted = names.stream().map(this::copy).collect(Collectors.toSet());
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file : files.filter(each -> !wanted.contains(each)).toList()) {
        Files.deleteIfExists(file);
      }
    } catch (IOException e) {
      LOG.atWarn()
          .addKeyValue("dir", folder)
          .addKeyValue("err", e)
          .log("Deleting the last valid versions of removed files failed");
    }
  }

  private void failed(String message, String name, IOException cause) {
    LOG.atWarn()
        .addKeyValue("dir", folder)
        .addKeyValue("file", name)
        .addKeyValue("err", cause)
        .log(message);
  }
}
