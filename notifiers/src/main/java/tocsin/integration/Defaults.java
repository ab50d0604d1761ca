package tocsin.integration;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import tocsin.http.HttpSender;
import tocsin.http.HttpSettings;
import tocsin.http.Network;
import tocsin.http.OAuth2Tokens;
import tocsin.http.Secret;
import tocsin.http.Tls;

/// The `global` settings and the services that integrations share.
///
/// @param http the global `http_config`
/// @param smtpTls the global `smtp_tls_config`
/// @param texts the scalar values of `global`, by key
/// @param folder the directory of the configuration file
/// @param externalUrl the value of `--web.external-url`
/// @param wording renders templates
/// @param smtpTokens the tokens of the global `smtp_auth_oauth2`
public record Defaults(
    HttpSettings http,
    Tls smtpTls,
    Map<String, String> texts,
    Path folder,
    String externalUrl,
    Network network,
    NotificationTemplates wording,
    Optional<OAuth2Tokens> smtpTokens) {
  /// Copies the texts.
  public Defaults {
    texts = Map.copyOf(texts);
  }

  /// A scalar from `global`; empty if absent.
  public String text(String key) {
    return texts.getOrDefault(key, "");
  }

  /// A secret from `key` or `key_file` in `global`.
  public Optional<Secret> secret(String key) {
    String text = text(key);
    if (!text.isEmpty()) {
      return Optional.of(Secret.of(text));
    }
    String file = text(key + "_file");
    return file.isEmpty() ? Optional.empty() : Optional.of(Secret.in(file(file)));
  }

  /// Resolves a file against the working directory, as Alertmanager does. If it exists only beside
  /// the configuration file, that copy is used.
  public Path file(String name) {
    var started = Path.of(name);
    Path beside = folder.resolve(name);
    return !Files.exists(started) && Files.exists(beside) ? beside : started;
  }

  /// Creates a sender on the shared network.
  public HttpSender sender(HttpSettings settings) {
    return new HttpSender(settings, network);
  }
}
