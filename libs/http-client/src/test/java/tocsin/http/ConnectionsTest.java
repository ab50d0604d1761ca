package tocsin.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.http.ScriptedServer.Action;
import tocsin.testkit.Await;

/// Connections that servers end, that go silent, or that a reload outdates.
final class ConnectionsTest {
  private static final Duration LONG = Duration.ofSeconds(30);
  private static final Duration SHORT = Duration.ofMillis(500);

  @TempDir private static Path folder;
  private static SSLContext tls;

  private final Network network = network("SSL_CERT_FILE", folder.resolve("ca.crt"));

  @BeforeAll
  static void createCertificate() throws Exception {
    var certificate = TestCertificate.named("localhost");
    certificate.write(folder, "ca");
    tls = certificate.server();
  }

  @AfterEach
  void close() {
    network.close();
  }

  private static Network network(String variable, Object value) {
    return TestNetworks.network(Destinations.DEFAULT, Map.of(variable, value.toString()));
  }

  private HttpSender sender(boolean http2) {
    return new HttpSender(settings(http2), network);
  }

  private static HttpSettings settings(boolean http2) {
    return new HttpSettings(
        new HttpSettings.Authorization.None(),
        Tls.DEFAULT,
        true,
        http2,
        HttpSettings.Proxy.NONE,
        Map.of());
  }

  private static HttpSender.Request page(ScriptedServer server, String body, Duration timeout) {
    return HttpSender.Request.json(server.url(), body.getBytes(StandardCharsets.UTF_8), timeout);
  }

  private static void sendAll(HttpSender sender, ScriptedServer server, int threads, int count)
      throws Exception {
    try (var executor = Executors.newFixedThreadPool(threads)) {
      List<Callable<HttpResponse>> sends =
          IntStream.range(0, count)
              .<Callable<HttpResponse>>mapToObj(
                  i -> () -> sender.send(page(server, "page " + i, LONG)))
              .toList();
      for (Future<HttpResponse> response : executor.invokeAll(sends)) {
        assertThat(response.get().status()).isEqualTo(200);
        assertThat(response.get().broken()).isEmpty();
      }
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"RESPOND_LAST", "GO_AWAY", "REFUSE"})
  void anOrderlyEndOfConnectionsFailsAndRepeatsNothing(Action end) throws Exception {
    try (var server =
        new ScriptedServer(tls, (_, request) -> request == 3 ? end : Action.RESPOND)) {
      sendAll(sender(true), server, 6, 120);
      assertThat(server.processed()).hasSize(120).doesNotHaveDuplicates();
    }
  }

  @Test
  void aServerThatTurnsRequestsAwayForAMomentFailsNone() throws Exception {
    var first = new AtomicLong();
    long moment = Duration.ofMillis(400).toNanos();
    try (var server =
        new ScriptedServer(
            tls,
            (_, _) -> {
              first.compareAndSet(0, System.nanoTime());
              return System.nanoTime() - first.get() < moment ? Action.REFUSE : Action.RESPOND;
            })) {
      sendAll(sender(true), server, 1, 1);
      assertThat(server.processed()).hasSize(1);
    }
  }

  @Test
  void aServerThatProcessesNothingLeavesNoDoubt() throws Exception {
    try (var server = new ScriptedServer(tls, (_, _) -> Action.GO_AWAY)) {
      assertThatThrownBy(() -> sender(true).send(page(server, "page", LONG)))
          .hasMessage("the server closed 16 connections without processing the request")
          .isInstanceOfSatisfying(IOException.class, e -> assertThat(inDoubt(e)).isFalse());
    }
  }

