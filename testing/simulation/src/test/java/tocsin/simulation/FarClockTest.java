package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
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
import tocsin.oncall.Heartbeats;
import tocsin.rules.SampleSink.Sample;

/// The clock of the whole member `a` is minutes or more from the true time.
@Tag("long")
final class FarClockTest {
  private static final String ROUTES =
      """
      route:
        receiver: pager
        group_by: [alertname]
        group_wait: 10s
        group_interval: 20s
        routes:
          - {matchers: [alertname=Repeats], repeat_interval: 5m}
          - {matchers: [alertname=Escalates], receiver: team}
      receivers:
        - {name: pager, webhook_configs: [{url: 'http://pager'}]}
        - {name: team, webhook_configs: [{url: 'http://team'}]}
        - {name: lead, webhook_configs: [{url: 'http://lead'}]}
      """;
  private static final String OWN =
      """
      on_call: {heartbeats: {job: {timeout: 2m}}}
      outbox: {receivers: {team: {escalations: [{receiver: lead, after: 5m}]}}}
      """;
  private static final String RULES =
      """
      groups:
        - {name: a, interval: 15s, rules: [{alert: RuleSteady, expr: 'load{of="RuleSteady"} == 1'}]}
        - {name: b, interval: 15s, rules: [{alert: RuleAbsent, expr: 'absent(load)'}]}
        - name: c
          interval: 15s
          rules:
            - {record: 'later', expr: 'sum(load{of="RuleLater"}) or vector(0)'}
            - {alert: RuleLater, expr: 'later == 1', for: 30s}
      """;
  private static final String MISSING = "TocsinHeartbeatMissing";

  private final SplittableRandom random = new SplittableRandom(1);
  private final List<String> sent = new ArrayList<>();
  private final Set<String> senders = new HashSet<>();
  private final Set<String> open = new HashSet<>();
  private final Map<String, Instant> firing = new TreeMap<>();
  private SimCluster cluster;
  private boolean pinging = true;

  @AfterEach
  void close() {
    cluster.close();
  }

  @ParameterizedTest
  @CsvSource({
    "3, PT3M, false",
    "3, P365D, false",
    "3, -PT8H, false",
    "3, P365D, true",
    "3, -P365D, true",
    "2, PT8H, false"
  })
  void theOthersSendAndEvaluateAsIfNothingWereWrong(int members, Duration skew, boolean restarts) {
    begin(members);
    setClock(skew, restarts);
    run(1);
    assertThat(a().environment().clock().error().orElseThrow())
        .isCloseTo(skew, Duration.ofSeconds(1));
    assertThat(a().member().mesh().clockProblems())
        .singleElement()
        .asString()
        .contains("This member's clock");
    assertThat(cluster.live().get("b").member().mesh().clockProblems())
        .singleElement()
        .asString()
        .contains("The clock of a");
    assertThat(ownedGroups()).isZero();

    fire("New1", "New2", "New3", "New4", "RuleLater");
    cluster.time.advance(Duration.ofSeconds(1));
    step();
    assertThat(sent).hasSize(4);
    run(3);
    assertThat(sent).containsExactlyInAnyOrder("+New1", "+New2", "+New3", "+New4", "+RuleLater");
    assertThat(senders).doesNotContain("a");

    sent.clear();
    setClock(Duration.ZERO, false);
    pinging = false;
    run(3);
    assertThat(sent).containsExactly("+" + MISSING);
    assertThat(a().member().mesh().clockProblems()).isEmpty();
    assertThat(ownedGroups()).isPositive();
    fire("New5", "New6", "New7", "New8", "New9");
    run(1);
    assertThat(senders).contains("a");
  }

  @Test
  void theMemberPagesAgainOnceItIsAlone() {
    begin(3);
    setClock(Duration.ofMinutes(2), false);
    run(1);
    cluster.crash("b");
    cluster.crash("c");
    fire("New", "RuleLater");
    run(3);

    assertThat(sent).contains("+New", "+RuleLater");
  }

  @Test
  void messagesThatWaitedThroughAPauseShowNoWrongClock() {
    begin(3);
    cluster.pause("a", Duration.ofMinutes(3));
    cluster.time.advance(Duration.ofMinutes(3));
    for (int i = 0; i < 200; i++) {
      assertThat(a().environment().clock().instant()).isEqualTo(cluster.time.now());
      cluster.time.advance(Duration.ofMillis(100));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"PT8H", "-PT8H"})
  void aStepOfAllClocksIsFollowed(Duration skew) {
    begin(3);
    cluster.live().values().forEach(member -> member.loop().skew(skew));
    cluster.time.advance(Duration.ofSeconds(20));

    assertThat(cluster.live().values())
        .allSatisfy(member ->
            assertThat(member.environment().clock().instant())
                .isEqualTo(cluster.time.now().plus(skew)));
  }

