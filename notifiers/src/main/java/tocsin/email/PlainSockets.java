package tocsin.email;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import javax.net.SocketFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Creates the sockets of one attempt, so that a timeout can close them from another thread.
final class PlainSockets extends SocketFactory {
  private static final Logger LOG = LoggerFactory.getLogger(PlainSockets.class);

  private final Queue<Socket> sockets = new ConcurrentLinkedQueue<>();

  @Override
  public Socket createSocket() {
    var socket = new Socket();
    add(socket);
    return socket;
  }

  /// Adds a socket that the mail library has created, as it does for implicit TLS.
  void add(Socket socket) {
    sockets.add(socket);
  }

  /// Changes the read timeout.
  void waitFor(Duration timeout) throws IOException {
    for (Socket each : sockets) {
      if (!each.isClosed()) {
        each.setSoTimeout((int) timeout.toMillis());
      }
    }
  }

  void close() {
    sockets.forEach(PlainSockets::close);
  }

  private static void close(Socket socket) {
    try {
      socket.close();
    } catch (IOException e) {
      LOG.atDebug().addKeyValue("err", e).log("Closing an SMTP socket failed");
    }
  }

  @Override
  public Socket createSocket(String host, int port) {
    throw onlyUnconnected();
  }

  @Override
  public Socket createSocket(String host, int port, InetAddress from, int fromPort) {
    throw onlyUnconnected();
  }

  @Override
  public Socket createSocket(InetAddress to, int port) {
    throw onlyUnconnected();
  }

  @Override
  public Socket createSocket(InetAddress to, int port, InetAddress from, int fromPort) {
    throw onlyUnconnected();
  }

  private static UnsupportedOperationException onlyUnconnected() {
    return new UnsupportedOperationException("only unconnected sockets are supported");
  }
}
