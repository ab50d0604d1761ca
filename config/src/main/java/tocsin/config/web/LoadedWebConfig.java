package tocsin.config.web;

import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Optional;
import java.util.function.Consumer;
import tocsin.config.web.WebConfigFile.BadFileException;

/// A web configuration with its certificate and key loaded. The server and `check web-config` both
/// load it here, so they accept the same files.
public record LoadedWebConfig(WebConfig config, Optional<ServerTls> tls) {
  /// Like [#load(Path, Consumer)], without the warnings.
  public static LoadedWebConfig load(Path file) {
    return load(file, _ -> {});
  }

  /// Reads the file and the files that it names.
  ///
  /// @param warnings is given each warning about a valid file
  /// @throws IllegalArgumentException with every problem, one on each line
  public static LoadedWebConfig load(Path file, Consumer<String> warnings) {
    try {
      WebConfig config = WebConfigFile.readAndCheckFiles(file, warnings);
      return new LoadedWebConfig(
          config,
          config.tls().isPresent()
              ? Optional.of(ServerTls.of(config.tls().get()))
              : Optional.empty());
    } catch (BadFileException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    } catch (GeneralSecurityException e) {
      throw new IllegalArgumentException(file + ": tls_server_config: " + e.getMessage(), e);
    }
  }
}
