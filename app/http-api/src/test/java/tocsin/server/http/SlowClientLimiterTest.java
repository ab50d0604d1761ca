package tocsin.server.http;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.testkit.Await.eventually;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.Callback;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Uses a limit of two blocked requests.
class SlowClientLimiterTest {
  /// Exceeds the socket buffers.
  private static final int LARGE = 64 << 20;

  private final PrometheusRegistry metrics = new PrometheusRegistry();
  private final Server server = new Server();
  private final CountDownLatch writeEnded = new CountDownLatch(1);
  private final ServerConnector connector = new ServerConnector(server);

  /// Echoes a POST, and sends a large response to any other request.
  private final class Pages extends Handler.Abstract {
    @Override
    public boolean handle(Request request, Response response, Callback callback) throws Exception {
      if (request.getMethod().equals("POST")) {
        Content.Sink.write(response, true, Content.Source.asString(request), callback);
        return true;
      }
      response.write(
          true, ByteBuffer.allocate(LARGE), Callback.from(callback, writeEnded::countDown));
      return true;
    }
  }

  @BeforeEach
  void start() throws Exception {
    connector.setHost("127.0.0.1");
    server.addConnector(connector);
    server.setHandler(new SlowClientLimiter(2, metrics, new Pages()));
    server.start();
  }

  @AfterEach
  void stop() throws Exception {
    server.stop();
  }

  private Socket connect(String text) throws IOException {
    var socket = new Socket("127.0.0.1", connector.getLocalPort());
    send(socket, text);
    return socket;
  }

  private static void send(Socket socket, String text) throws IOException {
    socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
  }

  private Socket partialPost(int expectedWaiting) throws Exception {
    Socket socket = connect("POST / HTTP/1.1\r\nHost: x\r\nContent-Length: 4\r\n\r\nha");
    awaitWaiting(expectedWaiting);
    return socket;
  }

  private void awaitWaiting(int count) {
    eventually(() -> assertThat(waiting()).isEqualTo(count));
  }

  private double waiting() {
    return metrics.scrape().stream()
        .flatMap(metric -> metric.getDataPoints().stream())
        .mapToDouble(point -> ((GaugeDataPointSnapshot) point).getValue())
        .sum();
  }

  private static String readResponse(Socket socket) throws IOException {
    return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
  }

  @Test
  void theLongestBlockedRequestGets503() throws Exception {
    try (Socket first = partialPost(1);
        Socket second = partialPost(2);
        Socket third = partialPost(2)) {
      assertThat(readResponse(first)).startsWith("HTTP/1.1 503 ");
      for (Socket each : new Socket[] {second, third}) {
        send(each, "lf");
        each.shutdownOutput();
        assertThat(readResponse(each)).startsWith("HTTP/1.1 200 ").endsWith("half");
      }
      awaitWaiting(0);
    }
  }

  @Test
  void aClientThatDoesNotReadIsAborted() throws Exception {
    try (Socket first = connect("GET / HTTP/1.0\r\n\r\n")) {
      awaitWaiting(1);
      try (Socket _ = partialPost(2);
          Socket _ = partialPost(2)) {
        // Reading before the abort would let the response complete.
        assertThat(writeEnded.await(20, TimeUnit.SECONDS)).isTrue();
        assertThat(drain(first)).isLessThan(LARGE);
      }
    }
  }

  private static long drain(Socket socket) throws IOException {
    return socket.getInputStream().transferTo(OutputStream.nullOutputStream());
  }
}
