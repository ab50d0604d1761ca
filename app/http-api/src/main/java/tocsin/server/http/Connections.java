package tocsin.server.http;

import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http2.HTTP2Connection;
import org.eclipse.jetty.server.Response;

/// Ends a client's connection without losing a request.
public final class Connections {
  private Connections() {}

  /// Closes the connection once its requests in flight are complete. Call this before the response
  /// is written, so that the client sends its next request on a new connection.
  public static void closeAfter(Response response) {
    if (response.getRequest().getConnectionMetaData().getConnection()
        instanceof HTTP2Connection shared) {
      var _ = shared.getSession().shutdown();
    } else {
      response.getHeaders().put(HttpHeader.CONNECTION, "close");
    }
  }
}
