package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.rules.RuleGroupView;
import tocsin.rules.SampleSink.Sample;

/// `evaluation.per_source` on three whole members.
@Tag("long")
final class SourcesOnMembersTest {
  private static final Duration SCRAPE = Duration.ofSeconds(15);
  private static final String SETTINGS =
      """
      evaluation:
        interval: 15s
        per_source: [{file: rules.yml, labels: [cluster]}]
      """;
  private static final String RULES =
      """
      groups:
      - name: site
        rules:
        - {record: 'all:up', expr: sum(up)}
        - {alert: Owned, expr: 'up * on(instance) group_left(team) owner == 0'}
        - alert: Few
          expr: all:up < 2
          for: 3m
          annotations:
            text: '{{ $externalLabels.cluster }}: {{ query "count(up)" | first | value }}'
        - {alert: Silent, expr: absent(up)}
      """;

  private final SimCluster cluster = new SimCluster(new SplittableRandom(1), 3);
  private final Map<Labels, Double> scraped = new TreeMap<>();
  private final List<Alert> sent = new ArrayList<>();
  private final List<String> resolved = new ArrayList<>();

  @BeforeEach
  void start() {
    cluster.setup.configuration = SimSetup.configuration(SETTINGS, RULES);
    cluster.setup.alertmanagers =
        alerts ->
            alerts.forEach(alert -> {
              if (alert.isResolved(cluster.time.now())) {
                resolved.add(name(alert));
              } else {
                sent.add(alert);
              }
            });
    cluster.startAll();
    scraped.put(up("eu", "a"), 1.0);
    scraped.put(up("eu", "b"), 1.0);
    scraped.put(up("us", "a"), 1.0);
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  private static Labels up(String source, String instance) {
    return Labels.of("__name__", "up", "cluster", source, "instance", instance);
  }

  private static String name(Alert alert) {
    return alert.name() + " " + alert.labels().get("cluster");
  }

  private SimMember any() {
    return cluster.live().values().iterator().next();
  }

  private void pass(int minutes) {
    for (long i = Duration.ofMinutes(minutes).dividedBy(SCRAPE); i > 0; i--) {
      cluster.time.advance(SCRAPE);
      long now = cluster.time.now().toEpochMilli();
      var _ =
          any()
              .write(
                  scraped.entrySet().stream()
                      .map(each -> new Sample(each.getKey(), now, each.getValue()))
                      .toList());
    }
  }

  private List<String> fired() {
    return sent.stream().map(SourcesOnMembersTest::name).distinct().toList();
  }

  private RuleGroupView group(String source) {
    var groups = any().call(() -> any().member().rules().groups());
    cluster.time.advance(Duration.ofSeconds(1));
    return groups.resultNow().stream()
        .filter(group -> group.spec().file().startsWith("source://cluster=" + source))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void recordingRulesAndTemplatesReadTheirOwnSource() {
    pass(6);

    assertThat(fired()).containsExactly("Few us");
    assertThat(sent.getLast().annotations().get("text")).isEqualTo("us: 1");
    for (SimMember member : cluster.live().values()) {
      var recorded = new HashMap<String, Double>();
      member
          .read(Matcher.equal("__name__", "all:up"), 0)
          .forEach(sample -> recorded.put(sample.labels().get("cluster"), sample.value()));
      assertThat(recorded).isEqualTo(Map.of("eu", 2.0, "us", 1.0));
    }
  }

  @Test
  void allSourcesAreEvaluatedAtTheSameTimes() {
    pass(2);
    assertThat(group("eu").ticks().getFirst().slot().toEpochMilli() % SCRAPE.toMillis())
        .isEqualTo(group("us").ticks().getFirst().slot().toEpochMilli() % SCRAPE.toMillis());
  }

  @Test
  void anotherMemberContinuesTheTimerOfASource() {
    pass(3);
    assertThat(fired()).isEmpty();
    var pendingSince =
        group("us").rules().get(2).alerts().getFirst().state().orElseThrow().activeAt();

    cluster.crash(group("us").owner().orElseThrow().member());
    pass(3);

    assertThat(fired()).containsExactly("Few us");
    assertThat(sent)
        .extracting(Alert::startsAt)
        .containsOnly(pendingSince.plus(Duration.ofMinutes(3)));
    assertThat(resolved).isEmpty();
  }

  @Test
  void aSourceThatFellSilentBeforeARestartStillAlerts() {
    pass(2);
    scraped.remove(up("us", "a"));
    pass(1);
    cluster.names().forEach(cluster::crash);
    cluster.startAll();
    pass(20);
    assertThat(fired()).contains("Silent us").doesNotContain("Silent eu");

    cluster.names().forEach(cluster::crash);
    sent.clear();
    cluster.startAll();
    pass(5);
    assertThat(fired()).containsExactlyInAnyOrder("Few us", "Silent us", "TocsinSourceSilent us");
    assertThat(resolved).doesNotContain("Few us", "Silent us");
  }

  @Test
  void aRuleThatFailsForOneSourceFiresForAnother() {
    scraped.put(up("eu", "a"), 0.0);
    scraped.put(owner("eu", "db"), 1.0);
    scraped.put(owner("us", "db"), 1.0);
    scraped.put(owner("us", "web"), 1.0);
    pass(6);

    assertThat(fired()).containsExactlyInAnyOrder("Owned eu", "Few eu", "Few us");
    assertThat(group("us").rules().get(1).lastError()).contains("duplicate series");
    assertThat(group("eu").rules()).allMatch(rule -> rule.lastError().isEmpty());
  }

  private static Labels owner(String source, String team) {
    return up(source, "a").with("__name__", "owner").with("team", team);
  }
}
