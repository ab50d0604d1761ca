package tocsin.jepsen.release.surface;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.TreeSet;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Waiting;

/// Causes problems, and lists their kinds and the labels of their alerts. The first alerts fire
/// after a minute, so other work runs between [#cause] and [#finish].
final class ProblemScenario {
  /// The member's limit on alerts with one name.
  static final int ALERT_LIMIT = 20;

  private static final String PROBLEMS = "/api/tocsin/v1/problems";

  private final ObservedMember member;
  private final Listing payloads;

  ProblemScenario(ObservedMember member, Listing payloads) {
    this.member = member;
    this.payloads = payloads;
  }

  void cause() {
    Instant now = Instant.now();
    member.set("end", now.plus(Duration.ofHours(1)));
    member.json(
        "POST /api/v2/silences",
        """
        {"matchers": [{"name": "site", "value": "closed", "isRegex": false}],
         "startsAt": "%s", "endsAt": "%s", "createdBy": "a", "comment": "b"}
        """
            .formatted(now, now.plus(Duration.ofDays(40))));
    member.json(
        "POST /api/v2/alerts",
        """
        [{"labels": {"alertname": "Rejected", "severity": "error"}, "endsAt": "{end}"},
         {"labels": {"alertname": "Unrouted", "severity": "critical"}, "endsAt": "{end}"},
         {"labels": {"alertname": "Forgotten", "severity": "critical", "site": "closed"}, "endsAt": "{end}"}]
        """);
    for (int i = 0; i <= ALERT_LIMIT; i++) {
      member.json(
          "POST /api/v2/alerts",
          """
          [{"labels": {"alertname": "Flood", "severity": "info", "instance": "%d"}, "endsAt": "{end}"}]
          """
              .formatted(i));
    }
    member.json(
        "POST /api/tocsin/v1/events",
        """
        {"alerts": [{"status": "unknown", "labels": {"alertname": "Rejected"}}]}
        """);
  }

  /// A member must have seen its rules before it misses them.
  void removeRules(Path file) throws IOException {
    member.await(PROBLEMS, "receiver_failing");
    Files.writeString(file, "groups: []\n");
    member.call("POST /-/reload");
  }

  void finish() {
    Waiting.until(
        "an alert about a problem has both copies",
        Duration.ofMinutes(2),
        () -> alerts("TocsinReceiverFailing").size() == 3);
    listKinds(
        "receiver_failing",
        "alerts_unrouted",
        "long_silence",
        "rules_removed",
        "config_warning",
        "event_refused",
        "alerts_rejected");
    for (JsonNode alert : alerts("TocsinReceiverFailing")) {
      String copy = alert.at("/labels/tocsin_copy").asText();
      new PayloadSurface(payloads)
          .alert("TocsinReceiverFailing" + (copy.isEmpty() ? "" : ", copy " + copy), alert);
    }
    member.set("problem", member.call("GET " + PROBLEMS).findValuesAsText("id").getFirst());
    member.call("POST " + PROBLEMS + "/{problem}/retire");
    // It is gone by now.
    member.form("POST /banner", "id={problem}");
  }

  /// Waits for a problem of each kind. Its subject has the labels of its alert, except the name and
  /// the severity.
  void listKinds(String... kinds) {
    for (JsonNode problem : member.await(PROBLEMS, kinds)) {
      String kind = problem.path("kind").asText();
      if (List.of(kinds).contains(kind)) {
        var labels = new TreeSet<String>();
        problem.path("subject").fieldNames().forEachRemaining(labels::add);
        payloads.add("problem " + kind, "labels " + labels);
      }
    }
  }

  private JsonNode alerts(String name) {
    return Http.parse(member.read("/api/v2/alerts?filter=alertname=" + name));
  }
}
