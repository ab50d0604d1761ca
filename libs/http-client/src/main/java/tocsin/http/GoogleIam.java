package tocsin.http;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tocsin.http.OAuth2Settings.Grant.SignedAssertion;
import tocsin.yaml.Fields;

/// Prometheus's `google_iam` section: tokens for Google's Managed Service for Prometheus.
final class GoogleIam {
  private static final String SCOPES = "https://www.googleapis.com/auth/";

  private record Signer(Optional<Path> file, String scope) implements RequestSigner {
    @Override
    public Session open(HttpSender credentials, Network.Rules rules) {
      Optional<Path> chosen =
          file.or(() -> variable(rules, "GOOGLE_APPLICATION_CREDENTIALS").map(Path::of));
      String metadata =
          "http://%s/computeMetadata/v1/instance/service-accounts/default/token?scopes=%s"
              .formatted(
                  variable(rules, "GCE_METADATA_HOST").orElse("metadata.google.internal"),
                  OAuth2Tokens.encoded(scope));
      return new CloudTokens(
          "google_iam",
          rules.clock(),
          () ->
              chosen.isPresent()
                  ? exchange(chosen.get(), credentials, rules.clock().instant())
                  : CloudTokens.fromMetadataServer(metadata, "Metadata-Flavor", "Google"));
    }

    private String exchange(Path path, HttpSender sender, Instant now)
        throws IOException, InterruptedException {
      Map<String, String> key = key(path);
      String url = key.getOrDefault("token_uri", "https://oauth2.googleapis.com/token");
      String account = key.getOrDefault("client_email", "");
      var grant =
          new SignedAssertion(
              Secret.of(key.getOrDefault("private_key", "")),
              Optional.ofNullable(key.get("private_key_id")),
              "RS256",
              account,
              Optional.empty(),
              Map.of());
      String assertion =
          Assertions.signed(
              grant,
              new OAuth2Settings(
                  account,
                  URI.create(url),
                  grant,
                  List.of(scope),
                  Map.of(),
                  Tls.DEFAULT,
                  HttpSettings.Proxy.NONE),
              now);
      return CloudTokens.post(
          sender, url, Map.of("grant_type", OAuth2Tokens.JWT, "assertion", assertion), assertion);
    }
  }

  private GoogleIam() {}

  static RequestSigner read(Fields fields, Path folder, boolean writes) {
    Optional<Path> file =
        fields.text("credentials_file").filter(name -> !name.isEmpty()).map(folder::resolve);
    fields.done("google_iam");
    return new Signer(file, SCOPES + (writes ? "monitoring.write" : "monitoring.read"));
  }

  private static Optional<String> variable(Network.Rules rules, String name) {
    return Optional.ofNullable(rules.environment().get(name)).filter(value -> !value.isEmpty());
  }

  private static Map<String, String> key(Path path) throws IOException {
    String text = Secret.in(path).reveal();
    Map<String, String> key;
    try {
      key = OAuth2Tokens.jsonFields(text);
    } catch (IOException _) {
      // The parser's message could quote the key.
      key = Map.of();
    }
    if (!"service_account".equals(key.get("type"))) {
      throw new RedactedException(path + " is not the JSON key of a service account");
    }
    return key;
  }
}
