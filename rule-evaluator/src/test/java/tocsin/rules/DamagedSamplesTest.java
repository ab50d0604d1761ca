package tocsin.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.labels.Labels;

/// A lone member loses the first ten minutes of one series, a quarter of an hour after its start.
class DamagedSamplesTest {
  private static final Labels LOAD = Labels.of("__name__", "load", "host", "a");

  private final TestCluster cluster = new TestCluster();
  private final Instant start = cluster.loop.now();
  private final TestCluster.Member member = cluster.start("a");

  /// The host and the minutes of each page.
  private List<String> pagesOf(String expr) {
    member.load("rules.yml", "groups: [{name: g, rules: [{alert: High, expr: '" + expr + "'}]}]");
    cluster.loop.advance(Duration.ofMinutes(15));
    cluster.store("a").damage(LOAD, start.plusSeconds(630), cluster.loop.now());
    cluster.loop.advance(Duration.ofMinutes(30));
    return cluster.pager.pages().stream()
        .map(page -> page.labels.get("host") + " " + minute(page.start) + "-" + minute(page.end))
        .toList();
  }

  private long minute(Instant at) {
    return Duration.between(start, at).toMinutes();
  }

  /// The stall causes a rewind.
  @ParameterizedTest
  @ValueSource(ints = {0, 120})
  void anAlertFiresUntilTheDamageHasLeftItsWindow(int stall) {
    cluster.scrape(
        LOAD,
        second -> second >= 60 && second < 150 ? 1 : 0,
        second -> second < 960 ? second : Math.max(second, 960 + stall));
    cluster.scrape(
        LOAD.with("host", "b"), second -> second >= 60 && second < 150 ? 1 : 0, second -> second);

    assertThat(pagesOf("max_over_time(load[20m]) == 1"))
        .containsExactlyInAnyOrder("a 1-30", "b 1-22");
    assertThat(member.metric("tocsin_rule_rewinds") > 0).isEqualTo(stall > 0);
  }

  @Test
  void aLaterAlertFiresAndResolvesAsUsual() {
    cluster.scrape(LOAD, second -> second >= 960 && second < 1080 ? 1 : 0, second -> second);

    assertThat(pagesOf("load > min_over_time(load[20m])")).containsExactly("a 16-18");
  }
}
