package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.pipeline.AlertPipeline;
import tocsin.rules.SampleSink.Sample;

/// Crosses each row of `Continuity` with each way in which members come back. An alert is named
/// after its row. Only member `a` is ever restored, and senders post to `c`.
@Tag("long")
final class NewIncidentTest {
  private static final String ROUTES =
      """
      route:
        receiver: pager
        group_by: [alertname]
        group_wait: 10s
        group_interval: 1m
        repeat_interval: 36h
        routes:
          - {matchers: [alertname=Gone], receiver: tickets}
          - {matchers: [alertname=EndedWithoutSteps], receiver: chat}
      receivers:
        - {name: pager, webhook_configs: [{url: 'http://pager', send_resolved: false}]}
        - {name: chat, webhook_configs: [{url: 'http://chat', send_resolved: false}]}
        - {name: tickets, webhook_configs: [{url: 'http://tickets'}]}
        - {name: lead, webhook_configs: [{url: 'http://lead'}]}
      """;
  private static final String OWN =
      "outbox: {receivers: {pager: {escalations: [{receiver: lead, after: 20h}]}}}";
  private static final String RULES =
      "groups: [{name: all, interval: 30s, rules: [{alert: Held, expr: load == 1}]}]";

  enum Fault {
    NONE,
    RETURNING_MEMBER,
    SHORT_OUTAGE,
    OUTAGE,
    RESTORE,
    RESTORE_AND_RESTART
  }

  private final SimCluster cluster =
      new SimCluster(new SplittableRandom(Long.getLong("tocsin.seed", 1)), 3);
  private final List<String> sent = new ArrayList<>();

  /// The starts of the firing alerts, by name and instance.
  private final Map<String, Instant> firing = new TreeMap<>();

  @AfterEach
  void close() {
    cluster.close();
  }

  @ParameterizedTest
  @CsvSource({
    "NONE, PT1M, ''",
    "RETURNING_MEMBER, PT25M, +TocsinPeerLost",
    "SHORT_OUTAGE, PT1M, ''",
    "OUTAGE, PT1H, +LaterStart",
    "RESTORE, PT1M, +LaterStart",
    "RESTORE, PT1H, +LaterStart +Held",
    "RESTORE, PT8H, +LaterStart +Held",
    "RESTORE_AND_RESTART, PT1M, +LaterStart",
    "RESTORE_AND_RESTART, PT8H, +LaterStart +Held"
  })
  void onlyNewIncidentsPage(Fault fault, Duration length, String pages) throws IOException {
    begin();
    firing.remove("Gone 1");
    suffer(fault, length);
    firing.computeIfPresent("EarlierStart 1", (_, start) -> start.minusSeconds(20));
    firing.put("LaterStart 1", cluster.time.now().minusSeconds(2));
    start();
    run(9);
    assertThat(sent).containsExactlyInAnyOrder(("-Gone " + pages).strip().split(" "));

    sent.clear();
    flap("Flaps 1");
    flap("Acknowledged 1");
    firing.put("SameStart 1", cluster.time.now().minusSeconds(2));
    end("Ended 1");
    end("EndedWithoutSteps 1");
    run(2);
    fire("Ended 1", "EndedWithoutSteps 1");
    run(2);
    assertThat(sent).containsExactlyInAnyOrder("+Acknowledged", "+Ended");
    assertThat(target().pipeline().acks().all()).isEmpty();
  }

  @Test
  void aFlapThatOneMemberMissedBeforeAnOutageIsNoNewIncident() throws IOException {
    begin();
    cluster.crash("c");
    flap("Flaps 1");
    run(3);
    suffer(Fault.OUTAGE, Duration.ofHours(1));
    cluster.startAll();
    cluster.time.advance(Duration.ofSeconds(10));
    run(3);
    assertThat(sent).isEmpty();
  }

  /// The alert in the backup has not expired, and may have been resolved since.
  @ParameterizedTest
  @CsvSource({"SHORT_OUTAGE, 0", "RESTORE, 1", "RESTORE_AND_RESTART, 1"})
  void anAlertWithoutAStartPagesOnceAfterARestore(Fault fault, int pages) throws IOException {
    cluster.setup.configuration = SimSetup.configuration(ROUTES, OWN, "groups: []");
    cluster.setup.deliverTo((_, each) -> sent.add(each.receiver()));
    start();
    postWithoutStart(2);
    sent.clear();
    suffer(fault, Duration.ofMinutes(1));
    cluster.startAll();
    cluster.time.advance(Duration.ofSeconds(10));
    postWithoutStart(5);
    assertThat(sent).isEqualTo(Collections.nCopies(pages, "pager"));
  }

  private void postWithoutStart(int minutes) {
    for (int i = 0; i < 2 * minutes; i++) {
      for (SimMember member : cluster.live().values()) {
        var _ =
            member.post(now ->
                new Alert(
                    labels("Down 1"), Labels.EMPTY, now, now.plusSeconds(300), now, "", true));
        cluster.time.advance(Duration.ofSeconds(10));
      }
    }
  }

