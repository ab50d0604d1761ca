import com.sun.net.httpserver.HttpServer;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;

/// Posts alerts and their resolutions, retrying until each is accepted, and checks that each causes
/// exactly one notification. Run by `deploy/trial/run`.
///
/// Arguments: the Service's URL, the webhook's listen address (`host:port`), the number of seconds
/// for which to start alerts, and a unique prefix for their names.
final class Alerts {
    private static final Duration INTERVAL = Duration.ofMillis(400);
    private static final Duration FIRING_TIME = Duration.ofSeconds(12);
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Pattern ALERT =
            Pattern.compile("\"status\":\"(firing|resolved)\",\"labels\":\\{[^}]*\"instance\":\"([^\"]+)\"");

    private final HttpClient client = HttpClient.newHttpClient();
    private final URI service;
    private final String prefix;
    private final Map<String, Queue<Instant>> notified = new ConcurrentHashMap<>();
    private final Map<String, Instant> accepted = new ConcurrentHashMap<>();
    private final AtomicInteger failed = new AtomicInteger();

    private Alerts(String address, String prefix) {
        this.service = URI.create(address + "/api/v2/alerts");
        this.prefix = prefix;
    }

    public static void main(String[] arguments) throws Exception {
        var alerts = new Alerts(arguments[0], arguments[3]);
        String[] own = arguments[1].split(":");
        HttpServer receiver = alerts.receive(own[0], Integer.parseInt(own[1]));
        int count = (int) (Integer.parseInt(arguments[2]) * 1000L / INTERVAL.toMillis());
        try (var posts = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int n = 0; n < count; n++) {
                String name = alerts.prefix + "-" + n;
                posts.submit(() -> alerts.fireAndResolve(name));
                Thread.sleep(INTERVAL);
            }
        }
        boolean passed = alerts.verify(count);
        receiver.stop(0);
        System.exit(passed ? 0 : 1);
    }

    private HttpServer receive(String host, int port) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(host, port), 0);
        server.createContext(
                "/",
                exchange -> {
                    String body = new String(exchange.getRequestBody().readAllBytes());
                    ALERT.matcher(body)
                            .results()
                            .forEach(alert -> record(alert.group(1) + " " + alert.group(2)));
                    exchange.sendResponseHeaders(200, -1);
                    exchange.close();
                });
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.start();
        return server;
    }

    private void record(String event) {
        notified.computeIfAbsent(event, _ -> new ConcurrentLinkedQueue<>()).add(Instant.now());
    }

    private Void fireAndResolve(String n) throws InterruptedException {
        Instant start = Instant.now();
        post("firing " + n, n, start, start.plusSeconds(3_600));
        Thread.sleep(FIRING_TIME);
        post("resolved " + n, n, start, Instant.now());
        return null;
    }

    private void post(String event, String n, Instant start, Instant end) throws InterruptedException {
        String alert =
                "[{\"labels\":{\"alertname\":\"Trial\",\"instance\":\"%s\"},\"startsAt\":\"%s\",\"endsAt\":\"%s\"}]"
                        .formatted(n, start, end);
        HttpRequest request =
                HttpRequest.newBuilder(service)
                        .timeout(Duration.ofSeconds(10))
                        .header("Content-Type", "application/json")
                        .POST(BodyPublishers.ofString(alert))
                        .build();
        while (true) {
            try {
                if (client.send(request, BodyHandlers.ofString()).statusCode() == 200) {
                    accepted.put(event, Instant.now());
                    return;
                }
            } catch (IOException e) {
                // Counted and retried below.
            }
            failed.incrementAndGet();
            Thread.sleep(500);
        }
    }

    /// Waits for the notifications, then reports missing and duplicate ones and the longest delay.
    private boolean verify(int count) throws InterruptedException {
        Instant latest = Instant.now().plus(TIMEOUT);
        while (notified.size() < 2 * count && Instant.now().isBefore(latest)) {
            Thread.sleep(200);
        }
        Thread.sleep(5_000);
        var wrong = new TreeMap<String, Integer>();
        Duration longest = Duration.ZERO;
        for (String event : accepted.keySet()) {
            Queue<Instant> times = notified.getOrDefault(event, new ConcurrentLinkedQueue<>());
            if (times.size() != 1) {
                wrong.put(event, times.size());
            } else if (event.startsWith("firing")) {
                Duration late = Duration.between(accepted.get(event), times.peek());
                longest = late.compareTo(longest) > 0 ? late : longest;
            }
        }
        System.out.printf(
                "%d alerts; failed requests: %d; longest delay: %.1f s; missing or duplicate: %s%n",
                count, failed.get(), longest.toMillis() / 1e3, wrong.isEmpty() ? "none" : wrong);
        return wrong.isEmpty();
    }
}
