package tocsin.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/// A loopback SMTP server that requires XOAUTH2. It reports a bad token as Gmail does, and enforces
/// the 512 bytes that RFC 5321 allows for a command.
public final class OAuthMailServer implements AutoCloseable {
  private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final List<String> mails = new CopyOnWriteArrayList<>();
  private volatile String credentials = "";

  /// Starts a server that accepts no token yet.
  public OAuthMailServer() throws IOException {
    Thread.ofVirtual().start(this::listen);
  }

  /// Makes this the only valid token.
  public void accept(String user, String token) {
    credentials = base64("user=" + user + "\1auth=Bearer " + token + "\1\1");
  }

  /// The host and port.
  public String address() {
    return "127.0.0.1:" + server.getLocalPort();
  }

  /// The mails so far, with soft line breaks and equals signs decoded.
  public List<String> mails() {
    return List.copyOf(mails);
  }

  private void listen() {
    while (!server.isClosed()) {
      try (Socket socket = server.accept()) {
        serve(
            new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8)),
            new PrintStream(socket.getOutputStream(), true, UTF_8));
      } catch (IOException | UncheckedIOException _) {
        // The client disconnected, or the server was closed.
      }
    }
  }

  private void serve(BufferedReader in, PrintStream out) throws IOException {
    boolean authenticated = false;
    out.print("220 ready\r\n");
    for (String line = in.readLine(); line != null && !line.equals("QUIT"); line = in.readLine()) {
      if (line.length() > 510) {
        out.print("500 5.5.2 Line too long\r\n");
      } else if (line.startsWith("EHLO")) {
        out.print("250-ready\r\n250 AUTH LOGIN PLAIN XOAUTH2\r\n");
      } else if (line.startsWith("AUTH XOAUTH2")) {
        authenticated = authenticate(line.substring("AUTH XOAUTH2".length()).strip(), in, out);
      } else if (authenticated && line.equals("DATA")) {
        out.print("354 Go ahead\r\n");
        mails.add(
            in.lines()
                .takeWhile(each -> !each.equals("."))
                .map(each -> each.replaceFirst("^\\.", ""))
                .collect(Collectors.joining("\n"))
                .replace("=\n", "")
                .replace("=3D", "="));
        out.print("250 2.0.0 OK\r\n");
      } else {
        out.print(authenticated ? "250 OK\r\n" : "530 5.7.0 Authentication required\r\n");
      }
    }
  }

  private boolean authenticate(String initial, BufferedReader in, PrintStream out)
      throws IOException {
    if (initial.isEmpty()) {
      out.print("334 \r\n");
    }
    if (credentials.equals(initial.isEmpty() ? in.readLine() : initial)) {
      out.print("235 2.7.0 Accepted\r\n");
      return true;
    }
    out.print("334 " + base64("{\"status\":\"401\",\"schemes\":\"bearer\"}") + "\r\n");
    out.print(
        "".equals(in.readLine())
            ? "535 5.7.8 Credentials not accepted\r\n"
            : "501 5.5.2 Syntax error\r\n");
    return false;
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
