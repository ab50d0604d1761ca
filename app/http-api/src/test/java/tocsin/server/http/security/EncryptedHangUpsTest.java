package tocsin.server.http.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eclipse.jetty.ee10.servlet.ServletContextRequest.getServletContextRequest;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.SubmissionPublisher;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.http.TestCertificate;
import tocsin.server.http.ClientWatch;
import tocsin.server.http.Errors;
import tocsin.server.http.HttpServer;
import tocsin.server.http.HttpSettings;

/// Detection of disconnected clients over TLS and HTTP/2.
class EncryptedHangUpsTest {
  /// Would print a stack trace for each of the hundreds of aborted requests.
  private static final Logger JERSEY_LOG = Logger.getLogger("org.glassfish.jersey.server");

  private static TestCertificate certificate;

  @TempDir private java.nio.file.Path folder;
  private final LinkedBlockingQueue<String> began = new LinkedBlockingQueue<>();
  private final LinkedBlockingQueue<String> ended = new LinkedBlockingQueue<>();
  private final CountDownLatch finish = new CountDownLatch(1);
  private final ClientWatch watch = ClientWatch.open();
  private HttpServer server;
  private SSLContext context;

  EncryptedHangUpsTest() throws IOException {}

  /// Blocks until the client disconnects or the test releases it.
  @Path("work")
  public final class Work {
    @GET
    public String work(@Context HttpServletRequest request, @QueryParam("n") String name)
        throws InterruptedException {
      var gone = new CountDownLatch(1);
      try (var _ = watch.watch(getServletContextRequest(request), gone::countDown)) {
        began.add(name);
        while (finish.getCount() > 0 && gone.getCount() > 0) {
          gone.await(1, TimeUnit.MILLISECONDS);
        }
      }
      ended.add(name + (gone.getCount() == 0 ? " is gone" : " is done"));
      return name;
    }

    @POST
    public String take(String body) {
      return body;
    }
  }

  @BeforeAll
  static void key() throws Exception {
    certificate = TestCertificate.named("server");
  }

  @BeforeAll
  static void silenceJersey() {
    JERSEY_LOG.setLevel(Level.OFF);
  }

  @AfterAll
  static void restoreLogging() {
    JERSEY_LOG.setLevel(null);
  }

  @BeforeEach
  void start() throws Exception {
    certificate.write(folder, "server");
    context = certificate.trustedBy();
    var file =
        Files.writeString(
            folder.resolve("web.yml"),
            "tls_server_config: {cert_file: server.crt, key_file: server.key}\n");
    var metrics = new PrometheusRegistry();
    server =
        HttpServer.start(
            new HttpSettings(List.of(new InetSocketAddress("127.0.0.1", 0)), "", 8, Duration.ZERO),
            LiveWebConfig.open(file, SecuredServer.offline(), metrics),
            List.of(new Errors(List.of()), new Work()),
            metrics);
  }

  @AfterEach
  void close() throws Exception {
    finish.countDown();
    server.close();
    watch.close();
  }

  private int port() {
    return server.addresses().getFirst().getPort();
  }

  private String next() throws InterruptedException {
    return String.valueOf(ended.poll(20, TimeUnit.SECONDS));
  }

  private Socket startRequest(Socket plain, String name) throws IOException, InterruptedException {
    plain.connect(new InetSocketAddress("127.0.0.1", port()));
    var socket =
        (SSLSocket)
            context
                .getSocketFactory()
                .createSocket(plain, "127.0.0.1", port(), /* autoClose= */ true);
    send(socket, name);
    assertThat(began.poll(20, TimeUnit.SECONDS)).isEqualTo(name);
    return socket;
  }

  private static void send(Socket socket, String name) throws IOException {
    String text = "GET /work?n=" + name + " HTTP/1.1\r\nHost: x\r\n\r\n";
    socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
  }

  private static void assertResponse(Socket socket, String end) throws IOException {
    var text = new StringBuilder();
    InputStream in = socket.getInputStream();
    while (text.indexOf("\r\n\r\n" + end) < 0) {
      int next = in.read();
      assertThat(next).as(text.toString()).isNotNegative();
      text.append((char) next);
    }
    assertThat(text).contains("200 OK");
  }

