package tocsin.server.wiring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.server.cli.Cli;
import tocsin.server.cli.command.Streams;
import tocsin.server.fixture.Endpoint;
import tocsin.server.fixture.Installation;
import tocsin.testkit.Await;

/// The first line of `explain`, where the question is about several notifications or a receiver.
class ExplainSequenceTest {
  private static final String CONFIG =
      """
      route:
        receiver: chat
        group_by: [alertname]
        group_wait: 1s
        group_interval: 1s
        routes:
        - {matchers: [alertname=Slow], receiver: slow}
        - {matchers: [alertname=Broken], receiver: broken}
        - {matchers: [alertname=Link], group_interval: 8s}
        - {matchers: [team=heat], receiver: heat}
      receivers:
      - {name: chat, webhook_configs: [{url: HOOK/fast}]}
      - {name: heat, webhook_configs: [{url: HOOK/fast}]}
      - {name: broken, webhook_configs: [{url: HOOK/broken}]}
      - {name: spare, webhook_configs: [{url: HOOK/fast}]}
      - {name: slow, webhook_configs: [{url: HOOK/slow, timeout: 1s}]}
      """;

  @TempDir private static Path folder;
  private static final ExecutorService THREADS = Executors.newVirtualThreadPerTaskExecutor();
  private static HttpServer receiver;
  private static Installation installation;
  private static Endpoint api;

  @BeforeAll
  static void start() throws Exception {
    var slowRequests = new AtomicInteger();
    var brokenRequests = new AtomicInteger();
    receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    receiver.setExecutor(THREADS);
    receiver.createContext(
        "/",
        exchange -> {
          try (exchange) {
            exchange.getRequestBody().readAllBytes();
            if (exchange.getRequestURI().getPath().equals("/slow")
                && slowRequests.incrementAndGet() == 1) {
              new CountDownLatch(1).await();
            }
            boolean fails =
                exchange.getRequestURI().getPath().equals("/broken")
                    && brokenRequests.incrementAndGet() == 1;
            exchange.sendResponseHeaders(fails ? 500 : 200, -1);
          } catch (InterruptedException _) {
            // The test is over.
          }
        });
    receiver.start();
    installation = new Installation(folder);
    Files.writeString(
        folder.resolve("alertmanager.yml"),
        CONFIG.replace("HOOK", "http://127.0.0.1:" + receiver.getAddress().getPort()));
    api = installation.tocsin("data");
  }

  @AfterAll
  static void stop() {
    installation.close();
    THREADS.shutdownNow();
    receiver.stop(0);
  }

  /// @param alert a name and its labels, such as `Down job=api`
  private static void post(String alert, Instant start, Instant end) throws IOException {
    api.send(
        "POST",
        "/api/v2/alerts",
        "[{'labels':{'alertname':'%s'},'startsAt':'%s','endsAt':'%s'}]"
            .formatted(alert.replace("=", "':'").replace(" ", "','"), start, end));
  }

  private static Instant fire(String alert) throws IOException {
    Instant now = Instant.now();
    post(alert, now, now.plusSeconds(1_200));
    return now;
  }

  private static String run(String command) {
    var bytes = new ByteArrayOutputStream();
    var out = new PrintStream(bytes, true, UTF_8);
    var words = new ArrayList<>(List.of(command.split(" ")));
    words.add("--alertmanager.url=" + api.url());
    Cli.runIsolated(
        new Streams(InputStream.nullInputStream(), out, out), words.toArray(String[]::new));
    return bytes.toString(UTF_8);
  }

  /// Waits until the first line has these words, and returns it.
  private static String await(String question, String... words) {
    return Await.result(
        Duration.ofSeconds(40),
        () -> {
          String line = run("explain " + question).lines().findFirst().orElseThrow();
          assertThat(line).contains(words);
          return line;
        });
  }

  @Test
  void anAttemptWithoutAnAnswerMayBeADuplicate() throws IOException {
    fire("Slow");
    assertThat(await("Slow", "Sent to slow", "may have got duplicates"))
        .contains("without an answer")
        .doesNotContain("delayed");
  }

  @Test
  void anAttemptThatEndedInAServerErrorMayBeADuplicate() throws IOException {
    fire("Broken");
    assertThat(await("Broken", "Sent to broken", "may have got duplicates"))
        .contains("that ended in an error");
  }

  @Test
  void aLabelThatKeepsChangingIsNamedByAlertAndByReceiver() throws IOException {
    for (int degrees = 29; degrees <= 31; degrees++) {
      String alert = "Hot team=heat degrees=" + degrees;
      Instant start = fire(alert);
      await("Hot degrees=" + degrees, "Sent to heat");
      post(alert, start, Instant.now());
    }
    await("Hot", "label degrees keeps changing");
    await("--receiver=heat", "Receiver \"heat\" got", "label degrees keeps changing");
    assertThat(api.get("/explain?receiver=heat")).contains("keeps changing");
    await("Hot --receiver=chat", "no such alert was routed to it", "to heat");
  }

  @Test
  void aReturnBetweenTwoFlushesIsNamedWhileItFiresAndAfterwards() throws IOException {
    Instant first = fire("Link");
    await("Link", "Sent to chat");
    post("Link", first, Instant.now());
    await("Link", "esolved");
    Instant second = fire("Link");
    await("Link", "resolved and fired again within group_interval (8s)");

    Await.result(
        Duration.ofSeconds(40), () -> assertThat(run("history Link")).contains("no change"));
    post("Link", second, Instant.now());
    await("Link --at=now", "Sent to chat", "resolved at", "fired again");
    assertThat(await("Link", "fired again")).doesNotContain("yet");
  }

  @Test
  void anAlertThatExpiresWhilePostsAreRefusedNamesTheRefusal() throws IOException {
    post("Expiring", Instant.now(), Instant.now().plusSeconds(4));
    assertThatIOException()
        .isThrownBy(() -> {
          var connection =
              (HttpURLConnection) URI.create(api.url() + "/api/v2/alerts").toURL().openConnection();
          connection.setDoOutput(true);
          connection.setRequestProperty("Content-Type", "text/csv");
          connection.getOutputStream().write('x');
          connection.getInputStream().close();
        });
    await("Expiring", "probably refused", "415");
  }

  @Test
  void anUnknownNameIsAnAnswer() {
    assertThat(run("explain Unheard")).startsWith("No matching alert");
    assertThat(run("explain spare")).contains("ask with --receiver=spare");
    assertThat(run("explain --receiver=spare")).contains("no route, step or fallback leads there");
    assertThat(run("explain --receiver=chta"))
        .startsWith("No receiver is named \"chta\". Did you mean chat");
  }
}
