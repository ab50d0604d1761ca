package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.promql.value.StaleMarker;
import tocsin.storage.codec.ProtoOut;
import tocsin.storage.codec.SeriesProto;

/// Three members without settings get a server's samples by remote write. Whatever happens to its
/// labels, no alert is resolved or repeated, no timer restarts, and no series counts twice.
@Tag("long")
final class OneSourceTest {
  private static final String ROUTES =
      """
      route: {receiver: pager, group_by: ['...'], group_wait: 5s, group_interval: 10s}
      receivers: [{name: pager, webhook_configs: [{url: 'http://pager.invalid'}]}]
      """;
  private static final String RULES =
      """
      groups:
      - name: shop
        interval: 15s
        rules:
        - {record: 'job:queue:sum', expr: 'sum by (job) (queue{job="web"})'}
        - {record: 'instance:queue:twice', expr: 'queue{job="web"} * 2'}
        - {alert: Sum, expr: 'sum by (job) (queue{job="web"}) > 0', for: 1m}
        - {alert: Chain, expr: 'job:queue:sum > 0', for: 1m}
        - {alert: Target, expr: 'queue{instance="web-1"} > 0', for: 1m}
        - {alert: Absent, expr: absent(other), for: 1m}
        - {alert: Slow, expr: 'sum(queue) > 0', for: 20m}
        - {alert: Twice, expr: 'count(queue{job="web"}) > 2 or count(job:queue:sum) > 1', for: 30s}
      """;
  private static final Labels EU = Labels.of("cluster", "eu");
  private static final Duration SCRAPE = Duration.ofSeconds(15);

  private final SplittableRandom random = new SplittableRandom(1);
  private final SimCluster cluster = new SimCluster(random.split(), 3);

  /// The targets, with the labels that their servers add.
  private final List<Labels> targets = new ArrayList<>();

  /// What the servers' own rules record.
  private final Map<Labels, Double> recorded = new LinkedHashMap<>();

  private final List<String> news = new ArrayList<>();
  private final Map<String, Alert> last = new LinkedHashMap<>();
  private Instant began = Instant.MIN;

  @AfterEach
  void close() {
    cluster.close();
  }

  private void addTargets(Labels server, String... instances) {
    for (String instance : instances) {
      targets.add(server.with("job", instance.split("-")[0]).with("instance", instance));
    }
  }

  /// Runs until all alerts but `Slow` have paged.
  private void begin(String own) {
    cluster.setup.configuration = SimSetup.configuration(ROUTES, own, "groups: []");
    cluster.setup.deliverTo((_, sent) -> {
      for (Alert alert : sent.alerts()) {
        if (!alert.name().startsWith("Tocsin")) {
          news.add((alert.isResolved(sent.now()) ? "-" : "+") + alert.name());
          last.put(alert.name(), alert);
        }
      }
    });
    cluster.startAll();
    pass(2);
    began = cluster.time.now();
    reload(own, RULES);
    pass(4);
    assertThat(Set.copyOf(news)).containsExactlyInAnyOrder("+Sum", "+Chain", "+Target", "+Absent");
    news.clear();
  }

  private void reload(String own, String rules) {
    cluster.setup.configuration = SimSetup.configuration(ROUTES, own, rules);
    cluster.live().values().forEach(SimMember::reload);
  }

  /// Scrapes the targets one after another.
  private void pass(int minutes) {
    for (long i = Duration.ofMinutes(minutes).dividedBy(SCRAPE); i > 0; i--) {
      for (Labels target : List.copyOf(targets)) {
        scrape(target, 1);
        cluster.time.advance(SCRAPE.dividedBy(targets.size()));
      }
      write(recorded);
    }
  }

  private void scrape(Labels target, double value) {
    write(Map.of(target.with("__name__", "up"), value, target.with("__name__", "queue"), value));
  }

