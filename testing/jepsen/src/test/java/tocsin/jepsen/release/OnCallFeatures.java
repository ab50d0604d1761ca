package tocsin.jepsen.release;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.jepsen.process.Cluster;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Member;
import tocsin.jepsen.process.Waiting;
import tocsin.jepsen.process.WebhookSink;

/// Uses, during a rolling upgrade of two members, what they share for on-call: overrides,
/// heartbeats, and the escalation of a rule's alert that fires throughout. Each override puts one
/// more person on call, who is paged at once, so the escalation advances without a wait. A further
/// step names the person `manager`. No step to `lead` is taken: it is not due, or its `matchers`
/// leave the alert out.
final class OnCallFeatures {
  static final String ALERT = "Escalated";
  static final String RULE_GROUP =
      "- {name: firing, interval: 1s, rules: [{alert: Escalated, expr: vector(1)}]}\n";
  static final String ROUTE = "{matchers: [alertname=Escalated], receiver: escalating}";

  private static final String TOCSIN =
      """
      on_call:
        people: {first: {notify: [{receiver: first}]}, manager: {notify: [{receiver: manager}]}, %s}
        schedules:
          upgrade:
            fallback: lead
            rotations: [{people: [first], start: '2020-01-06T09:00', length: 1w}]
        heartbeats: {%s}
      outbox:
        receivers:
          escalating:
            escalations:
              - {schedule: upgrade, after: 0s}
              - {person: manager, after: 1s, matchers: [alertname=Escalated]}
              - {receiver: lead, after: 2s, matchers: [alertname=Other]}
              - {receiver: lead, after: 1h}
      """;
  private static final String PERSON =
      """
      NAME: {notify: [{receiver: NAME, matchers: [alertname=Escalated]},
                      {receiver: lead, after: 1s, matchers: [alertname=Other]}]}\
      """;
  private static final String SCHEDULES = "/api/tocsin/v1/schedules";
  private static final String HEARTBEATS = "/api/tocsin/v1/heartbeats";
  private static final Pattern NEXT_STEP = Pattern.compile("Will escalate at (\\S+)");

  private final Duration timeout;

  /// Each is the name of a person, a receiver and a heartbeat.
  private final List<String> names;

  private final List<String> onCall = new ArrayList<>(List.of("first"));
  private final Map<String, String> pings = new HashMap<>();
  private final Set<String> nextStepTimes = new HashSet<>();

  OnCallFeatures(Duration timeout, List<String> phases) {
    this.timeout = timeout;
    this.names = phases.stream().flatMap(phase -> Stream.of(phase + 0, phase + 1)).toList();
  }

  /// The text of `tocsin.yml`.
  String settings() {
    return TOCSIN.formatted(forEachName(PERSON), forEachName("NAME: {timeout: 1h}"));
  }

  /// Further receivers, which use the YAML anchor `hook`.
  String receivers() {
    return ", {name: escalating}, {name: lead, webhook_configs: *hook},"
        + " {name: first, webhook_configs: *hook}, {name: manager, webhook_configs: *hook}, "
        + forEachName("{name: NAME, webhook_configs: *hook}");
  }

  private String forEachName(String template) {
    return names.stream()
        .map(name -> template.replace("NAME", name))
        .collect(Collectors.joining(", "));
  }

  /// Adds an override, and pings a heartbeat.
  void write(Member member, String name) {
    Http.post(
            member.uri(SCHEDULES + "/upgrade/overrides"),
            "{\"add\": \"%s\", \"endsAt\": \"%s\"}"
                .formatted(name, Instant.now().plus(Duration.ofHours(1))))
        .required();
    onCall.add(name);
    Http.post(member.uri(HEARTBEATS + "/" + name + "/ping"), "").required();
    pings.put(name, pings(member).get(name));
  }

  /// Waits until everybody on call is paged, and checks that the last step keeps its time.
  void awaitPages(Cluster cluster, WebhookSink sink) {
    Waiting.until(
        "the manager and everybody on call are paged",
        timeout,
        () -> sink.notificationCount(ALERT, "firing") > onCall.size());
    assertPages(sink);
    for (Member member : cluster.members()) {
      Waiting.until(
          member.name() + " has the time of the last step",
          timeout,
          () -> {
            List<String> times = nextSteps(member);
            assertThat(times).hasSize(1);
            nextStepTimes.addAll(times);
            return true;
          });
    }
    assertThat(nextStepTimes).hasSize(1);
  }

  /// Each person was paged once, and all for the same incident.
  private void assertPages(WebhookSink sink) {
    List<WebhookSink.Page> pages =
        sink.pages().stream().filter(page -> page.groupKey().contains(ALERT)).toList();
    assertThat(pages)
        .extracting(WebhookSink.Page::receiver)
        .containsExactlyInAnyOrderElementsOf(
            Stream.concat(onCall.stream(), Stream.of("manager")).toList());
    assertThat(pages.stream().map(WebhookSink.Page::alerts).distinct()).hasSize(1);
  }

  /// The member has every override and ping so far.
  void assertState(Member member) {
    assertThat(Http.get(member.uri(SCHEDULES)).required().json().findValue("onCall"))
        .map(JsonNode::asText)
        .containsExactlyInAnyOrderElementsOf(onCall);
    assertThat(pings(member)).isEqualTo(pings);
  }

  private static List<String> nextSteps(Member member) {
    String explanation =
        Http.get(member.uri("/api/tocsin/v1/explain?filter=alertname%3D" + ALERT))
            .required()
            .body();
    return NEXT_STEP
        .matcher(explanation)
        .results()
        .map(found -> found.group(1))
        .distinct()
        .toList();
  }

  private static Map<String, String> pings(Member member) {
    return Http.get(member.uri(HEARTBEATS)).required().json().findParents("lastPingAt").stream()
        .collect(
            Collectors.toMap(
                each -> each.path("name").asText(), each -> each.path("lastPingAt").asText()));
  }
}
