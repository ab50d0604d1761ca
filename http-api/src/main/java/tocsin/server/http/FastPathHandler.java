package tocsin.server.http;

import jakarta.ws.rs.core.Response;

import org.eclipse.jetty.http.HttpFields;

import java.io.IOException;
import java.io.InputStream;

/// The only implementation of a `POST` endpoint for which Jersey is too slow. It requires the
/// editor role. The request timeout, the body budget and error mapping apply as they do to
/// resources; JAX-RS filters do not.
public interface FastPathHandler {
    /// The path below the route prefix.
    String path();

    /// The format of this endpoint's errors.
    ErrorShape errorShape();

    /// Checks the request headers, before the caller's role is checked.
    ///
    /// @throws jakarta.ws.rs.WebApplicationException to reject the request
    void checkHeaders(HttpFields request);

    /// Processes a body. Returning sends an empty 200.
    ///
    /// @throws jakarta.ws.rs.WebApplicationException to send its [Response], whose entity must be a
    ///   string
    void post(InputStream body) throws IOException, InterruptedException;

    /// Adds the headers that both successes and errors carry.
    void addHeaders(HttpFields request, HttpFields.Mutable response);
}