  private void write(Map<Labels, Double> samples) {
    var request = new ProtoOut(256);
    new TreeMap<>(samples)
        .forEach((labels, value) -> {
          var pairs = new ArrayList<String>();
          labels.forEachLabel((name, text) -> pairs.addAll(List.of(name, text)));
          ProtoOut series = SeriesProto.series(pairs.toArray(String[]::new));
          SeriesProto.addSample(series, cluster.time.now().toEpochMilli(), value);
          request.message(1, series);
        });
    cluster
        .balance(random)
        .ifPresent(member ->
            member
                .environment()
                .threads
                .execute(
                    () -> member.member().ingestion().remoteWrite().writeV1(request.toBytes())));
  }

  private void assertThatNothingFlapped() {
    pass(22 - (int) Duration.between(began, cluster.time.now()).toMinutes());
    assertThat(news).containsExactly("+Slow");
    assertThat(last.get("Slow").startsAt())
        .isBetween(began.plusSeconds(1_170), began.plusSeconds(1_230));
  }

  private void roll() {
    cluster.roll(cluster.time.now(), random);
    pass(7);
  }

  @Test
  void restart() {
    addTargets(EU, "web-1", "web-2");
    begin("{}");
    assertThat(last.get("Chain").labels())
        .isEqualTo(EU.with("alertname", "Chain").with("job", "web"));
    roll();
    assertThatNothingFlapped();
  }

  @Test
  void storedSeriesHaveTheLabelOfAReplica() {
    cluster.setup.pairLabels = List.of("prometheus_replica");
    addTargets(EU.with("prometheus_replica", "p-0"), "web-1", "web-2");
    begin("{}");
    assertThat(last.get("Target").labels().has("prometheus_replica")).isTrue();
    cluster.names().forEach(cluster::stop);
    pass(1);
    cluster.setup.pairLabels = List.of();
    cluster.startAll();
    pass(2);
    addTargets(EU.with("prometheus_replica", "p-1"), "web-1", "web-2");
    assertThatNothingFlapped();
    assertThat(last.get("Slow").labels()).isEqualTo(EU.with("alertname", "Slow"));
  }

  @Test
  void aSingleTargetGetsCompany() {
    addTargets(EU.with("role", "primary"), "web-1");
    begin("{}");
    addTargets(EU.with("role", "standby"), "web-2");
    pass(2);
    roll();
    assertThatNothingFlapped();
    assertThat(last.get("Slow").labels()).isEqualTo(EU.with("alertname", "Slow"));
  }

  @Test
  void aLabelBecomesConstantWhenATargetLeaves() {
    addTargets(EU.with("env", "prod"), "web-1", "web-2");
    addTargets(EU.with("env", "test"), "db-1");
    begin("{}");
    scrape(targets.removeLast(), StaleMarker.VALUE);
    assertThatNothingFlapped();
  }

