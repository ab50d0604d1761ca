package tocsin.jepsen.release;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import tocsin.jepsen.process.Cluster;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Member;
import tocsin.jepsen.process.Waiting;

/// Checks that a rolling upgrade of a healthy cluster raises no built-in alert. Most would fire
/// only after minutes, so a problem that stays pending fails too.
record ProblemFeatures(Duration timeout) {
  /// [OnCallFeatures] defines the receiver.
  static final String SETTINGS = "problems: {last_resort: lead}\n";

  /// Call it while the cluster is whole.
  void assertNone(Cluster cluster) {
    for (Member member : cluster.members()) {
      Waiting.until(
          member.name() + " has no problem that will raise an alert",
          timeout,
          () -> {
            assertThat(get(member, "/api/tocsin/v1/problems"))
                .allMatch(problem -> problem.path("state").asText().equals("quiet"));
            return true;
          });
      assertThat(get(member, "/api/tocsin/v1/history?event=received").findValuesAsText("alertName"))
          .as("the alerts in the history of %s", member.name())
          .contains(OnCallFeatures.ALERT)
          .noneMatch(name -> name.startsWith("Tocsin") && !name.equals(IncidentFeatures.PAGE));
    }
  }

  private static JsonNode get(Member member, String path) {
    return Http.get(member.uri(path)).required().json();
  }
}
