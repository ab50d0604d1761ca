package tocsin.http;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tocsin.http.OAuth2Settings.Grant;

/// The `http_config` section.
///
/// @param headers added to every request
public record HttpSettings(
    Authorization authorization,
    Tls tls,
    boolean followsRedirects,
    boolean http2,
    Proxy proxy,
    Map<String, List<Secret>> headers) {
  /// Upstream's defaults.
  public static final HttpSettings DEFAULT =
      new HttpSettings(new Authorization.None(), Tls.DEFAULT, true, true, Proxy.NONE, Map.of());

  /// Copies the headers.
  public HttpSettings {
    headers = Map.copyOf(headers);
  }

  /// A copy with different authorization.
  public HttpSettings with(Authorization other) {
    return new HttpSettings(other, tls, followsRedirects, http2, proxy, headers);
  }

  /// A copy with a different proxy.
  public HttpSettings with(Proxy other) {
    return new HttpSettings(authorization, tls, followsRedirects, http2, other, headers);
  }

  /// The values to redact from responses.
  public List<Secret> secrets() {
    var secrets = new ArrayList<Secret>();
    headers.values().forEach(secrets::addAll);
    proxy.connectHeaders().values().forEach(secrets::addAll);
    switch (authorization) {
      case Authorization.None _, Authorization.Signed _ -> {}
      case Authorization.Basic(Secret _, Secret password) -> secrets.add(password);
      case Authorization.Token(String _, Secret credentials) -> secrets.add(credentials);
      case Authorization.OAuth2(OAuth2Settings settings) -> {
        if (settings.grant() instanceof Grant.ClientCredentials(Secret secret)) {
          secrets.add(secret);
        }
      }
    }
    return secrets;
  }

  /// How requests are authenticated.
  public sealed interface Authorization {
    /// No authentication.
    record None() implements Authorization {}

    /// Basic authentication.
    record Basic(Secret user, Secret password) implements Authorization {}

    /// A token with a scheme such as `Bearer`.
    record Token(String type, Secret credentials) implements Authorization {}

    /// A token from an OAuth 2 server.
    record OAuth2(OAuth2Settings settings) implements Authorization {}

    /// The identity of a cloud provider.
    record Signed(RequestSigner signer) implements Authorization {}
  }

  /// Proxy settings.
  ///
  /// @param exceptions the `no_proxy` list, in Go's syntax
  /// @param fromEnvironment whether environment variables select the proxy
  /// @param connectHeaders added to `CONNECT` requests
  public record Proxy(
      Optional<URI> url,
      Optional<String> exceptions,
      boolean fromEnvironment,
      Map<String, List<Secret>> connectHeaders) {
    /// No proxy.
    public static final Proxy NONE = new Proxy(Optional.empty(), Optional.empty(), false, Map.of());

    /// Copies the headers.
    public Proxy {
      connectHeaders = Map.copyOf(connectHeaders);
    }
  }
}
