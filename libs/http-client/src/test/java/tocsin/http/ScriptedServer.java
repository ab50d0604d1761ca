package tocsin.http;

import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;

/// A TLS server for HTTP/2 and HTTP/1.1 that keeps connections open, and ends them as a script
/// says. Requests must have a body.
final class ScriptedServer implements AutoCloseable {
  private static final int DATA = 0;
  private static final int HEADERS = 1;
  private static final int RST_STREAM = 3;
  private static final int SETTINGS = 4;
  private static final int GOAWAY = 7;
  private static final int END_STREAM = 1;
  private static final int END_HEADERS = 4;
  private static final int REFUSED_STREAM = 7;
  private static final byte[] STATUS_200 = {(byte) 0x88};

  private final SSLServerSocket server;
  private final Script script;
  private final List<Socket> connections = new CopyOnWriteArrayList<>();
  private final List<String> processed = new CopyOnWriteArrayList<>();
  private final AtomicInteger stalledHandshakes = new AtomicInteger();

  enum Action {
    RESPOND,
    /// Sends GOAWAY and the response, and closes the connection at once, like nginx.
    RESPOND_LAST,
    /// Sends a GOAWAY that excludes the request.
    GO_AWAY,
    REFUSE,
    IGNORE,
    /// Processes the request, and closes the connection without a response.
    DROP
  }

  interface Script {
    /// Both numbers count from zero.
    Action on(int connection, int request) throws InterruptedException;
  }

  ScriptedServer(SSLContext tls, Script script) throws IOException {
    this.script = script;
    server =
        (SSLServerSocket)
            tls.getServerSocketFactory()
                .createServerSocket(0, 200, InetAddress.getLoopbackAddress());
    Thread.ofVirtual().start(this::accept);
  }

  URI url() {
    return URI.create("https://127.0.0.1:" + server.getLocalPort());
  }

  int connections() {
    return connections.size();
  }

  /// The bodies of the requests that were processed.
  List<String> processed() {
    return processed;
  }

  void offerOnly(String protocol, String cipherSuite) {
    server.setEnabledProtocols(new String[] {protocol});
    server.setEnabledCipherSuites(new String[] {cipherSuite});
  }

  /// Accepts the next connections, but never answers on them.
  void stallHandshakes(int count) {
    stalledHandshakes.set(count);
  }

  private void accept() {
    try {
      while (true) {
        var socket = (SSLSocket) server.accept();
        int number = connections.size();
        connections.add(socket);
        if (stalledHandshakes.getAndDecrement() <= 0) {
          Thread.ofVirtual().start(() -> serve(socket, number));
        }
      }
    } catch (IOException _) {
      // The test has ended.
    }
  }

  private void serve(SSLSocket socket, int connection) {
    try (socket) {
      socket.setTcpNoDelay(true);
      socket.setHandshakeApplicationProtocolSelector(
          (_, offered) -> offered.contains("h2") ? "h2" : "http/1.1");
      socket.startHandshake();
      var in = new DataInputStream(socket.getInputStream());
      if (socket.getApplicationProtocol().equals("h2")) {
        http2(in, socket, connection);
      } else {
        http1(in, socket.getOutputStream(), connection);
      }
    } catch (IOException | InterruptedException _) {
      // The client has closed the connection.
    }
  }

  private void http2(DataInputStream in, Socket socket, int connection)
      throws IOException, InterruptedException {
    var out = new BufferedOutputStream(socket.getOutputStream());
    in.skipNBytes(24);
    frame(out, SETTINGS, 0, 0, new byte[0]);
    out.flush();
    boolean closing = false;
    for (int request = 0; ; ) {
      int lengthAndType = in.readInt();
      in.skipNBytes(1);
      int stream = in.readInt();
      byte[] payload = in.readNBytes(lengthAndType >>> 8);
      if ((lengthAndType & 0xff) != DATA || payload.length == 0 || closing) {
        continue;
      }
      Action action = script.on(connection, request++);
      closing = action == Action.RESPOND_LAST || action == Action.GO_AWAY;
      if (closing) {
        int last = action == Action.GO_AWAY ? Math.max(0, stream - 2) : stream;
        frame(out, GOAWAY, 0, 0, ByteBuffer.allocate(8).putInt(last).array());
      }
      switch (action) {
        case RESPOND, RESPOND_LAST -> {
          processed.add(new String(payload, StandardCharsets.UTF_8));
          frame(out, HEADERS, END_HEADERS, stream, STATUS_200);
          frame(out, DATA, END_STREAM, stream, payload);
        }
        case REFUSE ->
            frame(
                out, RST_STREAM, 0, stream, ByteBuffer.allocate(4).putInt(REFUSED_STREAM).array());
        case DROP -> {
          processed.add(new String(payload, StandardCharsets.UTF_8));
          return;
        }
        case GO_AWAY, IGNORE -> {}
      }
      out.flush();
      if (closing) {
        socket.shutdownOutput();
      }
    }
  }

  private static void frame(OutputStream out, int type, int flags, int stream, byte[] payload)
      throws IOException {
    out.write(
        ByteBuffer.allocate(9 + payload.length)
            .putInt(payload.length << 8 | type)
            .put((byte) flags)
            .putInt(stream)
            .put(payload)
            .array());
  }

  private void http1(DataInputStream in, OutputStream out, int connection)
      throws IOException, InterruptedException {
    for (int request = 0; ; request++) {
      var head = new StringBuilder();
      while (head.indexOf("\r\n\r\n") < 0) {
        head.append((char) in.readByte());
      }
      String length = head.toString().replaceFirst("(?s).*Content-Length: (\\d+).*", "$1");
      byte[] body = in.readNBytes(Integer.parseInt(length));
      Action action = script.on(connection, request);
      if (action != Action.IGNORE) {
        processed.add(new String(body, StandardCharsets.UTF_8));
        if (action == Action.DROP) {
          return;
        }
        out.write(
            "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
      }
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
    for (Socket socket : connections) {
      socket.close();
    }
  }
}
