package tocsin.http;

import java.time.Duration;
import org.eclipse.jetty.client.Connection;
import org.eclipse.jetty.client.Destination;
import org.eclipse.jetty.client.DuplexConnectionPool;
import org.eclipse.jetty.client.transport.HttpConnection;
import org.eclipse.jetty.client.transport.internal.HttpConnectionOverHTTP;
import org.eclipse.jetty.http2.HTTP2Session;
import org.eclipse.jetty.http2.client.transport.internal.HttpConnectionOverHTTP2;

/// The connections to one server. Each carries one request at a time, also over HTTP/2. A broken or
/// silent connection therefore puts only one request in doubt, and can be closed without harm to
/// others. With multiplexing, Jetty also aborts requests that the server accepted before a GOAWAY.
final class ExclusiveConnections extends DuplexConnectionPool {
  /// After this time a connection gets no further request, so that a busy client notices when a
  /// name resolves to another address. Lower costs more handshakes.
  private static final Duration MAX_AGE = Duration.ofMinutes(5);

  ExclusiveConnections(Destination destination) {
    super(destination, destination.getHttpClient().getMaxConnectionsPerDestination());
    setMaxDuration(MAX_AGE.toMillis());
  }

  /// A new request does not rely on a connection that is still being opened for an earlier one,
  /// because that handshake may never end.
  @Override
  protected void tryCreate(boolean forNewRequest) {
    if (forNewRequest) {
      var _ = preCreateConnections(1);
    } else {
      super.tryCreate(false);
    }
  }

  /// Keeps a connection open while its request waits for data. Over HTTP/2, Jetty applies the
  /// request's idle timeout only to the stream, and the client's to the connection.
  static void allowSilence(Connection connection, Duration silence) {
    if (connection instanceof HttpConnectionOverHTTP2 http2
        && http2.getSession() instanceof HTTP2Session session) {
      long usual = http2.getHttpClient().getIdleTimeout();
      session.getEndPoint().setIdleTimeout(usual + silence.toMillis());
    }
  }

  @Override
  public boolean release(Connection connection) {
    allowSilence(connection, Duration.ZERO);
    return super.release(connection);
  }

  /// Closes a connection that failed, and the idle ones to the same server. They usually share its
  /// fate, and each would cost another attempt.
  static void discard(Connection failed) {
    Destination destination =
        switch (failed) {
          case HttpConnectionOverHTTP http1 -> http1.getHttpDestination();
          case HttpConnection http2 -> http2.getHttpDestination();
          default -> null;
        };
    if (destination != null
        && destination.getConnectionPool() instanceof ExclusiveConnections pool) {
      pool.closeIdle();
    }
    failed.close();
  }

  private void closeIdle() {
    for (int left = getIdleConnectionCount(); left > 0; left--) {
      // Acquiring it first keeps a request from taking it.
      Connection idle = activate();
      if (idle != null) {
        remove(idle);
        idle.close();
      }
    }
  }
}
