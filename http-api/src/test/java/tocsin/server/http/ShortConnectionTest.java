package tocsin.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.prometheus.metrics.model.registry.PrometheusRegistry;

import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import tocsin.server.http.ControlPages.ReloadException;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;

class ShortConnectionTest {
    private final Way way = new Way();
    private HttpServer server;
    private Socket socket;

    /// Takes what begins with "now" at once and "later" after a while; not what begins with "no".
    private static final class Way implements Shortcut {
        private final ConcurrentLinkedQueue<String> taken = new ConcurrentLinkedQueue<>();

        @Override
        public String path() {
            return "/post";
        }

        @Override
        public CompletableFuture<Outcome> take(byte[] bytes, int from, int to) {
            String body = new String(bytes, from, to - from, UTF_8);
            if (body.startsWith("now")) {
                taken.add(body);
                return CompletableFuture.completedFuture(new Taken());
            } else if (body.startsWith("later")) {
                return CompletableFuture.supplyAsync(() -> {
                    taken.add(body);
                    return new TakenInPart("\"" + body.length() + "\"\n");
                });
            } else if (body.startsWith("broken")) {
                return CompletableFuture.failedFuture(new IllegalStateException("planted"));
            }
            return CompletableFuture.completedFuture(new NotTaken());
        }

        @Override
        public Map<String, String> headers(boolean isForeign) {
            return Map.of("Vary", "Origin");
        }
    }

    /// The long way.
    @Path("/post")
    public static final class Long {
        /// Tells how much came.
        @POST
        public String post(InputStream body) throws IOException {
            return "long " + body.readAllBytes().length;
        }
    }

    @BeforeEach
    void start() throws Exception {
        var settings =
                new HttpSettings(
                        List.of(new InetSocketAddress("127.0.0.1", 0)), "/x", 8, Duration.ZERO);
        var pages =
                new ControlPages(() -> {
                    throw new ReloadException("no");
                });
        server =
                HttpServer.start(
                        settings, List.of(way, new Long(), pages), new PrometheusRegistry());
        socket = new Socket("127.0.0.1", server.addresses().getFirst().getPort());
        socket.setSoTimeout(10_000);
    }

    @AfterEach
    void stop() throws IOException {
        socket.close();
        server.close();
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

    /// One answer: its first line, and its body.
    private String answer() throws IOException {
        var head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            int next = socket.getInputStream().read();
            assertThat(next).as("the connection ended after: %s", head).isNotNegative();
            head.append((char) next);
        }
        String fields = head.toString();
        assertThat(fields).contains("\r\nDate: ");
        int length = Integer.parseInt(fields.replaceAll("(?s).*Content-Length: (\\d+).*", "$1"));
        String status = fields.substring(0, fields.indexOf("\r\n"));
        return status + "|" + new String(socket.getInputStream().readNBytes(length), UTF_8);
    }

    @Test
    void requestsAreAnsweredOneAfterTheOtherOnOneConnection() throws IOException {
        for (int i = 0; i < 100; i++) {
            send(post("now " + i));
            assertThat(answer()).isEqualTo("HTTP/1.1 200 OK|");
        }
        assertThat(way.taken).hasSize(100).startsWith("now 0", "now 1");
    }

    @Test
    void requestsThatComeTogetherAreAnsweredInOrder() throws IOException {
        send(post("now a") + post("later b") + post("now c") + post("later dd"));
        assertThat(answer()).isEqualTo("HTTP/1.1 200 OK|");
        assertThat(answer()).isEqualTo("HTTP/1.1 400 Bad Request|\"7\"\n");
        assertThat(answer()).isEqualTo("HTTP/1.1 200 OK|");
        assertThat(answer()).isEqualTo("HTTP/1.1 400 Bad Request|\"8\"\n");
        assertThat(way.taken).containsExactly("now a", "later b", "now c", "later dd");
    }

    @Test
    void aRequestMayComeInPieces() throws Exception {
        String request = post("now in pieces");
        for (int cut = 1; cut < request.length(); cut += 7) {
            send(request.substring(0, cut));
            Thread.yield();
            send(request.substring(cut));
            assertThat(answer()).isEqualTo("HTTP/1.1 200 OK|");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 5_000, 20_000, 130_000, 1_000_000})
    void whatIsLongIsTakenToo(int length) throws IOException {
        String body = "now" + "x".repeat(length);
        for (int i = 0; i < 3; i++) {
            send(post(body));
            assertThat(answer()).isEqualTo("HTTP/1.1 200 OK|");
        }
        assertThat(way.taken).containsExactly(body, body, body);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 5_000, 20_000, 100_000})
    void whatTheShortcutDoesNotTakeGoesTheLongWayWhole(int length) throws IOException {
        send(post("now first"));
        assertThat(answer()).isEqualTo("HTTP/1.1 200 OK|");
        send(post("no" + "x".repeat(length)) + post("now after"));
        assertThat(answer()).isEqualTo("HTTP/1.1 200 OK|long " + (2 + length));
        assertThat(answer()).isEqualTo("HTTP/1.1 200 OK|");
        send(post("broken"));
        assertThat(answer()).startsWith("HTTP/1.1 500");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Origin: http://elsewhere\r\n",
                "X-Anything: 1\r\n",
                "Accept: */*\r\n",
                "accept-ENCODING: gzip\r\n"
            })
    void fieldsChangeTheWayAndNotTheAnswer(String field) throws IOException {
        send(post("now", field) + post("now"));
        assertThat(answer()).isEqualTo("HTTP/1.1 200 OK|");
        assertThat(answer()).isEqualTo("HTTP/1.1 200 OK|");
    }

    @Test
    void whatIsNoRequestIsRefusedByTheServer() throws IOException {
        send(
                "POST /x/post HTTP/1.1\r\n"
                        + "Content-Type: application/json\r\n"
                        + "Content-Length: 3\r\n\r\n"
                        + "now");
        assertThat(answer()).startsWith("HTTP/1.1 400");
        assertThat(way.taken).isEmpty();
    }

    @Test
    void otherPagesAreServedOnTheSameConnection() throws IOException {
        send(post("now"));
        assertThat(answer()).isEqualTo("HTTP/1.1 200 OK|");
        send("GET /x/-/healthy HTTP/1.1\r\nHost: here\r\n\r\n");
        assertThat(answer()).isEqualTo("HTTP/1.1 200 OK|OK");
        send(post("now"));
        assertThat(answer()).isEqualTo("HTTP/1.1 200 OK|");
    }
}