  /// Behind a load balancer, each member gets other alerts of the group, and at the same moment.
  @ParameterizedTest
  @CsvSource({
    "OUTAGE, PT21H, 0",
    "OUTAGE, PT21H, 30",
    "RESTORE, PT21H, 0",
    "RESTORE, PT21H, 30",
    "RESTORE, PT1M, 0",
    "RESTORE, PT1M, 30"
  })
  void membersThatBeginIncidentsAtOnceUndoNone(Fault fault, Duration length, int delay)
      throws IOException {
    cluster.setup.configuration = SimSetup.configuration(ROUTES, OWN, "groups: []");
    cluster.setup.deliverTo((_, each) -> sent.add(each.receiver()));
    start();
    fire("Down a", "Down b", "Down c");
    run(2);
    sent.clear();
    suffer(fault, length);
    cluster.startAll();
    cluster.time.advance(Duration.ofSeconds(delay));
    Instant start = cluster.time.now().minusSeconds(2);
    cluster
        .live()
        .forEach((name, member) -> post(member, "Down " + name, start, Duration.ofMinutes(4)));
    cluster.time.advance(Duration.ofMinutes(3));
    assertThat(sent).containsOnly("pager");
  }

  private void begin() {
    cluster.setup.configuration = SimSetup.configuration(ROUTES, OWN, RULES);
    cluster.setup.deliverTo(
        (_, each) -> sent.add((each.isFiring() ? "+" : "-") + each.alerts().getFirst().name()));
    start();
    fire("SameStart 1", "EarlierStart 1", "LaterStart 1", "Flaps 1", "Acknowledged 1", "Gone 1");
    fire("Ended 1", "Ended 2", "EndedWithoutSteps 1", "EndedWithoutSteps 2");
    run(1);
    AlertPipeline pipeline = target().pipeline();
    Alert alert =
        pipeline.views().alert(labels("Acknowledged 1").fingerprint()).orElseThrow().alert();
    pipeline.acks().put(alert, "ana", "", Duration.ofDays(1));
    run(2);
    assertThat(sent).hasSize(9);
    sent.clear();
  }

  private void suffer(Fault fault, Duration length) throws IOException {
    var backup = SimBackup.of(cluster, "a");
    switch (fault) {
      case NONE -> run(length.toMinutes());
      case RETURNING_MEMBER -> {
        cluster.crash("c");
        flap("Flaps 1");
        run(length.toMinutes());
      }
      case SHORT_OUTAGE, OUTAGE, RESTORE, RESTORE_AND_RESTART -> {
        cluster.names().forEach(cluster::crash);
        cluster.time.advance(length);
      }
    }
    if (fault == Fault.RESTORE || fault == Fault.RESTORE_AND_RESTART) {
      backup.restore(cluster);
    }
    if (fault == Fault.RESTORE_AND_RESTART) {
      start();
      cluster.time.advance(Duration.ofSeconds(20));
      cluster.names().forEach(cluster::crash);
    }
  }

  /// Returns as soon as a sender can post, which is before the state of peers has arrived.
  private void start() {
    cluster.startAll();
    while (!target().isListening()) {
      cluster.time.advance(Duration.ofMillis(10));
    }
  }

  private void run(long minutes) {
    for (int i = 0; i < 2 * minutes; i++) {
      firing.forEach((name, start) -> post(name, start, Duration.ofMinutes(4)));
      var _ =
          target()
              .write(
                  List.of(
                      new Sample(
                          Labels.of("__name__", "load"), cluster.time.now().toEpochMilli(), 1)));
      cluster.time.advance(Duration.ofSeconds(30));
    }
  }

  private void fire(String... names) {
    List.of(names).forEach(name -> firing.put(name, cluster.time.now()));
  }

  private void end(String name) {
    post(name, firing.remove(name), Duration.ZERO);
  }

  /// No flush comes in between.
  private void flap(String name) {
    cluster.time.advance(Duration.ofMillis(1700));
    end(name);
    cluster.time.advance(Duration.ofMillis(20));
    fire(name);
    post(name, cluster.time.now(), Duration.ofMinutes(4));
  }

  private void post(String name, Instant start, Duration lifetime) {
    post(target(), name, start, lifetime);
  }

  private static void post(SimMember member, String name, Instant start, Duration lifetime) {
    var _ =
        member.post(now ->
            new Alert(labels(name), Labels.EMPTY, start, now.plus(lifetime), now, "", false));
  }

  private static Labels labels(String name) {
    String[] parts = name.split(" ", 2);
    return Labels.of("alertname", parts[0], "instance", parts[1]);
  }

  private SimMember target() {
    return cluster.live().getOrDefault("c", cluster.live().get("b"));
  }
}
