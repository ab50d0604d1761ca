package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.notify.Integration;
import tocsin.notify.Notification;
import tocsin.notify.Receiver;
import tocsin.notify.SendResult;
import tocsin.oncall.Heartbeats;
import tocsin.pipeline.AlertPipeline;
import tocsin.rules.SampleSink.Sample;

/// Whole members resume with state that is an hour, a day or a month old.
@Tag("long")
final class OldStateTest {
  private static final String ROUTES =
      """
      route: {receiver: pager, group_by: [alertname], group_wait: 10s, group_interval: 1m, repeat_interval: %s}
      inhibit_rules: [{source_matchers: [alertname=Continues], target_matchers: [alertname=Inhibited]},
                      {source_matchers: [alertname=Ends], target_matchers: [alertname=New]}]
      receivers:
      - {name: pager, webhook_configs: [{url: 'http://pager'}]}
      - {name: manager, webhook_configs: [{url: 'http://manager'}]}
      """;
  private static final String OWN =
      """
      on_call: {heartbeats: {job: {timeout: 2m}}}
      outbox: {receivers: {pager: {escalations: [{receiver: manager, after: 15m}]}}}
      """;
  private static final String RULES =
      """
      groups:
      - name: all
        interval: 30s
        rules:
        - {alert: RuleEnds, expr: 'load{of="RuleEnds"} == 1'}
        - {alert: RuleReturns, expr: 'load{of="RuleReturns"} == 1'}
        - {alert: RulePending, expr: 'load{of="RulePending"} == 1', for: 20m}
      """;

  private final SplittableRandom random = new SplittableRandom(Long.getLong("tocsin.seed", 1));
  private final SimCluster cluster = new SimCluster(random.split(), 3);
  private final List<String> sent = new ArrayList<>();

  /// The start of each alert that its sender or its rule's series has firing.
  private final Map<String, Instant> firing = new TreeMap<>();

  private boolean failing = true;

  @AfterEach
  void close() {
    cluster.close();
  }

  /// A restore is an outage after which only one member has data.
  @ParameterizedTest
  @CsvSource({
    "PT1H, false",
    "PT25H, false",
    "P30D, false",
    "PT1H, true",
    "PT25H, true",
    "P30D, true"
  })
  void afterAnOutageOrARestoreOnlyNewIncidentsPage(Duration age, boolean restored)
      throws IOException {
    begin("36h");
    var backup = SimBackup.of(cluster, "a");
    cluster.names().forEach(cluster::crash);
    Instant began = firing.get("Continues");
    firing.clear();
    cluster.time.advance(age);
    if (restored) {
      backup.restore(cluster);
    }
    resume();
    firing.put("Inhibited", began);
    fire("Returns", "Acknowledged", "New", "RuleReturns", "RulePending");
    run(2);
    assertThat(sent).contains("pager +Returns", "pager +Acknowledged", "pager +New");
    firing.put("Continues", began);
    run(7);

    var expected =
        new ArrayList<>(
            List.of(
                "pager +Returns",
                "pager +Acknowledged",
                "pager +New",
                "manager +Continues",
                "pager -Ends",
                "pager -RuleEnds"));
    if (age.toHours() == 1) {
      expected.addAll(List.of("pager +Undelivered", "pager -Undelivered"));
    } else if (age.toDays() == 30) {
      expected.add("pager +Continues");
    }
    // The gap in the samples counts as a lag, unless the incident may have been resolved in it.
    expected.add(age.toHours() == 1 && !restored ? "manager +RuleReturns" : "pager +RuleReturns");
    if (age.toHours() > 1) {
      expected.add("pager -RuleReturns");
      // A known limit: the empty members do not get alerts that have passed their retention.
      expected.addAll(restored ? List.of("pager +Inhibited") : List.of());
    }
    assertThat(sent).containsExactlyInAnyOrderElementsOf(expected);
  }

  @ParameterizedTest
  @ValueSource(strings = {"PT70M", "PT25H", "P30D"})
  void aReturningVolumeNeitherSendsNorSuppressesAPage(Duration age) {
    begin("20m");
    Instant began = cluster.time.now();
    post("LongLived", began, Duration.ofDays(365));
    run(1);
    cluster.crash("c");
    failing = false;
    post("LongLived", began, Duration.ZERO);
    firing.clear();
    run(7);
    // The peers skip most of the time, and have been restarted since.
    List.of("a", "b").forEach(cluster::crash);
    cluster.time.advance(age);
    for (int start = 0; start < 2; start++) {
      List.of("a", "b").forEach(cluster::crash);
      List.of("a", "b").forEach(cluster::start);
      cluster.time.advance(Duration.ofSeconds(70));
      run(1);
    }
    resume();
    run(6);
    assertThat(sent).isEmpty();
    fire("Returns", "Acknowledged", "RuleReturns");
    run(2);
    assertThat(sent)
        .containsExactlyInAnyOrder("pager +Returns", "pager +Acknowledged", "pager +RuleReturns");
  }