  @Test
  void onlyDisconnectedTlsClientsAreReported() throws Exception {
    try (Socket stays = startRequest(new Socket(), "a")) {
      startRequest(new Socket(), "b").close();
      assertThat(next()).isEqualTo("b is gone");
      try (var reset = new Socket()) {
        startRequest(reset, "c");
        reset.setSoLinger(true, 0);
      }
      assertThat(next()).isEqualTo("c is gone");
      finish.countDown();
      assertThat(next()).isEqualTo("a is done");
      assertResponse(stays, "a");
    }
  }

  @Test
  void aPipelinedRequestIsServedAndIsNotADisconnect() throws Exception {
    try (Socket both = startRequest(new Socket(), "a")) {
      send(both, "b");
      startRequest(new Socket(), "c").close();
      assertThat(next()).isEqualTo("c is gone");
      finish.countDown();
      assertThat(next()).isEqualTo("a is done");
      assertThat(next()).isEqualTo("b is done");
      assertResponse(both, "a");
      assertResponse(both, "b");
    }
  }

  @Test
  void aDisconnectAfterAPipelinedRequestIsDetected() throws Exception {
    try (Socket both = startRequest(new Socket(), "a")) {
      send(both, "b");
    }
    assertThat(next()).isEqualTo("a is gone");
  }

  private CompletableFuture<HttpResponse<String>> startRequest(HttpClient client, String name)
      throws InterruptedException {
    var uri = URI.create("https://127.0.0.1:%d/work?n=%s".formatted(port(), name));
    var response = client.sendAsync(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString());
    assertThat(began.poll(20, TimeUnit.SECONDS)).isEqualTo(name);
    return response;
  }

  @Test
  void cancellingOneHttp2StreamLeavesTheOthersRunning() throws Exception {
    try (var client = HttpClient.newBuilder().sslContext(context).build();
        var other = HttpClient.newBuilder().sslContext(context).build()) {
      var stays = startRequest(client, "a");
      var leaves = startRequest(client, "b");
      var _ = startRequest(other, "c");
      leaves.cancel(true);
      assertThat(next()).isEqualTo("b is gone");
      other.shutdownNow();
      assertThat(next()).isEqualTo("c is gone");
      finish.countDown();
      assertThat(next()).isEqualTo("a is done");
      assertThat(stays.get().version()).isEqualTo(HttpClient.Version.HTTP_2);
      assertThat(stays.get().body()).isEqualTo("a");
    }
  }

  private URI work() {
    return URI.create("https://127.0.0.1:%d/work".formatted(port()));
  }

  private String post(HttpClient client) throws Exception {
    var request =
        HttpRequest.newBuilder(work())
            .timeout(Duration.ofSeconds(30))
            .POST(BodyPublishers.ofString("all of it"))
            .build();
    return client.send(request, BodyHandlers.ofString()).body();
  }

  /// Starts concurrent requests that withhold their bodies until released.
  private List<CompletableFuture<?>> stall(
      HttpClient client, int streams, CompletableFuture<Void> release) throws Exception {
    var headsSent = new CountDownLatch(streams);
    var responses = new ArrayList<CompletableFuture<?>>();
    for (int i = 0; i < streams; i++) {
      var late = new SubmissionPublisher<ByteBuffer>();
      var _ =
          release.thenRun(() -> {
            late.submit(ByteBuffer.wrap(new byte[] {'x'}));
            late.close();
          });
      var body =
          BodyPublishers.fromPublisher(
              subscriber -> {
                late.subscribe(subscriber);
                headsSent.countDown();
              },
              1);
      responses.add(
          client.sendAsync(
              HttpRequest.newBuilder(work()).POST(body).build(), BodyHandlers.discarding()));
    }
    headsSent.await();
    return responses;
  }

  @Test
  void stalledBodiesDoNotBlockOtherRequests() throws Exception {
    var release = new CompletableFuture<Void>();
    var late = new ArrayList<CompletableFuture<?>>();
    var clients = new ArrayList<HttpClient>();
    for (int i = 0; i < 5; i++) {
      var client = HttpClient.newBuilder().sslContext(context).build();
      clients.add(client);
      // The first request opens the connection. The last one follows all stalled requests.
      assertThat(post(client)).isEqualTo("all of it");
      late.addAll(stall(client, 240, release));
      assertThat(post(client)).isEqualTo("all of it");
    }
    release.complete(null);
    for (CompletableFuture<?> response : late) {
      response.handle((_, _) -> "served, or aborted on a small heap").join();
    }
    clients.forEach(HttpClient::close);
  }
}
