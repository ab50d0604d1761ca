package tocsin.server.cli.command;

import java.io.IOException;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tocsin.files.TextFiles;
import tocsin.http.HttpConfigReader;
import tocsin.http.HttpSettings;
import tocsin.http.HttpSettings.Authorization;
import tocsin.http.Secret;
import tocsin.net.WebUrl;
import tocsin.yaml.Fields;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlReader;

/// Builds the client's settings from `--http.config.file` or from the credentials in the URL.
final class ClientSettings {
  private ClientSettings() {}

  static HttpSettings of(URI server, @Nullable String configFile) {
    Optional<String> login = WebUrl.login(server);
    if (configFile == null) {
      return login
          .map(ClientSettings::basic)
          .map(HttpSettings.DEFAULT::with)
          .orElse(HttpSettings.DEFAULT);
    }
    if (login.isPresent()) {
      throw new CommandException(
          "basic authentication and http.config.file are mutually exclusive");
    }
    try {
      HttpSettings settings = read(Path.of(configFile));
      return settings.with(loaded(settings.authorization()));
    } catch (IOException e) {
      throw new CommandException("cannot read " + configFile + ": " + e.getMessage());
    }
  }

  private static Authorization basic(String login) {
    String[] parts =
        URLDecoder.decode(login.replace("+", "%2B"), StandardCharsets.UTF_8).split(":", 2);
    return new Authorization.Basic(
        Secret.of(parts[0]), Secret.of(parts.length > 1 ? parts[1] : ""));
  }

  private static HttpSettings read(Path file) throws IOException {
    var problems = new Problems();
    var reader = HttpConfigReader.forCommandLine(file.toAbsolutePath().resolveSibling(""));
    HttpSettings settings =
        YamlReader.read(file.toString(), TextFiles.read(file), problems)
            .map(top -> reader.read(Fields.of(top, problems)))
            .orElse(HttpSettings.DEFAULT);
    if (!problems.isEmpty()) {
      throw new CommandException(problems.report().strip());
    }
    return settings;
  }

  /// Reads credential files once and not for each request: one may be a pipe, like `/dev/stdin`.
  private static Authorization loaded(Authorization authorization) throws IOException {
    return switch (authorization) {
      case Authorization.Basic(Secret user, Secret password) ->
          new Authorization.Basic(Secret.of(user.reveal()), Secret.of(password.reveal()));
      case Authorization.Token(String type, Secret credentials) ->
          new Authorization.Token(type, Secret.of(credentials.reveal()));
      case Authorization.None _, Authorization.OAuth2 _, Authorization.Signed _ -> authorization;
    };
  }
}