  @ParameterizedTest
  @ValueSource(strings = {"PT1M", "PT10M"})
  void aRecentBackupSuppressesNoNewIncident(Duration age) throws IOException {
    begin("36h");
    var backup = SimBackup.of(cluster, "a");
    cluster.names().forEach(cluster::crash);
    cluster.time.advance(age);
    backup.restore(cluster);
    fire("Returns", "Acknowledged");
    resume();
    run(7);
    assertThat(sent)
        .containsOnlyOnce("pager +Returns", "pager +Acknowledged")
        .doesNotContain("pager +Continues", "pager -Continues");
    assertThat(any().pipeline().acks().all()).isEmpty();
  }

  @Test
  void aNewIncidentDoesNotInheritTheEscalationOfAnUndeliveredOne() {
    begin("36h");
    cluster.names().forEach(cluster::crash);
    firing.clear();
    cluster.time.advance(Duration.ofHours(25));
    resume();
    fire("Undelivered");
    run(2);
    assertThat(sent)
        .filteredOn(each -> each.endsWith("Undelivered"))
        .containsExactly("pager +Undelivered");
  }

  private void begin(String repeatInterval) {
    cluster.setup.configuration =
        SimSetup.configuration(ROUTES.formatted(repeatInterval), OWN, RULES);
    List<Integration> integrations =
        List.of(
            new Integration(
                "webhook", 0, true, false, 0, request -> receive(request.notification())));
    cluster.setup.notifiers =
        (_, routing) ->
            routing
                .pipeline()
                .withReceivers(
                    List.of(
                        new Receiver("pager", integrations),
                        new Receiver("manager", integrations)));
    cluster.startAll();
    cluster.time.advance(Duration.ofSeconds(10));
    fire(
        "Ends",
        "Returns",
        "Continues",
        "Inhibited",
        "Acknowledged",
        "RuleEnds",
        "RuleReturns",
        "RulePending");
    run(1);
    fire("Undelivered");
    AlertPipeline pipeline = any().pipeline();
    Alert alert =
        pipeline
            .views()
            .alert(Labels.of("alertname", "Acknowledged").fingerprint())
            .orElseThrow()
            .alert();
    pipeline.acks().put(alert, "ann", "", Duration.ofDays(30));
    run(1);
    assertThat(sent).hasSize(6);
  }

  private void resume() {
    sent.clear();
    failing = false;
    cluster.startAll();
    cluster.time.advance(Duration.ofSeconds(10));
  }

  private SendResult receive(Notification notification) {
    String name = notification.alerts().getFirst().name();
    if (failing && name.equals("Undelivered")) {
      return new SendResult.Retryable(Duration.ZERO, SendResult.FailureReason.SERVER_ERROR, "503");
    }
    sent.add(notification.receiver() + (notification.isFiring() ? " +" : " -") + name);
    return new SendResult.Delivered(Map.of(), "ok");
  }

  private void fire(String... names) {
    List.of(names).forEach(name -> firing.put(name, cluster.time.now()));
  }

  /// Refreshes the alerts, writes the rules' series and pings the heartbeat twice a minute.
  private void run(int minutes) {
    for (int i = 0; i < 2 * minutes; i++) {
      firing.forEach((name, start) -> {
        if (!name.startsWith("Rule")) {
          post(name, start, Duration.ofMinutes(4));
        }
      });
      var _ =
          any()
              .write(
                  Stream.of("RuleEnds", "RuleReturns", "RulePending").map(this::sample).toList());
      Heartbeats heartbeats = any().member().onCall().heartbeats();
      heartbeats.ping(heartbeats.get("job").orElseThrow());
      cluster.time.advance(Duration.ofSeconds(30));
    }
  }

  private Sample sample(String rule) {
    return new Sample(
        Labels.of("__name__", "load", "of", rule),
        cluster.time.now().toEpochMilli(),
        firing.containsKey(rule) ? 1 : 0);
  }

  private void post(String name, Instant start, Duration lifetime) {
    var _ =
        any()
            .post(now ->
                new Alert(
                    Labels.of("alertname", name),
                    Labels.EMPTY,
                    start,
                    now.plus(lifetime),
                    now,
                    "",
                    false));
  }

  private SimMember any() {
    return cluster.balance(random).orElseThrow();
  }
}
