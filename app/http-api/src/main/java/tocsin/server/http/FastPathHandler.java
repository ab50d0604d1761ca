package tocsin.server.http;

import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Set;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.server.Request;
import tocsin.config.web.Role;

/// The only implementation of an endpoint for which Jersey is too slow. Roles, the request timeout,
/// the body budget and error mapping apply as they do to resources. JAX-RS filters and the limit on
/// concurrent `GET` requests do not.
public interface FastPathHandler {
  /// An endpoint's address and access rules.
  ///
  /// @param path below the route prefix
  /// @param errors the format of error responses
  /// @param priority whether bodies draw on the memory reserved for alerts
  record Route(
      String path,
      Set<String> methods,
      Role role,
      Scoping scoping,
      ErrorShape errors,
      boolean priority) {}

  /// The requests that this handler serves.
  Route route();

  /// Checks the request headers, before the caller's role is checked.
  ///
  /// @throws jakarta.ws.rs.WebApplicationException to reject the request
  default void checkHeaders(HttpFields request) {}

  /// Serves a request. The response's entity, if any, is a string, bytes or a `StreamingOutput`.
  ///
  /// @param body empty unless the method is `POST`
  Response handle(Request request, InputStream body) throws IOException, InterruptedException;

  /// Adds the headers that both successes and errors carry.
  void addHeaders(HttpFields request, HttpFields.Mutable response);

  /// Wraps the stream for a response body in a compressor, and sets the matching header.
  default OutputStream encode(HttpFields request, HttpFields.Mutable response, OutputStream out)
      throws IOException {
    return out;
  }
}
