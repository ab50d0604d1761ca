package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.simulation.ProblemSite.NO_RULES;
import static tocsin.simulation.ProblemSite.ROUTES;
import static tocsin.simulation.ProblemSite.rule;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tocsin.labels.Labels;

/// Which silent sources are worth a page.
@Tag("long")
final class UnneededSourcesTest {
  private static final String DOWN = rule("Down", "up == 0");
  private static final String FIRES = "pager +TocsinSourceSilent";
  private static final String ENDS = "pager -TocsinSourceSilent";

  private static ProblemSite afterTrial(String own, String rules) {
    var site = new ProblemSite(1, ROUTES, own, rules);
    site.series.put(Labels.of("__name__", "up", "job", "tocsin", "instance", "a"), 1.0);
    site.scrape("eu", "up");
    site.pass(3);
    site.stopScraping("eu");
    return site;
  }

  @Test
  void samplesThatNoRuleReadsMayStop() {
    for (String rules :
        List.of(NO_RULES, rule("Own", "up{job=\"tocsin\"} == 0"), rule("Other", "other > 0"))) {
      try (var site = afterTrial("{}", rules)) {
        assertThat(site.pass(20)).isEmpty();
      }
    }
  }

  @Test
  void rulesInShadowModeWakeNobody() {
    try (var site =
        afterTrial("shadow_rules: {servers: [{urls: ['http://prometheus.invalid']}]}", DOWN)) {
      assertThat(site.pass(20)).isEmpty();
    }
  }

  @Test
  void theOnlySourceIsReportedUntilNoRuleReadsIt() {
    try (var site = afterTrial("{}", DOWN)) {
      assertThat(site.pass(70)).containsExactly(FIRES);
      site.reload(ROUTES, "{}", rule("Other", "other > 0"));
      assertThat(site.pass(6)).containsExactly(ENDS);
    }
  }

  @Test
  void oneOfSeveralIsReportedAcrossARestartUntilItIsRetired() {
    String own = "evaluation: {per_source: [{file: rules.yml, labels: [cluster], %s}]}";
    try (var site = afterTrial(own.replace("%s", ""), DOWN)) {
      site.scrape("us", "up");
      assertThat(site.pass(70)).containsExactly(FIRES);
      site.downtime(1);
      assertThat(site.pass(20)).isEmpty();
      assertThat(site.problems()).containsExactly("source_silent firing");
      site.retire("TocsinSourceSilent");
      assertThat(site.pass(10)).containsExactly(ENDS);
      site.downtime(1);
      assertThat(site.pass(10)).isEmpty();
      assertThat(site.problems()).isEmpty();
    }
    try (var site = afterTrial(own.replace("%s", "expect: [{cluster: eu}]"), DOWN)) {
      site.scrape("us", "up");
      assertThat(site.pass(70)).containsExactly(FIRES);
    }
  }

  @Test
  void aSilenceFromBeforeAnUpgradeStaysUnreported() {
    try (var site = afterTrial("evaluation: {source_timeout: 0s}", DOWN)) {
      site.pass(10);
      site.cluster.setup.configuration = SimSetup.configuration(ROUTES, "{}", DOWN);
      site.downtime(1);
      assertThat(site.pass(20)).isEmpty();
    }
  }

  @Test
  void aSourceThatDoesNotReturnFromACommonOutageIsReported() {
    try (var site = afterTrial("{}", DOWN)) {
      site.downtime(120);
      assertThat(site.pass(5)).containsExactly(FIRES);
    }
  }
}
