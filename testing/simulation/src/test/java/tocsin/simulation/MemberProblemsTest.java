package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.simulation.ProblemSite.NO_RULES;
import static tocsin.simulation.ProblemSite.ROUTES;
import static tocsin.simulation.ProblemSite.rule;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.alert.Alert;
import tocsin.problem.ProblemKind;

/// Who hears of it when rules, peers, a clock or a disk fail.
@Tag("long")
final class MemberProblemsTest {

  /// It fails while `info` has two series.
  private static final String JOIN = rule("Joined", "vector(1) * on () info > 1");

  private ProblemSite site;

  @AfterEach
  void stop() {
    site.close();
  }

  private void failRule(int members, String own, String rules) {
    site = new ProblemSite(members, ROUTES, own, rules);
    site.scrape("eu", "info");
  }

  @Test
  void aFailingRuleIsReportedOnceAcrossRestartsUntilItWorks() {
    failRule(3, "{}", JOIN);
    assertThat(site.pass(10)).isEmpty();
    assertThat(site.pass(4)).containsExactly("chat +TocsinRuleFailing");
    site.cluster.roll(site.cluster.time.now(), new SplittableRandom(1));
    assertThat(site.pass(15)).isEmpty();
    site.series.clear();
    assertThat(site.pass(14)).containsExactly("chat -TocsinRuleFailing");
  }

  @Test
  void itGoesToExternalAlertmanagersLikeTheAlertsOfRules() {
    failRule(
        1,
        "alerting: {own_pipeline: false, alertmanagers: [{static_configs: [{targets:"
            + " ['am.invalid:9093']}]}]}",
        JOIN);
    var forwarded = new ArrayList<Alert>();
    site.cluster.setup.alertmanagers = forwarded::addAll;
    assertThat(site.pass(16)).isEmpty();
    assertThat(forwarded).map(Alert::name).containsOnly("TocsinRuleFailing");
    assertThat(forwarded).map(Alert::startsAt).containsOnly(forwarded.getFirst().startsAt());
  }

  @Test
  void oneFailureOfASlowRuleStaysQuiet() {
    failRule(1, "evaluation: {interval: 30m}", JOIN);
    for (int minute = 0; minute < 31 && site.problems().isEmpty(); minute++) {
      site.pass(1);
    }
    assertThat(site.problems()).containsExactly("rule_failing pending");
    site.series.clear();
    assertThat(site.pass(40)).isEmpty();
  }

  @Test
  void aRuleInShadowModeMayFailAndBeRemoved() {
    failRule(1, "shadow_rules: {servers: [{urls: ['http://prometheus.invalid']}]}", JOIN);
    assertThat(site.pass(20)).isEmpty();
    assertThat(site.problems()).containsExactly("rule_failing quiet");
    site.reload(ROUTES, "{}", NO_RULES);
    assertThat(site.pass(5)).isEmpty();
  }

  @Test
  void theRemovalOfAllRulesIsReportedUntilTheyAreBackOrRetired() {
    site = new ProblemSite(1, ROUTES, "{}", JOIN);
    site.reload(ROUTES, "{}", NO_RULES);
    assertThat(site.pass(3)).containsExactly("chat +TocsinRulesRemoved");
    site.reload(ROUTES, "{}", JOIN);
    assertThat(site.pass(8)).containsExactly("chat -TocsinRulesRemoved");
    site.reload(ROUTES, "{}", NO_RULES);
    assertThat(site.pass(90)).containsExactly("chat +TocsinRulesRemoved");
    site.downtime(0);
    assertThat(site.pass(20)).isEmpty();
    site.retire("TocsinRulesRemoved");
    assertThat(site.pass(20)).containsExactly("chat -TocsinRulesRemoved");
  }

  @Test
  void pausingAllRulesStaysQuiet() {
    failRule(1, "{}", JOIN);
    site.pass(3);
    site.reload(ROUTES, "{}", JOIN.replace("name: site", "name: site, paused: true"));
    assertThat(site.pass(20)).isEmpty();
  }

