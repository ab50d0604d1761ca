package tocsin.jepsen.oracle;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;

import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Member;
import tocsin.jepsen.process.Waiting;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/// Spreads one sender's remote write requests over the members, in order and with an adjustable
/// delay.
final class LoadBalancer implements AutoCloseable {
    private final HttpServer server;
    private final List<Member> members;
    private final BlockingQueue<Request> queue = new LinkedBlockingQueue<>();
    private volatile Duration lag = Duration.ZERO;
    private volatile Set<Member> excluded = Set.of();
    private volatile boolean closed;
    private int next;

    private record Request(Instant received, byte[] body) {}

    LoadBalancer(List<Member> members) throws IOException {
        this.members = members;
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::receive);
        server.start();
        Thread.ofPlatform().daemon().start(this::forward);
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/api/v1/write";
    }

    void delayBy(Duration value) {
        lag = value;
    }

    void exclude(Set<Member> value) {
        excluded = value;
    }

    private void receive(HttpExchange exchange) throws IOException {
        try (exchange) {
            queue.add(new Request(Instant.now(), exchange.getRequestBody().readAllBytes()));
            exchange.sendResponseHeaders(204, -1);
        }
    }

    private void forward() {
        while (!closed) {
            Request request = queue.peek();
            if (request != null
                    && request.received().plus(lag).isBefore(Instant.now())
                    && send(request)) {
                queue.remove();
            } else {
                Waiting.pause(Duration.ofMillis(20));
            }
        }
    }

    /// Like Prometheus, retries everything but a client error.
    private boolean send(Request request) {
        Member member = members.get(next++ % members.size());
        try {
            return !excluded.contains(member)
                    && Http.postSamples(member.uri("/api/v1/write"), request.body()).status() < 500;
        } catch (UncheckedIOException e) {
            return false;
        }
    }

    @Override
    public void close() {
        closed = true;
        server.stop(0);
    }
}
