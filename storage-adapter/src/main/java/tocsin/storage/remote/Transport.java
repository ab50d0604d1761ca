package tocsin.storage.remote;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import tocsin.labels.Scope;
import tocsin.labels.TenantHeader;
import tocsin.net.WebUrl;
import tocsin.storage.codec.SeriesProto;

/// Posts to remote servers, handling credentials, TLS and proxies.
@FunctionalInterface
public interface Transport {
  /// Posts a body and waits for the response.
  ///
  /// @param headers added to the transport's own
  /// @throws IOException on a timeout or an oversized response
  Answer post(URI target, Map<String, String> headers, byte[] body, Duration timeout)
      throws IOException;

  /// A transport that names the tenants of a scope in the header `X-Scope-OrgID`.
  default Transport forTenants(Scope scope) {
    return (target, headers, body, timeout) ->
        post(target, TenantHeader.addTo(headers, scope), body, timeout);
  }

  /// Compresses a message for remote write or remote read.
  static byte[] packed(byte[] message) {
    return SeriesProto.compress(message);
  }

  /// A URL's host and port, for error messages. The other parts may be secret.
  static String shown(URI server) {
    int port = WebUrl.port(server);
    return WebUrl.host(server).orElse("") + (port < 0 ? "" : ":" + port);
  }

  /// A response with any status.
  ///
  /// @param retryAfter the `Retry-After` header, or empty
  record Answer(int status, String contentType, String retryAfter, byte[] body) {}
}
