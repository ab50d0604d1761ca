package tocsin.jepsen.oracle;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.random.RandomGenerator;

/// A scrape target for services that fail and recover at random.
final class Exporter implements AutoCloseable {
    static final int SERVICES = 9;

    /// Long enough that no fault can hide a whole phase.
    private static final int MIN_PHASE_SECONDS = 45;

    private final HttpServer server;
    private final RandomGenerator random;
    private final int fillerSeries;
    private final boolean[] failing = new boolean[SERVICES];
    private final int[] secondsLeft = new int[SERVICES];
    private final long[] errors = new long[SERVICES];
    private volatile boolean changing;
    private long second = Instant.now().getEpochSecond();

    Exporter(RandomGenerator random, int fillerSeries) throws IOException {
        this.random = random;
        this.fillerSeries = fillerSeries;
        for (int i = 0; i < SERVICES; i++) {
            secondsLeft[i] = random.nextInt(MIN_PHASE_SECONDS / 2);
        }
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/metrics", this::scrape);
        server.start();
    }

    String address() {
        return "127.0.0.1:" + server.getAddress().getPort();
    }

    /// Starts or stops the failures and recoveries.
    void setChanging(boolean value) {
        changing = value;
    }

    private void scrape(HttpExchange exchange) throws IOException {
        for (; second < Instant.now().getEpochSecond(); second++) {
            tick();
        }
        var text = new StringBuilder();
        for (int i = 0; i < SERVICES; i++) {
            text.append("service_up{service=\"%d\"} %d\n".formatted(i, failing[i] ? 0 : 1));
            text.append("errors_total{service=\"%d\"} %d\n".formatted(i, errors[i]));
            text.append("requests_total{service=\"%d\"} %d\n".formatted(i, second));
            if (!failing[i]) {
                text.append("heartbeat{service=\"%d\"} 1\n".formatted(i));
            }
        }
        for (int i = 0; i < fillerSeries; i++) {
            text.append("filler{n=\"").append(i).append("\"} ").append(second).append('\n');
        }
        try (exchange) {
            exchange.getResponseHeaders().set("Content-Type", "text/plain; version=0.0.4");
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(text.toString().getBytes(StandardCharsets.UTF_8));
        }
    }

    private void tick() {
        for (int i = 0; i < SERVICES; i++) {
            if (changing && secondsLeft[i]-- == 0) {
                failing[i] = !failing[i];
                secondsLeft[i] = MIN_PHASE_SECONDS + random.nextInt(MIN_PHASE_SECONDS);
            }
            errors[i] += failing[i] ? 1 : 0;
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
