package tocsin.jepsen.beside;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import tocsin.jepsen.process.Commands;

/// A fake of all providers that records requests. It is also a TLS proxy for any host, for
/// integrations with a fixed URL.
final class Providers implements AutoCloseable {
  private static final ObjectMapper JSON =
      new ObjectMapper()
          .configure(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS, true)
          .configure(SerializationFeature.INDENT_OUTPUT, true);
  private static final String PASSWORD = "password";
  private static final String SNS =
      "<PublishResponse xmlns=\"http://sns.amazonaws.com/doc/2010-03-31/\"><PublishResult>"
          + "<MessageId>1</MessageId></PublishResult></PublishResponse>";

  private final ServerSocket server;
  private final SSLContext tls;
  private final List<CapturedRequest> captured = new CopyOnWriteArrayList<>();

  /// A request as both programs must make it.
  ///
  /// @param agent the header `User-Agent`
  record CapturedRequest(String agent, String text) {}

  Providers(Path folder) throws IOException, GeneralSecurityException {
    tls = certified(folder.resolve("providers.p12"));
    server = new ServerSocket(0, 100, InetAddress.getLoopbackAddress());
    Thread.ofVirtual().start(this::accept);
  }

  private static SSLContext certified(Path store) throws IOException, GeneralSecurityException {
    Path keytool = Path.of(System.getProperty("java.home"), "bin", "keytool");
    String line =
        " -genkeypair -alias x -keyalg EC -dname CN=x -storetype PKCS12 -storepass "
            + PASSWORD
            + " -keystore "
            + store;
    Commands.run(List.of((keytool + line).split(" "))).required();
    KeyStore keys = KeyStore.getInstance("PKCS12");
    try (InputStream in = Files.newInputStream(store)) {
      keys.load(in, PASSWORD.toCharArray());
    }
    var managers = KeyManagerFactory.getInstance("PKIX");
    managers.init(keys, PASSWORD.toCharArray());
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(managers.getKeyManagers(), null, null);
    return context;
  }

  String url() {
    return "http://127.0.0.1:" + server.getLocalPort();
  }

  List<CapturedRequest> captured() {
    return captured;
  }

  private void accept() {
    while (!server.isClosed()) {
      try {
        Socket socket = server.accept();
        Thread.ofVirtual().start(() -> serve(socket));
      } catch (SocketException e) {
        return;
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private void serve(Socket socket) {
    try (socket) {
      String first = line(socket.getInputStream());
      if (first.startsWith("CONNECT ")) {
        headers(socket.getInputStream());
        socket
            .getOutputStream()
            .write("HTTP/1.1 200 OK\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        var inner = (SSLSocket) tls.getSocketFactory().createSocket(socket, null, true);
        inner.setUseClientMode(false);
        answer(inner, line(inner.getInputStream()), first.split(" ")[1]);
      } else if (!first.isEmpty()) {
        answer(socket, first, "");
      }
    } catch (IOException e) {
      // the other side went away
    }
  }

  private void answer(Socket socket, String first, String host) throws IOException {
    InputStream in = socket.getInputStream();
    Map<String, String> headers = headers(in);
    int length = Integer.parseInt(headers.getOrDefault("content-length", "0"));
    String body = new String(in.readNBytes(length), StandardCharsets.UTF_8);
    String[] words = first.split(" ");
    captured.add(
        new CapturedRequest(
            headers.getOrDefault("user-agent", ""),
            text(words[0], host + words[1], headers, body)));
    String reply = reply(words[1]);
    String type = reply.startsWith("{") ? "application/json" : "text/plain";
    socket
        .getOutputStream()
        .write(
            ("HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Type: "
                    + type
                    + "\r\nContent-Length: "
                    + reply.length()
                    + "\r\n\r\n"
                    + reply)
                .getBytes(StandardCharsets.US_ASCII));
    socket.getOutputStream().flush();
    socket.shutdownOutput();
  }

  private static String reply(String target) {
    return switch (target.split("/")[1].split("[?]")[0]) {
      case "slack" -> "ok";
      case "sns" -> SNS;
      case "telegram" -> "{\"ok\":true,\"result\":{\"message_id\":1,\"chat\":{\"id\":1}}}";
      case "wechat" -> "{\"errcode\":0,\"errmsg\":\"ok\",\"access_token\":\"t\"}";
      default -> "{\"status\":\"success\"}";
    };
  }

  private static String text(String method, String target, Map<String, String> headers, String body)
      throws IOException {
    String[] parts = target.split("[?]", 2);
    var lines = new ArrayList<String>();
    lines.add(method + " " + parts[0]);
    lines.addAll(form(parts.length > 1 ? parts[1] : ""));
    lines.add("Content-Type: " + headers.getOrDefault("content-type", ""));
    String login = headers.getOrDefault("authorization", "");
    lines.add("Authorization: " + (login.startsWith("AWS4") ? "AWS4" : login));
    if (body.startsWith("{")) {
      JsonNode json = JSON.readTree(body);
      lines.add(JSON.writeValueAsString(JSON.treeToValue(json, Object.class)));
    } else {
      lines.addAll(form(body));
    }
    return String.join("\n", lines);
  }

  private static List<String> form(String text) {
    return text.isEmpty()
        ? List.of()
        : List.of(text.split("&")).stream()
            .filter(each -> !each.endsWith("="))
            .map(each -> "  " + URLDecoder.decode(each, StandardCharsets.UTF_8))
            .sorted()
            .toList();
  }

  private static Map<String, String> headers(InputStream in) throws IOException {
    Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    for (String line = line(in); !line.isEmpty(); line = line(in)) {
      String[] parts = line.split(": *", 2);
      headers.put(parts[0], parts[1]);
    }
    return headers;
  }

  private static String line(InputStream in) throws IOException {
    var line = new ByteArrayOutputStream();
    for (int b = in.read(); b >= 0 && b != '\n'; b = in.read()) {
      if (b != '\r') {
        line.write(b);
      }
    }
    return line.toString(StandardCharsets.UTF_8);
  }

  @Override
  public void close() {
    try {
      server.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
