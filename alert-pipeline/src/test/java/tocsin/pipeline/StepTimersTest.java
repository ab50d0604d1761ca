package tocsin.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.pipeline.OnCallWorld.route;
import static tocsin.pipeline.OnCallWorld.to;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.alert.Alert;
import tocsin.labels.Matcher;
import tocsin.timeinterval.TimeInterval;

/// When steps go on, and when they start again. Flushes are at 30 s and then every five minutes.
final class StepTimersTest {
  private final OnCallWorld team = new OnCallWorld();

  private Alert pageAna() {
    team.start(3);
    Alert alert = team.fire("1");
    team.until(60);
    return alert;
  }

  @ParameterizedTest
  @CsvSource({"60, 330", "3600, 3930"})
  void afterASilenceThePersonOnCallComesFirst(int length, int flush) {
    pageAna();
    team.silence(length);
    team.until(flush + 1000);
    assertThat(team.sent()).containsExactly("30s ana", flush + "s ana", (flush + 900) + "s ben");
  }

  @Test
  void aReceiversOwnIntegrationCanBeTheFirstStep() {
    team.empty.clear();
    team.steps.put("pager", List.of(to("boss", 900)));
    pageAna();
    team.silence(3600);
    team.until(5000);
    assertThat(team.sent()).containsExactly("30s pager", "3930s pager", "4830s boss");
  }

  @Test
  void aReceiverWithoutStepsIsNotNotifiedAgain() {
    team.empty.clear();
    team.steps.clear();
    pageAna();
    team.silence(3600);
    team.until(5000);
    assertThat(team.sent()).containsExactly("30s pager");
  }

  @Test
  void anAcknowledgedAlertThatFiresAgainStartsAgainOnce() {
    Alert alert = pageAna();
    team.acknowledge(alert, 86_400);
    for (int second = 3700; second < 5000; second += 200) {
      team.until(second);
      alert = team.flap(alert);
    }
    assertThat(team.sent()).containsExactly("30s ana", "3930s ana", "4830s ben");
  }

  @Test
  void aGroupWhosePodsAreReplacedEscalates() {
    Alert alert = pageAna();
    for (int second = 200; second <= 2000; second += 200) {
      team.until(second);
      team.resolve(alert);
      alert = team.fire("pod-" + second);
    }
    assertThat(team.sent())
        .contains("930s ben", "1830s boss")
        .doesNotContain("630s ben", "1530s boss");
  }

  @Test
  void anAcknowledgedAlertPassesNothingOn() {
    Alert alert = pageAna();
    team.acknowledge(alert, 86_400);
    team.until(3700);
    team.resolve(alert);
    team.fire("2");
    team.until(5000);
    assertThat(team.sent()).containsExactly("30s ana", "3930s ana", "4830s ben");
  }

  @Test
  void anEditOfTheMatchersKeepsTheTimes() {
    pageAna();
    team.until(700);
    team.routes = List.of(route("pager", Matcher.equal("alertname", "Down")));
    team.reload();
    team.until(2000);
    assertThat(team.sent()).containsExactly("30s ana", "700s ana", "930s ben", "1830s boss");
  }

  @Test
  void aPodThatIsReplacedJustBeforeSuchAnEditPassesItsTimeOn() {
    Alert alert = pageAna();
    team.until(650);
    team.resolve(alert);
    team.fire("2");
    team.until(700);
    team.routes = List.of(route("pager", Matcher.equal("alertname", "Down")));
    team.reload();
    team.until(1000);
    assertThat(team.sent()).endsWith("930s ben");
  }

  @Test
  void aMutedRouteDoesNotRestartTheStepsOfItsTwin() {
    team.world.timeIntervals = Map.of("always", List.of(TimeInterval.ALWAYS));
    Matcher down = Matcher.equal("alertname", "Down");
    team.routes = List.of(route("pager", down, "always"), route("pager", down));
    pageAna();
    team.until(2000);
    assertThat(team.sent()).containsExactly("30s ana", "930s ben", "1830s boss");
  }

  @ParameterizedTest
  @CsvSource({
    "ben, ana, 0, ben, cy",
    "cy, ana, 0, cy, ben",
    ", ben, 0, ana, cy",
    "cy, ana, 7200, ana, ben",
    ", ben, 7200, ana, ben"
  })
  void theBackupIsNotAway(String add, String remove, int from, String first, String backup) {
    team.start(1);
    team.override(add, remove, from, from + 54_000);
    team.fire("1");
    team.until(1000);
    assertThat(team.sent()).containsExactly("30s " + first, "930s " + backup);
  }
}
