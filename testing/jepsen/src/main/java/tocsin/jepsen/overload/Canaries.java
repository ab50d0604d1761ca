package tocsin.jepsen.overload;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Member;
import tocsin.jepsen.process.Waiting;
import tocsin.jepsen.process.WebhookSink;

/// Posts alerts with unique names, and measures how late they are delivered.
final class Canaries {
  static final Duration GROUP_WAIT = Duration.ofSeconds(1);

  private final List<Member> members;
  private final WebhookSink sink;
  private final Map<String, Instant> due = new LinkedHashMap<>();

  Canaries(List<Member> members, WebhookSink sink) {
    this.members = members;
    this.sink = sink;
  }

  /// Posts one canary, without retrying.
  void post() {
    String name = "Canary" + due.size();
    due.put(name, Instant.now().plus(GROUP_WAIT));
    Http.post(
            members.get(due.size() % members.size()).uri("/api/v2/alerts"),
            "[{\"labels\":{\"alertname\":\"" + name + "\"}}]")
        .required();
  }

  long count() {
    return due.size();
  }

  /// A canary, and how long after its `group_wait` it was delivered.
  record Delay(String name, Instant due, Duration length) {}

  /// Waits for all canaries, and returns the latest.
  Delay awaitWorstDelay(Duration timeout) {
    Waiting.until(
        "all canaries are delivered",
        timeout,
        () -> due.keySet().stream().allMatch(name -> deliveredAt(name).isPresent()));
    return due.entrySet().stream()
        .map(each -> delay(each.getKey(), each.getValue()))
        .max(Comparator.comparing(Delay::length))
        .orElseThrow();
  }

  private Delay delay(String name, Instant dueAt) {
    return new Delay(name, dueAt, Duration.between(dueAt, deliveredAt(name).orElseThrow()));
  }

  Optional<Instant> deliveredAt(String name) {
    return sink.pages().stream()
        .filter(page -> page.alerts().getFirst().name().equals(name))
        .map(WebhookSink.Page::at)
        .findFirst();
  }
}
