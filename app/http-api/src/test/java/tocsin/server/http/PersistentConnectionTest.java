package tocsin.server.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.codahale.metrics.health.HealthCheckRegistry;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.eclipse.jetty.ee10.servlet.ServletContextRequest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Keep-alive, pipelining and fragmented requests on one HTTP/1.1 connection.
class PersistentConnectionTest {
  private static final Posts posts = new Posts();
  private static HttpServer server;
  private Socket socket;

  /// Records bodies. Their first word selects the response.
  @Path("/post")
  public static final class Posts {
    private final ConcurrentLinkedQueue<String> bodies = new ConcurrentLinkedQueue<>();

    private volatile Duration idleTimeout;

    @POST
    public Response post(InputStream in, @Context HttpServletRequest request) throws IOException {
      idleTimeout =
          Duration.ofMillis(
              ServletContextRequest.getServletContextRequest(request)
                  .getConnectionMetaData()
                  .getConnection()
                  .getEndPoint()
                  .getIdleTimeout());
      String body = new String(in.readAllBytes(), UTF_8);
      if (body.startsWith("broken")) {
        throw new IllegalStateException("planted");
      }
      bodies.add(body);
      return body.startsWith("wrong")
          ? Response.status(400).entity("\"" + body.length() + "\"\n").build()
          : Response.ok().build();
    }
  }

