package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.simulation.ProblemSite.NO_RULES;
import static tocsin.simulation.ProblemSite.ROUTES;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.alerts.AlertLimits;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;

/// Who hears that a limit of the whole server rejects alerts.
final class ServerLimitsTest {
  private static ProblemSite site(int members, int total, int perName) {
    var limits = new AlertLimits.Bounds(total, perName, false, () -> false);
    var site =
        new ProblemSite(members, ROUTES, "{}", NO_RULES, setup -> setup.alertLimits = limits);
    site.posted.add(down("a", "warning"));
    assertThat(site.pass(5)).isEmpty();
    return site;
  }

  private static Labels down(String host, String severity) {
    return Labels.of("alertname", "Down", "instance", host, "severity", severity);
  }

  @ParameterizedTest
  @CsvSource({
    "3, 1, 0, critical, pager, --alerts.limit=1",
    "1, 0, 1, warning, chat, --alerts.per-alertname-limit=1"
  })
  void theAlarmPassesTheLimitAndIsAsUrgentAsWhatWasLost(
      int members, int total, int perName, String severity, String receiver, String flag) {
    try (var site = site(members, total, perName)) {
      site.posted.add(down("b", severity));
      assertThat(site.pass(6)).containsExactly(receiver + " +TocsinAlertsRejected");
      assertThat(site.delivered.get("TocsinAlertsRejected").annotations().get("summary"))
          .contains(flag, "Undelivered: Down");

      site.posted.remove(down("b", severity));
      assertThat(site.pass(25)).containsExactly(receiver + " -TocsinAlertsRejected");
    }
  }

  @Test
  void anAlertThatWouldHaveReachedNobodyWakesNobody() {
    try (var site = site(1, 1, 0)) {
      site.first().silence(Matcher.equal("instance", "b"), Duration.ofDays(1), () -> {});
      site.posted.add(down("b", "critical"));
      site.posted.add(down("c", "info"));
      assertThat(site.pass(15)).isEmpty();
      assertThat(site.problems()).contains("alerts_rejected pending");
    }
  }

  @Test
  void anAlertThatIsAcceptedAtItsNextPostRaisesNoAlarm() {
    try (var site = site(1, 1, 0)) {
      site.posted.remove(down("a", "warning"));
      site.pass(3);
      site.posted.add(down("b", "critical"));
      assertThat(site.pass(2)).isEmpty();
      assertThat(site.problems()).contains("alerts_rejected pending");
      assertThat(site.pass(15)).isEmpty();
      assertThat(site.accepted).anyMatch(each -> each.receiver().equals("pager"));
    }
  }
}