  private static boolean inDoubt(IOException failure) {
    return switch (RequestFailure.of(failure).kind()) {
      case TIMED_OUT, IN_DOUBT -> true;
      case NOT_PROCESSED -> false;
      case UNSENDABLE, LOGIN_REQUIRED -> throw new AssertionError("not retried", failure);
    };
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void onlyAQueryIsRepeatedAfterALostConnection(boolean http2) throws Exception {
    var drops = new AtomicInteger(2);
    try (var server =
        new ScriptedServer(
            tls, (_, _) -> drops.getAndDecrement() > 0 ? Action.DROP : Action.RESPOND)) {
      HttpSender sender = sender(http2);
      assertThatThrownBy(() -> sender.send(page(server, "page", LONG)))
          .hasMessage("the server closed the connection")
          .isInstanceOfSatisfying(IOException.class, e -> assertThat(inDoubt(e)).isTrue());
      assertThat(sender.query(page(server, "query", LONG)).status()).isEqualTo(200);
      assertThat(server.processed()).containsExactly("page", "query", "query");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void oneTimeoutReplacesAllSilentConnections(boolean http2) throws Exception {
    var concurrent = new CountDownLatch(5);
    var silent = new AtomicInteger();
    try (var server =
        new ScriptedServer(
            tls,
            (connection, _) -> {
              concurrent.countDown();
              concurrent.await();
              return connection < silent.get() ? Action.IGNORE : Action.RESPOND;
            })) {
      HttpSender sender = sender(http2);
      sendAll(sender, server, 5, 5);
      silent.set(server.connections());
      assertThatThrownBy(() -> sender.send(page(server, "lost", SHORT)))
          .isInstanceOf(SocketTimeoutException.class);
      assertThat(sender.send(page(server, "page", LONG)).status()).isEqualTo(200);
    }
  }

  @Test
  void stalledHandshakesDoNotHoldUpLaterRequests() throws Exception {
    try (var server = new ScriptedServer(tls, (_, _) -> Action.RESPOND)) {
      server.stallHandshakes(3);
      HttpSender sender = sender(true);
      for (int i = 0; i < 3; i++) {
        assertThatThrownBy(() -> sender.send(page(server, "lost", SHORT)))
            .isInstanceOf(SocketTimeoutException.class);
      }
      assertThat(sender.send(page(server, "page", LONG)).status()).isEqualTo(200);
    }
  }

  @Test
  void aNewDenyListAppliesToOpenConnections() throws Exception {
    try (var server = new ScriptedServer(tls, (_, _) -> Action.RESPOND)) {
      HttpSender sender = sender(true);
      sender.send(page(server, "before", LONG));
      network.use(new Destinations(List.of(), List.of(Cidr.parse("127.0.0.0/8"))));
      assertThatThrownBy(() -> sender.send(page(server, "denied", LONG)))
          .isInstanceOf(UnsendableException.class);
      network.use(Destinations.DEFAULT);
      sender.send(page(server, "after", LONG));
      assertThat(server.processed()).containsExactly("before", "after");
    }
  }

  @Test
  void aCaInTheSystemsDirectoriesIsTrustedOnceItIsThere(@TempDir Path certificates)
      throws Exception {
    Files.writeString(certificates.resolve("README"), "not a certificate");
    try (var server = new ScriptedServer(tls, (_, _) -> Action.RESPOND);
        var own = network("SSL_CERT_DIR", folder.resolve("absent") + ":" + certificates)) {
      var sender = new HttpSender(HttpSettings.DEFAULT, own);
      assertThatThrownBy(() -> sender.send(page(server, "early", LONG)))
          .isInstanceOf(SSLHandshakeException.class);
      Files.copy(folder.resolve("ca.crt"), certificates.resolve("company.pem"));
      assertThat(sender.send(page(server, "page", LONG)).status()).isEqualTo(200);
    }
  }

  @Test
  void aCaFromTheEnvironmentDoesNotVouchForAnotherName() throws Exception {
    var other =
        new Tls(
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.of("other.example"),
            false,
            List.of());
    var settings =
        new HttpSettings(
            new HttpSettings.Authorization.None(),
            other,
            true,
            true,
            HttpSettings.Proxy.NONE,
            Map.of());
    try (var server = new ScriptedServer(tls, (_, _) -> Action.RESPOND)) {
      assertThatThrownBy(() -> new HttpSender(settings, network).send(page(server, "page", LONG)))
          .isInstanceOf(SSLHandshakeException.class)
          .hasMessageContaining("other.example");
    }
  }

  @Test
  void aServerWithOnlyACbcSuiteIsReached() throws Exception {
    try (var server = new ScriptedServer(tls, (_, _) -> Action.RESPOND)) {
      server.offerOnly("TLSv1.2", "TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA");
      assertThat(sender(false).send(page(server, "page", LONG)).status()).isEqualTo(200);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aRequestOutlastsTheIdleLimitOfItsConnection(boolean http2) throws Exception {
    try (var server =
            new ScriptedServer(
                tls,
                (_, request) -> {
                  Thread.sleep(request == 0 ? 4_000 : 0);
                  return Action.RESPOND;
                });
        var lease = new LiveClient(settings(http2), network).acquire()) {
      lease.client().setIdleTimeout(1_500);
      assertThat(sender(http2).send(page(server, "slow", LONG)).status()).isEqualTo(200);
      assertThat(server.processed()).containsExactly("slow");
      Await.until(
          "the idle connection is closed",
          () -> lease.client().getDestinations().getFirst().getConnectionPool().isEmpty());
    }
  }

  @Test
  void aReplacedClientRunsUntilItsLastRequestEnds() throws Exception {
    var live = new LiveClient(HttpSettings.DEFAULT, network);
    LiveClient.Lease request = live.acquire();
    network.use(new Destinations(List.of(), List.of(Cidr.parse("192.0.2.0/24"))));
    try (var next = live.acquire()) {
      assertThat(next.client()).isNotSameAs(request.client());
    }
    assertThat(request.client().isStarted()).isTrue();
    request.close();
    Await.until("the old client stops", request.client()::isStopped);
    assertThat(network.clients()).isEqualTo(1);
  }
}
