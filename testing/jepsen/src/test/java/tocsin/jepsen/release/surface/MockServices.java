package tocsin.jepsen.release.surface;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import tocsin.jepsen.process.Commands;
import tocsin.jepsen.release.MailSink;

/// Everything that the observed members call, on loopback: the providers, a mail server and an
/// OpenID Connect issuer. Integrations with a fixed URL use the proxy, which leads every tunnel to
/// the same mock.
final class MockServices implements AutoCloseable {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
  private static final String PASSWORD = "password";

  record Request(String method, URI url, Map<String, List<String>> headers, String body) {}

  final List<Request> requests = new CopyOnWriteArrayList<>();
  final MailSink smtp = new MailSink();

  private final HttpServer http =
      HttpServer.create(new InetSocketAddress(LOOPBACK, 0), 0, "/", this::respond);
  private final HttpsServer https =
      HttpsServer.create(new InetSocketAddress(LOOPBACK, 0), 0, "/", this::respond);
  private final ServerSocket proxy = new ServerSocket(0, 0, LOOPBACK);

  MockServices(Path directory) throws IOException, GeneralSecurityException {
    https.setHttpsConfigurator(new HttpsConfigurator(selfSigned(directory.resolve("mock.p12"))));
    // A client may open a connection that it does not use, which would block a single thread.
    https.setExecutor(Thread::startVirtualThread);
    http.start();
    https.start();
    acceptTunnel();
  }

  /// Replaces the placeholders of a configuration file by the mocks' addresses.
  String withAddresses(String text) {
    return text.replace("RECEIVER", "127.0.0.1:" + http.getAddress().getPort())
        .replace("PROXY", "127.0.0.1:" + proxy.getLocalPort())
        .replace("SMARTHOST", smtp.address());
  }

  /// Responds to `/400` and `/429` with that status, and to other paths as their provider would.
  private void respond(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath();
      byte[] reply = reply(path).getBytes(UTF_8);
      requests.add(
          new Request(
              exchange.getRequestMethod(),
              exchange.getRequestURI(),
              exchange.getRequestHeaders(),
              new String(exchange.getRequestBody().readAllBytes(), UTF_8)));
      if (path.equals("/429")) {
        exchange.getResponseHeaders().add("Retry-After", "600");
      }
      if (reply.length > 0 && reply[0] == '{') {
        exchange.getResponseHeaders().add("Content-Type", "application/json");
      }
      exchange.sendResponseHeaders(
          path.matches("/\\d+") ? Integer.parseInt(path.substring(1)) : 200,
          reply.length == 0 ? -1 : reply.length);
      exchange.getResponseBody().write(reply);
    }
  }

  private String reply(String path) {
    return switch (path.split("/", -1)[1]) {
      case "slack" -> "ok";
      case "api" -> "{\"ok\": true, \"channel\": \"C1\", \"ts\": \"1.1\"}";
      case "sns" ->
          "<PublishResponse><PublishResult><MessageId>1</MessageId></PublishResult></PublishResponse>";
      case "telegram" -> "{\"ok\": true, \"result\": {\"message_id\": 1}}";
      case "wechat" -> "{\"errcode\": 0, \"access_token\": \"token\"}";
      case "rocketchat" -> "{\"success\": true}";
      case "shadowed" -> shadowedReply(path);
      case "paging" -> pagingReply(path);
      case "jira" -> jiraReply(path);
      case "issuer" ->
          withAddresses(
              """
              {"issuer": "http://RECEIVER/issuer", "jwks_uri": "http://RECEIVER/keys",
               "authorization_endpoint": "http://RECEIVER/authorize",
               "token_endpoint": "http://RECEIVER/token", "response_types_supported": ["code"],
               "subject_types_supported": ["public"], "id_token_signing_alg_values_supported": ["RS256"]}
              """);
      default -> "";
    };
  }

  /// Calls are answered and SMS are delivered, but an alarm rings until it is cancelled.
  private static String pagingReply(String path) {
    return switch (path.split("/", -1)[2]) {
      case "twilio" ->
          "{\"sid\": \"ID1\", \"status\": \"%s\"}"
              .formatted(path.contains("/Calls") ? "completed" : "delivered");
      case "pushover" -> "{\"status\": 1, \"receipt\": \"ID1\", \"acknowledged\": 0}";
      case "calendar.ics" ->
          """
          BEGIN:VCALENDAR
          VERSION:2.0
          BEGIN:VEVENT
          UID:1
          DTSTART:20200101T000000Z
          DTEND:20990101T000000Z
          SUMMARY:ben
          END:VEVENT
          END:VCALENDAR
          """;
      default -> "";
    };
  }

  /// A Prometheus whose rule has another expression than that of `shadowed-rules.yml`.
  private static String shadowedReply(String path) {
    return path.endsWith("/rules")
        ? """
        {"status": "success", "data": {"groups": [
          {"name": "moving", "file": "shadowed-rules.yml", "interval": 1, "rules": [
            {"type": "alerting", "name": "Moving", "query": "other", "duration": 0,
             "health": "ok", "alerts": []}]}]}}
        """
        : "{\"status\": \"success\", \"data\": {\"resultType\": \"vector\", \"result\":" + " []}}";
  }

  /// The first search of each site finds nothing, and later ones find an open issue.
  private String jiraReply(String path) {
    boolean repeated = requests.stream().anyMatch(request -> request.url().getPath().equals(path));
    return """
    {"key": "OPS-1", "issues": [%s], "transitions": [{"id": "7", "name": "Done"}]}
    """
        .formatted(
            repeated
                ? "{\"key\": \"OPS-1\", \"fields\": {\"status\":"
                    + " {\"statusCategory\": {\"key\": \"new\"}}}}"
                : "");
  }

  private void tunnel(Socket client, BufferedReader in, PrintStream out) throws IOException {
    in.lines().takeWhile(line -> !line.isEmpty()).forEach(_ -> {});
    try (var server = new Socket(LOOPBACK, https.getAddress().getPort())) {
      out.print("HTTP/1.1 200 OK\r\n\r\n");
      // The task absorbs the exception that ends the copy when the tunnel closes.
      Thread.ofVirtual().start(new FutureTask<>(() -> server.getInputStream().transferTo(out)));
      client.getInputStream().transferTo(server.getOutputStream());
    }
  }

  private void acceptTunnel() {
    Thread.ofVirtual()
        .start(() -> {
          try (Socket socket = proxy.accept()) {
            acceptTunnel();
            tunnel(
                socket,
                new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8)),
                new PrintStream(socket.getOutputStream(), true, UTF_8));
          } catch (IOException | UncheckedIOException _) {
            // The client disconnected, or the server was closed.
          }
        });
  }

  private static SSLContext selfSigned(Path store) throws IOException, GeneralSecurityException {
    String keytool = Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
    Commands.run(
            List.of(
                keytool,
                "-genkeypair",
                "-keyalg",
                "EC",
                "-dname",
                "CN=mock",
                "-storepass",
                PASSWORD,
                "-keystore",
                store.toString()))
        .required();
    var managers = KeyManagerFactory.getInstance("PKIX");
    managers.init(
        KeyStore.getInstance(store.toFile(), PASSWORD.toCharArray()), PASSWORD.toCharArray());
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(managers.getKeyManagers(), null, null);
    return context;
  }

  @Override
  public void close() throws IOException {
    http.stop(0);
    https.stop(0);
    proxy.close();
    smtp.close();
  }
}
