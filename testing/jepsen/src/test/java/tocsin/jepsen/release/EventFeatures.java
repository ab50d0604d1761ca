package tocsin.jepsen.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import tocsin.jepsen.process.Cluster;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Member;
import tocsin.jepsen.process.Waiting;
import tocsin.jepsen.process.WebhookSink;

/// Uses, during a rolling upgrade of two members, the records by which they order the events of a
/// webhook. Each step goes to the other member, and has its effect only if that one has read its
/// peer's record:
///
/// 1. A message has two firing alerts.
/// 2. A late resolution of an earlier incident ends nothing.
/// 3. The group's resolution lists one of them, and ends the other within ten minutes.
/// 4. The other is resolved too.
final class EventFeatures implements AutoCloseable {
  private static final String KEY = "fedcba9876543210fedcba9876543210";

  /// An entry of `event_senders`.
  static final String SENDER = "site: {routing_key: " + KEY + "}";

  static final String ROUTE = "{matchers: [event_sender=site], receiver: events}";

  private final WebhookSink sink = new WebhookSink("127.0.0.1");
  private final Instant start = Instant.now().minus(Duration.ofHours(1));
  private final Duration timeout;

  /// The alert and the status of each notification so far.
  private final List<String> expected = new ArrayList<>();

  EventFeatures(Duration timeout) {
    this.timeout = timeout;
  }

  /// A further receiver.
  String receiver() {
    return ", {name: events, webhook_configs: [{url: \"%s\"}]}".formatted(sink.url());
  }

  /// Lets each member open an incident that its peer ends. None of their alerts fires afterwards.
  void exchange(String phase, Cluster cluster) {
    for (int i = 0; i < 2; i++) {
      Member member = cluster.member(i);
      String group = phase + i;
      String listed = group + "Listed";
      String unlisted = group + "Unlisted";
      report(member, group, "firing", start, listed, unlisted);
      awaitNotifications("firing", listed, unlisted);
      Member peer = cluster.member(1 - i);
      report(peer, group, "resolved", start.minus(Duration.ofHours(1)), listed);
      assertThat(ends(peer, listed)).singleElement().matches(end -> !isSoon(end));
      report(peer, group, "resolved", start, listed);
      awaitNotifications("resolved", listed);
      for (Member each : cluster.members()) {
        Waiting.until(
            unlisted + " ends soon on " + each.name(),
            timeout,
            () -> ends(each, unlisted).stream().allMatch(EventFeatures::isSoon));
      }
      report(member, group, "resolved", start, unlisted);
      awaitNotifications("resolved", unlisted);
    }
    for (Member member : cluster.members()) {
      Waiting.until(
          "no event of " + phase + " fires on " + member.name(),
          timeout,
          () ->
              Http.get(member.uri("/api/v2/alerts?filter=event_sender%3Dsite"))
                  .required()
                  .json()
                  .isEmpty());
    }
  }

  /// When the firing alerts of a name will expire.
  private static List<Instant> ends(Member member, String name) {
    return Http.get(member.uri("/api/v2/alerts?filter=alertname%3D" + name))
        .required()
        .json()
        .findValuesAsText("endsAt")
        .stream()
        .map(Instant::parse)
        .toList();
  }

  private static boolean isSoon(Instant end) {
    return end.isBefore(Instant.now().plus(Duration.ofMinutes(10)));
  }

  int notificationCount() {
    return expected.size();
  }

  void assertEachArrivedOnce() {
    assertThat(sink.pages())
        .flatExtracting(WebhookSink.Page::alerts)
        .map(alert -> alert.name() + " " + alert.status())
        .containsExactlyInAnyOrderElementsOf(expected);
  }

  private void awaitNotifications(String status, String... names) {
    for (String name : names) {
      expected.add(name + " " + status);
      Waiting.until(
          name + " is notified as " + status,
          timeout,
          () -> sink.notificationCount(name, status) > 0);
    }
  }

  /// Repeats the message after status 503, as a sender does while a member joins its cluster.
  private void report(
      Member member, String group, String status, Instant startsAt, String... names) {
    String alert =
        """
        {"status": "%s", "labels": {"alertname": "NAME"}, "startsAt": "%s", "endsAt": "%s"}
        """
            .formatted(
                status,
                startsAt,
                status.equals("resolved")
                    ? startsAt.plus(Duration.ofMinutes(30))
                    : "0001-01-01T00:00:00Z");
    String alerts =
        Arrays.stream(names)
            .map(name -> alert.replace("NAME", name))
            .collect(Collectors.joining(", "));
    byte[] body =
        "{\"groupKey\": \"%s\", \"status\": \"%s\", \"alerts\": [%s]}"
            .formatted(group, status, alerts)
            .getBytes(StandardCharsets.UTF_8);
    Map<String, String> headers =
        Map.of("Authorization", "Bearer " + KEY, "Content-Type", "application/json");
    var statuses = new ArrayList<Integer>();
    Waiting.until(
        member.name() + " has joined its cluster",
        timeout,
        () -> {
          statuses.add(Http.post(member.uri("/api/tocsin/v1/events"), headers, body).status());
          return statuses.getLast() != 503;
        });
    assertThat(statuses).endsWith(202);
  }

  @Override
  public void close() {
    sink.close();
  }
}