  @Test
  void aLostPeerIsReportedOnceUnlikeARollingRestart() {
    site = new ProblemSite(3, ROUTES, "{}", NO_RULES);
    site.cluster.roll(site.cluster.time.now(), new SplittableRandom(1));
    assertThat(site.pass(20)).isEmpty();
    site.cluster.crash("c");
    assertThat(site.pass(10)).isEmpty();
    assertThat(site.pass(60)).containsExactly("chat +TocsinPeerLost");
    site.cluster.start("c");
    assertThat(site.pass(8)).containsExactly("chat -TocsinPeerLost");
  }

  @Test
  void anAddressThatIsLeftOverFromScalingDownStaysQuiet() {
    site = new ProblemSite(3, ROUTES, "{}", NO_RULES);
    site.cluster.names().forEach(site.cluster::crash);
    site.pass(1);
    List.of("a", "b").forEach(site.cluster::start);
    assertThat(site.pass(20)).isEmpty();
  }

  @Test
  void theSurvivorOfScalingDownSaysWhatItHoldsBack() {
    site = new ProblemSite(3, ROUTES, "{}", NO_RULES);
    site.cluster.names().forEach(site.cluster::crash);
    site.cluster.start("a");

    assertThat(site.pass(20)).isEmpty();
    assertThat(site.first().member().problems())
        .filteredOn(each -> each.problem().kind() == ProblemKind.NO_MAJORITY)
        .singleElement()
        .satisfies(each -> {
          assertThat(each.problem().summary()).contains("dead Prometheus");
          assertThat(each.problem().advice()).contains("--cluster.peer");
        });

    site.cluster.start("b");
    site.pass(1);
    assertThat(site.problems()).doesNotContain("no_majority quiet");
  }

  private void setClock(Duration skew) {
    site.cluster.crash("c");
    site.cluster.setup.skews = Map.of("c", skew);
    site.cluster.start("c");
  }

  @Test
  void aClockIsReportedWhileItIsFarOff() {
    site = new ProblemSite(3, ROUTES, "{}", NO_RULES);
    setClock(Duration.ofSeconds(10));
    assertThat(site.pass(15)).isEmpty();
    setClock(Duration.ofHours(2));
    assertThat(site.pass(20)).containsExactly("chat +TocsinClockSkewed");
    setClock(Duration.ZERO);
    assertThat(site.pass(8)).containsExactly("chat -TocsinClockSkewed");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void aDiskIsReportedWhileItStaysFull(int members) {
    site = new ProblemSite(members, ROUTES, "{}", NO_RULES);
    SimDisk disk = site.cluster.disk("a");
    disk.full(true);
    site.cluster.time.advance(Duration.ofSeconds(30));
    disk.full(false);
    assertThat(site.pass(5)).isEmpty();
    disk.full(true);
    assertThat(site.pass(15)).containsExactly("chat +TocsinDiskFailing");
    disk.full(false);
    assertThat(site.pass(8)).containsExactly("chat -TocsinDiskFailing");
  }

  @ParameterizedTest
  @CsvSource({"1,false", "3,false", "1,true", "3,true"})
  void lostStateIsReportedForUnderAnHourUnlessPeersRestoreIt(int members, boolean samples)
      throws IOException {
    site = new ProblemSite(members, ROUTES, "{}", NO_RULES);
    site.scrape("eu", "up");
    site.pass(3);
    Instant now = site.cluster.time.now();
    for (SimMember member : site.cluster.live().values()) {
      member.store().replica().flushHead(now.toEpochMilli(), now);
    }
    Path block = site.first().store().replica().blocks().getFirst().folder();
    site.cluster.crash("a");
    if (samples) {
      Files.delete(block.resolve("index"));
    } else {
      site.cluster.disk("a").corrupt("silences");
    }
    site.cluster.start("a");
    assertThat(site.pass(60))
        .isEqualTo(
            members == 1 ? List.of("chat +TocsinStateLost", "chat -TocsinStateLost") : List.of());
  }
}
