package tocsin.config.web;

import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Optional;
import tocsin.config.web.WebConfigFile.BadFileException;
import tocsin.yaml.Problems;
import tocsin.yaml.Problems.Problem;

/// A web configuration with its certificate and key loaded. The server and `check web-config` both
/// load it here, so they accept the same files.
public record LoadedWebConfig(WebConfig config, Optional<ServerTls> tls) {
  /// Like [#load(Path, Problems)], without the warnings.
  public static LoadedWebConfig load(Path file) {
    return load(file, new Problems());
  }

  /// Reads the file and the files that it names.
  ///
  /// @param problems gets the errors and the warnings
  /// @throws IllegalArgumentException with every problem, one on each line
  public static LoadedWebConfig load(Path file, Problems problems) {
    try {
      WebConfig config = WebConfigFile.readAndCheckFiles(file, problems);
      return new LoadedWebConfig(
          config,
          config.tls().isPresent()
              ? Optional.of(ServerTls.of(config.tls().get()))
              : Optional.empty());
    } catch (BadFileException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    } catch (GeneralSecurityException e) {
      problems.add(
          new Problem(file.toString(), 0, "tls_server_config", String.valueOf(e.getMessage())));
      throw new IllegalArgumentException(problems.report().strip(), e);
    }
  }
}