  /// No majority corrects a lone member, or one of two that starts with a wrong clock.
  @ParameterizedTest
  @CsvSource({
    "1, PT8H, 1, false",
    "1, P365D, 15, false",
    "1, PT10M, 1, false",
    "1, PT8H, 1, true",
    "1, PT8H, 15, true",
    "2, PT8H, 1, true",
    "1, -PT8H, 1, false"
  })
  void afterACorrectionNoWrongTimeStaysInForce(
      int members, Duration skew, int minutes, boolean restarts) {
    begin(members);
    setClock(skew, restarts);
    fire("Repeats", "Escalates");
    run(minutes);
    postWithoutTimes(a(), "Once");
    run(1);
    setClock(Duration.ZERO, restarts);
    fire("New", "RuleLater");
    run(3);
    assertThat(open)
        .contains("Steady", "RuleSteady", "LongLived", "New", "RuleLater")
        .doesNotContain(MISSING);

    pinging = false;
    run(3);
    assertThat(open).contains(MISSING);
    assertThat(sent).contains("lead");
    sent.clear();
    run(7);
    assertThat(sent).containsOnlyOnce("+Repeats").doesNotContain("-" + MISSING);

    pinging = true;
    firing.clear();
    run(7);
    assertThat(open).containsExactly("LongLived");
  }

  private void begin(int members) {
    cluster = new SimCluster(random.split(), members);
    cluster.setup.configuration = SimSetup.configuration(ROUTES, OWN, RULES);
    cluster.setup.deliverTo((member, notification) -> {
      String name = notification.alerts().getFirst().name();
      senders.add(member);
      sent.add(
          notification.receiver().equals("lead")
              ? "lead"
              : (notification.isFiring() ? "+" : "-") + name);
      var _ = notification.isFiring() ? open.add(name) : open.remove(name);
    });
    cluster.startAll();
    cluster.time.advance(Duration.ofSeconds(10));
    fire("Steady", "RuleSteady");
    post("LongLived", cluster.time.now(), Duration.ofHours(1));
    run(2);
    assertThat(open).containsExactlyInAnyOrder("Steady", "RuleSteady", "LongLived");
    sent.clear();
    senders.clear();
  }

  private void setClock(Duration skew, boolean restarts) {
    if (restarts) {
      cluster.crash("a");
      cluster.setup.skews = Map.of("a", skew);
      cluster.start("a");
      cluster.time.advance(Duration.ofSeconds(10));
    } else {
      a().loop().skew(skew);
    }
  }

  private long ownedGroups() {
    var members = a().call(() -> a().member().rules().members());
    cluster.time.settle();
    return members.resultNow().stream()
        .filter(each -> each.name().equals("a"))
        .mapToLong(each -> each.ownedGroups())
        .sum();
  }

  private void fire(String... names) {
    List.of(names).forEach(name -> firing.put(name, cluster.time.now()));
  }

  private void run(int minutes) {
    for (int i = 0; i < 4 * minutes; i++) {
      step();
    }
  }

  /// Refreshes the alerts, writes the rules' series and pings the heartbeat, by the true time.
  private void step() {
    firing.forEach((name, start) -> {
      if (name.equals("Repeats") || name.equals("Escalates")) {
        postWithoutTimes(any(), name);
      } else if (!name.startsWith("Rule")) {
        post(name, start, Duration.ofMinutes(4));
      }
    });
    var _ = any().write(Stream.of("RuleSteady", "RuleLater").map(this::sample).toList());
    if (pinging) {
      Heartbeats heartbeats = a().member().onCall().heartbeats();
      heartbeats.ping(heartbeats.get("job").orElseThrow());
    }
    cluster.time.advance(Duration.ofSeconds(15));
  }

  private Sample sample(String rule) {
    return new Sample(
        Labels.of("__name__", "load", "of", rule),
        cluster.time.now().toEpochMilli(),
        firing.containsKey(rule) ? 1 : 0);
  }

  private void post(String name, Instant start, Duration lifetime) {
    Instant end = cluster.time.now().plus(lifetime);
    var _ =
        any()
            .post(now ->
                new Alert(Labels.of("alertname", name), Labels.EMPTY, start, end, now, "", false));
  }

  private static void postWithoutTimes(SimMember member, String name) {
    var _ =
        member.post(now ->
            new Alert(
                Labels.of("alertname", name),
                Labels.EMPTY,
                now,
                now.plusSeconds(300),
                now,
                "",
                true));
  }

  private SimMember a() {
    return cluster.live().get("a");
  }

  private SimMember any() {
    return cluster.balance(random).orElseThrow();
  }
}
