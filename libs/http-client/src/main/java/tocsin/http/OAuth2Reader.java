package tocsin.http;

import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import tocsin.http.OAuth2Settings.Grant;
import tocsin.net.WebUrl;
import tocsin.yaml.Fields;

/// Reads `oauth2`.
final class OAuth2Reader {
  private static final String CREDENTIALS = "client_credentials";
  private static final String REFRESH = "refresh_token";
  private static final String JWT = "urn:ietf:params:oauth:grant-type:jwt-bearer";
  private static final Set<String> ALGORITHMS = Set.of("RS256", "RS384", "RS512");

  private final HttpConfigReader secrets;
  private final Path folder;

  OAuth2Reader(HttpConfigReader secrets, Path folder) {
    this.secrets = secrets;
    this.folder = folder;
  }

  OAuth2Settings read(Fields fields) {
    return read(fields, fields.text("grant_type", CREDENTIALS));
  }

  /// Reads a section that may also use the refresh token grant, in which the client authenticates
  /// as it does for client credentials.
  OAuth2Tokens readTokens(Fields fields, Network network) {
    Optional<Secret> refreshToken = refreshToken(fields);
    String type =
        fields.text("grant_type").filter(text -> !text.equals(REFRESH)).orElse(CREDENTIALS);
    return new OAuth2Tokens(read(fields, type), refreshToken.map(RefreshToken::new), network);
  }

  private OAuth2Settings read(Fields fields, String grantType) {
    String clientId = fields.text("client_id", "");
    if (clientId.isEmpty()) {
      fields.problems().add(fields.node(), "oauth2 client_id must be configured");
    }
    Optional<URI> url = fields.parsed("token_url", OAuth2Reader::url);
    if (fields.text("token_url", "").isEmpty()) {
      fields.problems().add(fields.node(), "oauth2 token_url must be configured");
    }
    var settings =
        new OAuth2Settings(
            clientId,
            url.orElse(URI.create("http://missing")),
            grant(fields, clientId, grantType),
            fields.texts("scopes"),
            fields.textMap("endpoint_params"),
            new TlsReader(folder::resolve).read(fields, "tls_config", Tls.DEFAULT),
            secrets.proxy(fields));
    fields.done("oauth2");
    return settings;
  }

  private Optional<Secret> refreshToken(Fields fields) {
    Optional<Secret> token = secrets.secret(fields, REFRESH);
    if (fields
        .text("grant_type")
        .filter(type -> type.equals(REFRESH) != token.isPresent())
        .isPresent()) {
      fields.problem(
          "grant_type",
          "must be refresh_token if and only if refresh_token or refresh_token_file is" + " set");
    }
    return token;
  }

  private static URI url(String text) {
    return text.isEmpty() ? URI.create("") : WebUrl.http(text);
  }

  private Grant grant(Fields fields, String clientId, String type) {
    Optional<Secret> secret = secrets.secret(fields, "client_secret");
    Optional<Secret> key = secrets.secret(fields, "client_certificate_key");
    String algorithm = fields.text("signature_algorithm", "RS256");
    if (!ALGORITHMS.contains(algorithm)) {
      fields.problem(
          "signature_algorithm",
          "valid signature algorithms are RS256, RS384 and RS512, found " + algorithm);
    }
    var assertion =
        new Grant.SignedAssertion(
            key.orElse(Secret.of("")),
            fields.text("client_certificate_key_id").filter(id -> !id.isEmpty()),
            algorithm,
            fields.text("iss").filter(text -> !text.isEmpty()).orElse(clientId),
            fields.text("audience").filter(text -> !text.isEmpty()),
            fields.textMap("claims"));
    return switch (type) {
      case "", CREDENTIALS -> new Grant.ClientCredentials(secret.orElse(Secret.of("")));
      case JWT -> {
        if (key.isEmpty()) {
          fields.problem(
              "client_certificate_key",
              "exactly one of client_certificate_key & client_certificate_key_file"
                  + " must be configured for the grant "
                  + JWT);
        }
        yield assertion;
      }
      default -> {
        fields.problem(
            "grant_type", "expected " + CREDENTIALS + " or " + JWT + ", found \"" + type + "\"");
        yield new Grant.ClientCredentials(Secret.of(""));
      }
    };
  }
}
