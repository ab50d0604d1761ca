package tocsin.config.settings;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.security.MessageDigest;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.config.variables.Variables;
import tocsin.config.web.Authentication;
import tocsin.http.HttpConfigReader;
import tocsin.http.Secret;
import tocsin.oncall.Token;
import tocsin.yaml.Fields;

/// A token from the configuration. Its file is read on each use, so it can be rotated.
record SecretToken(Secret secret) implements Token {
  private static final Logger LOG = LoggerFactory.getLogger(SecretToken.class);

  /// Reads `key` or `key_file`. As with other secrets, the file need not exist yet.
  static Optional<Token> read(HttpConfigReader reader, Fields fields, String key) {
    return reader
        .secret(fields, key)
        .map(secret -> {
          try {
            Variables.warnOfPlaceholder(
                fields.node(secret.file().isEmpty() ? key : key + "_file").orElseThrow(),
                Authentication.revealLong(secret),
                fields.problems());
          } catch (IOException e) {
            if (secret.file().isEmpty()) {
              fields.problem(key, String.valueOf(e.getMessage()));
            } else if (Files.exists(secret.file().get())) {
              fields
                  .problems()
                  .warn(fields.node(key + "_file").orElseThrow(), String.valueOf(e.getMessage()));
            }
          }
          return new SecretToken(secret);
        });
  }

  @Override
  public boolean isUsable() {
    try {
      Authentication.revealStrong(secret);
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  @Override
  public boolean matches(String presented) {
    try {
      return MessageDigest.isEqual(
          presented.getBytes(StandardCharsets.UTF_8),
          Authentication.revealStrong(secret).getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      LOG.atWarn()
          .addKeyValue("err", e.getMessage())
          .log("A token or key in tocsin.yml is disabled until it is fixed");
      return false;
    }
  }
}