  @BeforeAll
  static void start() throws Exception {
    server =
        LoopbackServer.start(
            "/x",
            List.of(
                new Errors(List.of()),
                posts,
                new ControlPages(() -> {}, new HealthCheckRegistry(), Optional::empty)),
            new PrometheusRegistry());
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  @BeforeEach
  void connect() throws IOException {
    posts.bodies.clear();
    socket =
        new Socket(
            server.addresses().getFirst().getAddress(), server.addresses().getFirst().getPort());
    socket.setSoTimeout(10_000);
    socket.setTcpNoDelay(true);
  }

  @AfterEach
  void disconnect() throws IOException {
    socket.close();
  }

  private static String post(String body, String... fields) {
    return "POST /x/post HTTP/1.1\r\nHost: here:9093\r\nContent-Type: application/json\r\n"
        + String.join("", fields)
        + "Content-Length: "
        + body.length()
        + "\r\n\r\n"
        + body;
  }

  private void send(String text) throws IOException {
    socket.getOutputStream().write(text.getBytes(UTF_8));
  }

  private String readHead() throws IOException {
    var head = new StringBuilder();
    while (head.indexOf("\r\n\r\n") < 0) {
      int next = socket.getInputStream().read();
      assertThat(next).as("the connection ended after: %s", head).isNotNegative();
      head.append((char) next);
    }
    return head.toString();
  }

  /// Reads one response and returns its status line and body.
  private String readResponse() throws IOException {
    String fields = readHead();
    assertThat(fields).contains("\r\nDate: ");
    int length = Integer.parseInt(fields.replaceAll("(?s).*Content-Length: (\\d+).*", "$1"));
    String status = fields.substring(0, fields.indexOf("\r\n"));
    return status + "|" + new String(socket.getInputStream().readNBytes(length), UTF_8);
  }

  /// Prometheus reuses a connection for five idle minutes, and does not repeat a post that fails.
  @Test
  void anIdleConnectionOutlastsThatOfPrometheus() throws IOException {
    send(post("first"));

    assertThat(readHead()).startsWith("HTTP/1.1 200");
    assertThat(posts.idleTimeout).isGreaterThanOrEqualTo(Duration.ofMinutes(6));
  }

  @Test
  void oneConnectionServesSequentialRequests() throws IOException {
    for (int i = 0; i < 100; i++) {
      send(post("yes " + i));
      assertThat(readResponse()).isEqualTo("HTTP/1.1 200 OK|");
    }
    assertThat(posts.bodies).hasSize(100).startsWith("yes 0", "yes 1");
  }

  @Test
  void pipelinedRequestsAreServedInOrder() throws IOException {
    send(post("yes a") + post("wrong b") + post("yes c") + post("wrong dd"));
    assertThat(readResponse()).isEqualTo("HTTP/1.1 200 OK|");
    assertThat(readResponse()).isEqualTo("HTTP/1.1 400 Bad Request|\"7\"\n");
    assertThat(readResponse()).isEqualTo("HTTP/1.1 200 OK|");
    assertThat(readResponse()).isEqualTo("HTTP/1.1 400 Bad Request|\"8\"\n");
    assertThat(posts.bodies).containsExactly("yes a", "wrong b", "yes c", "wrong dd");
  }

  @Test
  void aFragmentedRequestIsReassembled() throws Exception {
    String request = post("yes in pieces");
    for (int cut = 1; cut < request.length(); cut += 7) {
      send(request.substring(0, cut));
      send(request.substring(cut));
      assertThat(readResponse()).isEqualTo("HTTP/1.1 200 OK|");
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 5_000, 20_000, 130_000, 1_000_000})
  void largeBodiesArriveWhole(int length) throws IOException {
    String body = "yes" + "x".repeat(length);
    for (int i = 0; i < 3; i++) {
      send(post(body));
      assertThat(readResponse()).isEqualTo("HTTP/1.1 200 OK|");
    }
    assertThat(posts.bodies).containsExactly(body, body, body);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 5_000, 20_000, 100_000})
  void aRejectedBodyDoesNotAffectTheNextRequest(int length) throws IOException {
    send(post("yes first"));
    assertThat(readResponse()).isEqualTo("HTTP/1.1 200 OK|");
    send(post("wrong" + "x".repeat(length)) + post("yes after"));
    assertThat(readResponse()).isEqualTo("HTTP/1.1 400 Bad Request|\"" + (5 + length) + "\"\n");
    assertThat(readResponse()).isEqualTo("HTTP/1.1 200 OK|");
    send(post("broken"));
    assertThat(readResponse()).startsWith("HTTP/1.1 500");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Origin: http://here:9093\r\n",
        "X-Anything: 1\r\n",
        "Accept: */*\r\n",
        "accept-ENCODING: gzip\r\n"
      })
  void extraHeadersDoNotChangeTheResponse(String field) throws IOException {
    send(post("yes", field) + post("yes"));
    assertThat(readResponse()).isEqualTo("HTTP/1.1 200 OK|");
    assertThat(readResponse()).isEqualTo("HTTP/1.1 200 OK|");
  }

  /// Otherwise a proxy sends its next request, which may be anyone's, into a closed connection.
  @ParameterizedTest
  @CsvSource({
    "POST /x/post, Sec-Fetch-Site: cross-site, 403",
    "POST /outside, Accept: */*, 404",
    "POST /x/missing, Accept: */*, 404",
    "POST /x//post, Accept: */*, 301",
    "PUT /x/post, Accept: */*, 405",
    "GET /x/-/healthy, Accept: */*, 200"
  })
  void aResponseBeforeTheBodyAnnouncesThatTheConnectionWillClose(
      String request, String field, int status) throws IOException {
    send(request + " HTTP/1.1\r\nHost: here\r\n" + field + "\r\nContent-Length: 3\r\n\r\n");

    assertThat(readHead()).startsWith("HTTP/1.1 " + status).contains("Connection: close");
  }

  @Test
  void aRefusedRequestThatArrivedWholeKeepsTheConnection() throws IOException {
    send(post("no", "Sec-Fetch-Site: cross-site\r\n") + post("yes"));

    assertThat(readResponse()).startsWith("HTTP/1.1 403");
    assertThat(readResponse()).isEqualTo("HTTP/1.1 200 OK|");
  }

  @Test
  void aRequestWithoutHostIsRejected() throws IOException {
    send(post("yes").replace("Host: here:9093\r\n", ""));
    assertThat(readResponse()).startsWith("HTTP/1.1 400");
    assertThat(posts.bodies).isEmpty();
  }

  @Test
  void otherPagesAreServedOnTheSameConnection() throws IOException {
    send(post("yes"));
    assertThat(readResponse()).isEqualTo("HTTP/1.1 200 OK|");
    send("GET /x/-/healthy HTTP/1.1\r\nHost: here\r\n\r\n");
    assertThat(readResponse()).isEqualTo("HTTP/1.1 200 OK|OK");
    send(post("yes"));
    assertThat(readResponse()).isEqualTo("HTTP/1.1 200 OK|");
  }
}