  @Test
  void theServerGetsAnExternalLabel() {
    addTargets(Labels.EMPTY, "web-1", "web-2");
    begin("{}");
    targets.replaceAll(target -> target.with("cluster", "eu"));
    assertThatNothingFlapped();
    assertThat(last.get("Slow").labels()).isEqualTo(EU.with("alertname", "Slow"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"eu-west", ""})
  void anExternalLabelChangesAndChangesBack(String value) {
    addTargets(EU, "web-1", "web-2");
    begin("{}");
    targets.replaceAll(target -> target.with("cluster", value));
    pass(7);
    targets.replaceAll(target -> target.with("cluster", "eu"));
    assertThatNothingFlapped();
  }

  @Test
  void theReplicasOfAPairAreRenamedOneAfterAnother() {
    addTargets(EU.with("prometheus_replica", "p-0"), "web-1", "web-2");
    addTargets(EU.with("prometheus_replica", "p-1"), "web-1", "web-2");
    begin("{}");
    targets.set(2, targets.get(2).with("cluster", "eu-west"));
    targets.set(3, targets.get(3).with("cluster", "eu-west"));
    scrape(targets.get(3), 1);
    cluster.time.advance(Duration.ofSeconds(1));
    scrape(targets.get(0), 1);
    targets.replaceAll(target -> target.with("cluster", "eu-west"));
    reload("{}", RULES.replace("for: 30s", "for: 1m"));
    pass(6);
    assertThat(news).isEmpty();
  }

  @Test
  void aSecondServerWithEquallyNamedTargetsIsNoRename() {
    addTargets(EU, "web-1", "web-2");
    begin("{}");
    addTargets(Labels.of("cluster", "us"), "web-1", "web-2");
    pass(3);
    assertThat(news).contains("+Twice", "+Target").noneMatch(each -> each.startsWith("-"));
  }

  @Test
  void aSecondServer() {
    addTargets(EU, "web-1", "web-2");
    begin("{}");
    addTargets(Labels.of("cluster", "us"), "db-1");
    assertThatNothingFlapped();
    assertThat(last.get("Slow").labels()).isEqualTo(Labels.of("alertname", "Slow"));
  }

  @Test
  void aSecondReplica() {
    addTargets(EU.with("prometheus_replica", "p-0"), "web-1", "web-2");
    begin("{}");
    addTargets(EU.with("prometheus_replica", "p-1"), "web-1", "web-2");
    pass(3);
    targets.removeIf(target -> target.get("prometheus_replica").equals("p-0"));
    assertThatNothingFlapped();
  }

  @Test
  void theServerSendsWhatItsOwnRulesRecord() {
    addTargets(EU, "web-1", "web-2");
    recorded.put(EU.with("__name__", "job:queue:sum").with("job", "web"), 7.0);
    recorded.put(targets.getFirst().with("__name__", "instance:queue:twice"), 7.0);
    begin("{}");
    reload(
        "{}",
        RULES
            + """
              - {alert: Theirs, expr: 'max_over_time(job:queue:sum[1m]) == 7 or max_over_time(instance:queue:twice[1m]) == 7'}
            """);
    pass(3);
    write(
        recorded.keySet().stream()
            .collect(Collectors.toMap(labels -> labels, _ -> StaleMarker.VALUE)));
    recorded.clear();
    assertThatNothingFlapped();
  }

  @ParameterizedTest
  @ValueSource(strings = {"{}", "external_labels: {cluster: eu}"})
  void anEditAddsTheExternalLabelToAGrouping(String own) {
    addTargets(EU, "web-1", "web-2");
    begin(own);
    reload(own, RULES.replace("by (job)", "by (job, cluster)"));
    pass(6);
    reload(own, RULES);
    assertThatNothingFlapped();
  }

  /// A known limit: remote write does not say whether a label is the server's or its targets'.
  @Test
  void aLabelThatAllTargetsShareIsAddedToASum() {
    addTargets(Labels.of("team", "web"), "web-1", "web-2");
    begin("{}");
    assertThat(last.get("Sum").labels().get("team")).isEqualTo("web");
  }

  @Test
  void externalLabelsKeepASharedLabelOffASum() {
    addTargets(EU.with("team", "web"), "web-1", "web-2");
    begin("{external_labels: {cluster: eu}}");
    assertThat(last.get("Sum").labels().has("team")).isFalse();
  }

  /// A known limit: with two servers no label is constant, so nothing marks theirs as copies.
  @Test
  void whatTwoServersRecordTooCountsAgain() {
    Labels us = Labels.of("cluster", "us");
    addTargets(EU, "web-1");
    addTargets(us, "web-2");
    begin("{}");
    for (Labels server : List.of(EU, us)) {
      recorded.put(server.with("__name__", "job:queue:sum").with("job", "web"), 1.0);
    }
    pass(3);
    assertThat(news).contains("+Twice");
  }

  /// A known limit: an Alertmanager knows no state between firing and resolved, so the alert goes
  /// on inhibiting there.
  @Test
  void anExternalAlertmanagerGetsAHeldAlertAsFiring() {
    var posted = new ArrayList<Alert>();
    cluster.setup.alertmanagers = posted::addAll;
    String own = "alerting: {alertmanagers: [{static_configs: [{targets: [am]}]}]}";
    addTargets(EU, "web-1", "web-2");
    begin(own);
    reload(
        own, RULES + "  - {alert: Recent, expr: 'max_over_time(queue{instance=\"web-1\"}[1m])'}");
    pass(1);
    targets.removeFirst();
    pass(2);
    posted.clear();
    pass(2);
    assertThat(posted)
        .filteredOn(alert -> alert.name().equals("Recent"))
        .isNotEmpty()
        .noneMatch(alert -> alert.isResolved(cluster.time.now()));
  }
}
