package tocsin.server.flags;

import java.net.URI;
import tocsin.net.WebUrl;

/// Reads the addresses of other servers from flags.
final class ServerUrls {
  private ServerUrls() {}

  /// Credentials are refused because the API shows the values of flags.
  ///
  /// @param forCredentials where they belong instead
  static URI parse(String flag, String text, String forCredentials) {
    URI url;
    try {
      url = WebUrl.http(text.replaceAll("(#.*|/)+$", ""));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(flag + ": " + e.getMessage(), e);
    }
    if (WebUrl.login(url).isPresent() || url.getRawQuery() != null) {
      throw new IllegalArgumentException(
          flag + " must not have credentials or a query; use " + forCredentials);
    }
    return url;
  }

  /// The address of a Prometheus server. One that was copied from a browser may end with a page.
  static URI prometheus(String text) {
    if (text.matches(".*,\\s*https?://.*")) {
      throw new IllegalArgumentException(
          "--prometheus.url takes one address; repeat the flag for each");
    }
    return parse(
        "--prometheus.url",
        text.replaceFirst("(?<=[^/])/(api/v1(/.*)?|(graph|query|alerts)/?(\\?.*)?)$", ""),
        "a query storage in tocsin.yml, as storage.api");
  }
}
