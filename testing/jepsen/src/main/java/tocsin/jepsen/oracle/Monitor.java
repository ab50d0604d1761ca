package tocsin.jepsen.oracle;

import com.fasterxml.jackson.databind.JsonNode;

import tocsin.jepsen.oracle.Evidence.Alert;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Member;
import tocsin.jepsen.process.Waiting;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;

/// Reads what members show only while they run: `settle` and the `for` timers.
final class Monitor implements AutoCloseable {
    private static final String SETTLE = "tocsin_rule_settle_seconds";
    private static final Duration INTERVAL = Duration.ofSeconds(3);

    private final List<Member> members;
    private final NavigableMap<Instant, Duration> settle = new ConcurrentSkipListMap<>();
    private final Map<Alert, List<String>> timers = new HashMap<>();
    private volatile boolean closed;

    Monitor(List<Member> members) {
        this.members = members;
        Thread.ofPlatform().daemon().start(this::poll);
    }

    private void poll() {
        while (!closed) {
            members.stream()
                    .flatMap(member -> readSettle(member).stream())
                    .max(Duration::compareTo)
                    .ifPresent(highest -> settle.put(Instant.now(), highest));
            Waiting.pause(INTERVAL);
        }
    }

    private static List<Duration> readSettle(Member member) {
        try {
            return Http.get(member.uri("/metrics"))
                    .body()
                    .lines()
                    .filter(line -> line.startsWith(SETTLE))
                    .map(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                    .map(seconds -> Duration.ofMillis(Math.round(seconds * 1000)))
                    .toList();
        } catch (UncheckedIOException e) {
            // The member is down, and so evaluates nothing.
            return List.of();
        }
    }

    /// Call it when every member is up.
    void readTimers() {
        for (Member member : members) {
            JsonNode response = Http.get(member.uri("/api/v1/alerts")).required().json();
            for (JsonNode alert : response.at("/data/alerts")) {
                if (alert.at("/labels/alertname").asText().equals(OracleRules.PENDING)) {
                    var key = new Alert(OracleRules.PENDING, alert.at("/labels/instance").asText());
                    timers.computeIfAbsent(key, _ -> new ArrayList<>())
                            .add(alert.path("activeAt").asText());
                }
            }
        }
    }

    NavigableMap<Instant, Duration> settle() {
        return settle;
    }

    Map<Alert, List<String>> timers() {
        return timers;
    }

    @Override
    public void close() {
        closed = true;
    }
}
