package tocsin.http;

import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The `oauth2` section.
///
/// @param parameters added to each token request
public record OAuth2Settings(
    String clientId,
    URI tokenUrl,
    Grant grant,
    List<String> scopes,
    Map<String, String> parameters,
    Tls tls,
    HttpSettings.Proxy proxy) {
  /// Copies the collections.
  public OAuth2Settings {
    scopes = List.copyOf(scopes);
    parameters = Map.copyOf(parameters);
  }

  /// An OAuth 2 grant type.
  public sealed interface Grant {
    /// The client credentials grant.
    record ClientCredentials(Secret secret) implements Grant {}

    /// The JWT bearer grant (RFC 7523).
    ///
    /// @param algorithm `RS256`, `RS384` or `RS512`
    record SignedAssertion(
        Secret key,
        Optional<String> keyId,
        String algorithm,
        String issuer,
        Optional<String> audience,
        Map<String, String> claims)
        implements Grant {
      /// Copies the claims.
      public SignedAssertion {
        claims = Map.copyOf(claims);
      }
    }
  }
}
