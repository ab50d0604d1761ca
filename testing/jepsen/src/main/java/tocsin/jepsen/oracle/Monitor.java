package tocsin.jepsen.oracle;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import tocsin.jepsen.oracle.Evidence.Alert;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Member;
import tocsin.jepsen.process.Waiting;

/// Reads what members show only while they run: `settle`, the `for` timers and their rewinds.
final class Monitor implements AutoCloseable {
  private static final String SETTLE = "tocsin_rule_settle_seconds";
  private static final String REWINDS = "tocsin_rule_rewinds_total";
  private static final Duration INTERVAL = Duration.ofSeconds(3);

  /// Members that have just found each other rewind, as after any change of membership.
  private static final Duration JOINING = Duration.ofMinutes(1);

  private final List<Member> members;
  private final NavigableMap<Instant, Duration> settle = new ConcurrentSkipListMap<>();
  private final Map<Alert, List<String>> timers = new HashMap<>();
  private final Instant joined = Instant.now().plus(JOINING);
  private volatile long rewindsWhenJoined;
  private volatile boolean closed;

  Monitor(List<Member> members) {
    this.members = members;
    Thread.ofPlatform().daemon().start(this::poll);
  }

  private void poll() {
    while (!closed) {
      members.stream()
          .flatMap(member -> read(member, SETTLE).stream())
          .map(seconds -> Duration.ofMillis(Math.round(seconds * 1000)))
          .max(Duration::compareTo)
          .ifPresent(highest -> settle.put(Instant.now(), highest));
      if (Instant.now().isBefore(joined)) {
        rewindsWhenJoined = allRewinds();
      }
      Waiting.pause(INTERVAL);
    }
  }

  private static List<Double> read(Member member, String metric) {
    try {
      return Http.get(member.uri("/metrics"))
          .body()
          .lines()
          .filter(line -> line.startsWith(metric))
          .map(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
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
          timers.computeIfAbsent(key, _ -> new ArrayList<>()).add(alert.path("activeAt").asText());
        }
      }
    }
  }

  /// The rewinds since the members joined, if none has restarted.
  long rewinds() {
    return allRewinds() - rewindsWhenJoined;
  }

  private long allRewinds() {
    return members.stream()
        .flatMap(member -> read(member, REWINDS).stream())
        .mapToLong(Double::longValue)
        .sum();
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
