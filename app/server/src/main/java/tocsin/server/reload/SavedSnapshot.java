package tocsin.server.reload;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.config.web.WebConfig;
import tocsin.config.web.WebConfigFile;
import tocsin.files.FileSnapshot;
import tocsin.server.flags.Options;
import tocsin.server.member.configuration.Configuration;
import tocsin.server.member.environment.StartException;

/// The last valid version of a configuration, in the data directory.
public final class SavedSnapshot {
  private static final Logger LOG = LoggerFactory.getLogger(SavedSnapshot.class);

  private final Path file;
  private final Optional<Path> settings;
  private final boolean enabled;

  /// A step of the start that reads configuration files. If it fails, it can be run again.
  @FunctionalInterface
  public interface Start<T> {
    T from(FileSnapshot files) throws StartException, InterruptedException;
  }

  private SavedSnapshot(Options options, String name, boolean isUsed) {
    this.file = options.storage().path().resolve("last-valid-config").resolve(name);
    this.settings = options.tocsinConfig();
    this.enabled = isUsed && options.lastValid() != Options.LastValid.OFF;
  }

  /// The copy of all files that a reload reads.
  public static SavedSnapshot ofConfiguration(Options options) {
    return new SavedSnapshot(options, "files.json", true);
  }

  /// The copy of the web configuration, which changes independently of the others.
  public static SavedSnapshot ofWebConfiguration(Options options) {
    return new SavedSnapshot(options, "web.json", options.web().configFile().isPresent());
  }

  /// Starts from the current files, or else from the saved ones.
  ///
  /// @throws StartException the failure with the current files, if both fail
  public <T> T start(Start<T> start) throws StartException, InterruptedException {
    try {
      return start.from(new FileSnapshot());
    } catch (StartException failure) {
      FileSnapshot saved = read().orElseThrow(() -> failure);
      settings.ifPresent(path ->
          saved
              .contents()
              .computeIfPresent(
                  path.toAbsolutePath().toString(), (_, content) -> RenamedKeys.migrated(content)));
      LOG.atError()
          .addKeyValue("err", failure.getMessage())
          .log("Starting failed; trying the last valid configuration");
      try {
        return start.from(saved);
      } catch (StartException e) {
        LOG.atError()
            .addKeyValue("err", e.getMessage())
            .log("Starting with the last valid configuration failed too");
        throw failure;
      }
    }
  }

  /// Reads the configuration for a [#start]. If there is a copy to fall back on, files that differ
  /// from it get no more memory than in a reload.
  public Configuration load(ConfigReader reader, FileSnapshot files) throws StartException {
    if (files.contents().isEmpty() && enabled && Files.exists(file)) {
      try {
        return files.call(reader::read);
      } catch (StartException e) {
        if (read().filter(saved -> !saved.includes(files)).isPresent()) {
          throw e;
        }
      }
    }
    return files.call(reader::readFirst);
  }

  /// Judges a web configuration as a change of the saved one, so that a restart accepts nothing
  /// that a running member rejects.
  public void checkWebChange(Path webConfig) throws StartException {
    Optional<WebConfig> previous = read().flatMap(saved -> saved.call(() -> parseWeb(webConfig)));
    try {
      if (previous.isPresent() && !FileSnapshot.supplies(webConfig)) {
        var _ = new FileSnapshot().call(() -> WebConfigFile.reload(webConfig, previous.get()));
      }
    } catch (WebConfigFile.BadFileException e) {
      throw new StartException(e.getMessage() + " (the last valid copy is " + file + ")", e);
    }
  }

  private static Optional<WebConfig> parseWeb(Path webConfig) {
    try {
      return Optional.of(WebConfigFile.reload(webConfig, WebConfig.OPEN));
    } catch (WebConfigFile.BadFileException _) {
      return Optional.empty(); // a newer version may have written it
    }
  }

  private Optional<FileSnapshot> read() {
    if (!enabled || !Files.exists(file)) {
      return Optional.empty();
    }
    try {
      return Optional.ofNullable(
          new ObjectMapper()
              .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
              .readValue(file.toFile(), FileSnapshot.class));
    } catch (IOException e) {
      // A parser's message could quote a secret.
      LOG.atError()
          .addKeyValue("file", file)
          .addKeyValue("err", e instanceof JacksonException ? "the file is damaged" : e)
          .log("Reading the last valid configuration failed");
      return Optional.empty();
    }
  }

  /// Deletes a copy that is no longer updated, so that no later start uses it.
  void deleteIfDisabled() {
    try {
      if (!enabled) {
        Files.deleteIfExists(file);
      }
    } catch (IOException e) {
      LOG.atWarn()
          .addKeyValue("file", file)
          .addKeyValue("err", e)
          .log("Deleting the last valid configuration failed");
    }
  }

  /// Replaces the copy. A failure is only logged, because valid files must load on a full disk.
  void replace(FileSnapshot valid) {
    try {
      if (enabled) {
        write(valid);
      }
    } catch (IOException e) {
      LOG.atWarn()
          .addKeyValue("file", file)
          .addKeyValue("err", e)
          .log("Saving the last valid configuration failed");
    }
  }

  private void write(FileSnapshot valid) throws IOException {
    // Only its owner can read a temporary file.
    Path draft =
        Files.createTempFile(Files.createDirectories(file.resolveSibling("")), "draft", "");
    try (var channel = FileChannel.open(draft, StandardOpenOption.WRITE)) {
      new ObjectMapper().writeValue(draft.toFile(), valid);
      channel.force(true);
      Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(draft);
    }
  }
}
