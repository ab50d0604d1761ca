package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.rules.SampleSink.Sample;

/// An exporter's timestamps are always old, while a fault elsewhere makes members evaluate the
/// past. One of its hosts is always in a spike that is shorter than `for`, and one has real
/// incidents.
@Tag("long")
final class OldTimestampsTest {
  /// In steps. A host has one spike in each period, and `for` is twice as long.
  private static final int PERIOD = 16;

  private static final int SPIKE = 4;
  private static final int AGE = 12;
  private static final int INCIDENT = 11;

  private static final String ROUTES =
      """
      route: {receiver: pager, group_by: ['...'], group_wait: 0s, group_interval: 1s}
      receivers: [{name: pager, webhook_configs: [{url: 'http://receiver'}]}]
      """;

  private static final String RULES =
      """
      groups:
        - name: cloud
          interval: %ds
          rules:
            - {alert: Errors, expr: 'cloud_errors > 100 and on () up', for: %ds}
            - {alert: Behind, expr: 'time() - timestamp(cloud_errors{host="real"}) > %d and on () up'}
      """;

  private static final String PER_SOURCE =
      "{evaluation: {per_source: [{file: rules.yml, labels: [cluster]}]}}";

  enum Fault {
    CRASHES,
    LOST_DISKS,
    CUT_OFF,
    /// The punctual series that the rules also read has a backlog.
    OTHER_SENDER_LAGS
  }

  private final List<Judge.Received> received = new ArrayList<>();
  private SimCluster cluster;

  @AfterEach
  void stop() {
    cluster.close();
  }

  @ParameterizedTest
  @CsvSource({
    "CRASHES, 2, false, 0",
    "CRASHES, 15, false, 0",
    "LOST_DISKS, 2, false, 0",
    "CUT_OFF, 15, false, 0",
    "OTHER_SENDER_LAGS, 15, false, 0",
    "OTHER_SENDER_LAGS, 15, true, 0"
  })
  void onlyRealIncidentsPage(Fault fault, int seconds, boolean perSource, long seed) {
    var random = new SplittableRandom(seed);
    Duration step = Duration.ofSeconds(seconds);
    Instant start = start(random, seconds, perSource);
    var punctual = new SimSender(cluster, random.split());
    Instant at = start.plus(step.multipliedBy(20)).plusSeconds(60);
    for (String name : cluster.names()) {
      Instant from = at.plusMillis(random.nextLong(step.toMillis()));
      Instant to = from.plus(step.multipliedBy(6));
      switch (fault) {
        case CRASHES -> restart(name, from, to, cluster::crash);
        case LOST_DISKS -> restart(name, from, to, cluster::loseDisk);
        case CUT_OFF -> cutOff(name, from, to);
        case OTHER_SENDER_LAGS -> punctual.stall(from, to);
      }
      at = to.plus(step.multipliedBy(8)).plusSeconds(random.nextInt(10, 30));
    }
    int periods = (int) Duration.between(start, at).dividedBy(step) / PERIOD + 1;
    scrape(punctual, new SimSender(cluster, random.split()), start, step, periods * PERIOD);
    cluster.time.advance(step.multipliedBy((long) periods * PERIOD).plusSeconds(20));

    assertThat(alerts("Errors")).extracting(each -> each.labels().get("host")).containsOnly("real");
    assertThat(cluster.live().values())
        .allSatisfy(member ->
            assertThat(member.read(Matcher.equal("alertname", "Behind"), 0))
                .as("the record of an alert on the age, on %s", member.name())
                .isNotEmpty()
                .noneMatch(each -> Double.isNaN(each.value())));
  }

  /// In the first, another sender's backlog begins two minutes after the old series. In the second,
  /// a member that has just restarted is given a group twice.
  @ParameterizedTest
  @ValueSource(longs = {10200321, 10200323})
  void regressionSeedsPass(long seed) {
    manySeedsPass(seed);
  }

  @ParameterizedTest
  @MethodSource
  @Tag("soak")
  void manySeedsPass(long seed) {
    var random = new SplittableRandom(seed);
    onlyRealIncidentsPage(
        Fault.values()[random.nextInt(Fault.values().length)],
        random.nextBoolean() ? 2 : 15,
        random.nextBoolean(),
        seed);
  }

  static LongStream manySeedsPass() {
    long first = Long.getLong("tocsin.seed", 0);
    return LongStream.range(first, first + Long.getLong("tocsin.member.seeds", 200));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 5})
  void anIncidentInTheExportersBacklogPagesWithTheTimesOfPrometheus(int batch) {
    var random = new SplittableRandom(0);
    Duration step = Duration.ofSeconds(15);
    Instant start = start(random, 15, false);
    var sender = new SimSender(cluster, random.split());
    for (int i = 0; i < 80; i++) {
      Instant at = start.plus(step.multipliedBy(i));
      sender.send(at, List.of(sample("up", "prometheus", at, 1)));
      exportOneIncident(sender, start, step, i, batch);
    }
    sender.stall(start.plus(step.multipliedBy(27)), start.plus(step.multipliedBy(60)));
    cluster.time.advance(step.multipliedBy(80));

    assertTheIncidentPagedAsInPrometheus(start, step);
  }

  @Test
  void anIncidentPagesIfItsPunctualSeriesEndsInABacklogBesideOldTimestamps() {
    var random = new SplittableRandom(0);
    Duration step = Duration.ofSeconds(15);
    Instant start = start(random, 15, false);
    var exporter = new SimSender(cluster, random.split());
    var site = new SimSender(cluster, random.split());
    for (int i = 0; i < 100; i++) {
      Instant at = start.plus(step.multipliedBy(i));
      exporter.send(at, List.of(errors("cloud", at.minus(step.multipliedBy(AGE)), false)));
      site.send(at, List.of(sample("up", "prometheus", at, 1)));
      if (i <= 30 + INCIDENT) {
        site.send(at, List.of(errors("pod", at, i >= 30 && i < 30 + INCIDENT)));
      }
    }
    site.stall(start.plus(step.multipliedBy(27)), start.plus(step.multipliedBy(60)));

    cluster.time.advance(step.multipliedBy(100));

    assertTheIncidentPagedAsInPrometheus(start, step);
  }

  /// No punctual series shows that this sender has caught up.
  @ParameterizedTest
  @ValueSource(ints = {1, 5})
  void anIncidentInADowntimePagesIfItsSenderHasOnlyOldTimestamps(int batch) {
    var random = new SplittableRandom(0);
    Duration step = Duration.ofSeconds(15);
    Instant start = start(random, 15, false);
    var exporter = new SimSender(cluster, random.split());
    alertOnTheExporterAlone(start, "0s");
    for (int i = 0; i < 90; i++) {
      exportOneIncident(exporter, start, step, i, batch);
    }
    Instant down = start.plus(step.multipliedBy(27));
    Instant back = start.plus(step.multipliedBy(60));
    cluster.names().forEach(name -> restart(name, down, back, cluster::crash));
    exporter.stall(down, back.plusSeconds(40));

    cluster.time.advance(step.multipliedBy(90));

    assertTheIncidentPagedAsInPrometheus(start, step);
  }

  /// A known limit: the sender never catches up, so nothing is rewound.
  @ParameterizedTest
  @CsvSource({"0s, 0", "13m, 2"})
  void aBacklogIsMissedIfTheAgeStaysHigherUnlessAnOffsetCoversIt(String offset, int notified) {
    var random = new SplittableRandom(0);
    Duration step = Duration.ofSeconds(15);
    Instant start = start(random, 15, false);
    var exporter = new SimSender(cluster, random.split());
    alertOnTheExporterAlone(start, offset);
    for (int i = 0; i < 100; i++) {
      exporter.send(
          start.plus(step.multipliedBy(i < 27 ? i : i + 2)), ofOneIncident(start, step, i));
    }
    exporter.stall(start.plus(step.multipliedBy(27)), start.plus(step.multipliedBy(60)));

    cluster.time.advance(step.multipliedBy(100));

    assertThat(alerts("Errors")).hasSize(notified);
  }

  /// A known limit: no member knows the usual age, so a spike seems to last for all of it.
  @ParameterizedTest
  @CsvSource({"0s, 2", "4m, 0"})
  void aSpikeCanPageAfterADowntimeUnlessAnOffsetCoversTheAge(String offset, int notified) {
    var random = new SplittableRandom(0);
    Duration step = Duration.ofSeconds(15);
    Instant start = start(random, 15, false);
    var exporter = new SimSender(cluster, random.split());
    alertOnTheExporterAlone(start, offset);
    for (int i = 0; i < 90; i++) {
      Instant at = start.plus(step.multipliedBy(i));
      Instant old = at.minus(step.multipliedBy(AGE));
      exporter.send(at, List.of(sample("up", "prometheus", at, 1)));
      exporter.send(at, List.of(errors("short", old, i > 60 - SPIKE && i <= 60)));
    }
    Instant down = start.plus(step.multipliedBy(27));
    Instant back = start.plus(step.multipliedBy(60));
    cluster.names().forEach(name -> restart(name, down, back, cluster::crash));
    exporter.stall(down, back.plusSeconds(4));

    cluster.time.advance(step.multipliedBy(90));

    assertThat(alerts("Errors")).hasSize(notified);
  }

  private void alertOnTheExporterAlone(Instant from, String queryOffset) {
    String rules =
        """
        groups:
          - name: cloud
            interval: 15s
            query_offset: %s
            rules: [{alert: Errors, expr: cloud_errors > 100, for: 2m}]
        """;
    cluster.setup.configuration =
        SimSetup.configuration(ROUTES, "{}", rules.formatted(queryOffset));
    cluster.at(from, () -> cluster.live().values().forEach(SimMember::reload));
  }

  /// Sends the sample of step `i` with its batch.
  private static void exportOneIncident(
      SimSender sender, Instant start, Duration step, int i, int batch) {
    sender.send(
        start.plus(step.multipliedBy(Math.ceilDiv(i, batch) * (long) batch)),
        ofOneIncident(start, step, i));
  }

  /// The sample of step `i`. The incident begins at step 30.
  private static List<Sample> ofOneIncident(Instant start, Duration step, int i) {
    Instant old = start.plus(step.multipliedBy(i - AGE));
    return List.of(errors("real", old, i >= 30 && i < 30 + INCIDENT));
  }

  private void assertTheIncidentPagedAsInPrometheus(Instant start, Duration step) {
    assertThat(alerts("Errors"))
        .extracting(each -> each.end().isPresent())
        .containsExactly(false, true);
    assertThat(alerts("Errors").getFirst().start())
        .isBetween(start.plus(step.multipliedBy(37)), start.plus(step.multipliedBy(39)));
  }

  /// Returns when the senders begin. The threshold on the age leaves room for the longest settle
  /// time, in which younger samples arrive.
  private Instant start(SplittableRandom random, int seconds, boolean perSource) {
    cluster = new SimCluster(random.split(), 3);
    cluster.setup.configuration =
        SimSetup.configuration(
            ROUTES,
            perSource ? PER_SOURCE : "{}",
            RULES.formatted(seconds, 2 * SPIKE * seconds, AGE * seconds / 3));
    cluster.setup.notifiers = Judge.Received.into(received, cluster);
    cluster.startAll();
    return cluster.time.now().plusSeconds(20);
  }

  private void restart(String name, Instant from, Instant to, Consumer<String> kill) {
    cluster.at(from, () -> kill.accept(name));
    cluster.at(to, () -> cluster.start(name));
  }

  private void cutOff(String name, Instant from, Instant to) {
    cluster.at(
        from,
        () -> {
          cluster.isolate(name);
          cluster.outOfService.add(name);
        });
    cluster.at(
        to,
        () -> {
          cluster.heal();
          cluster.outOfService.clear();
        });
  }

  private static void scrape(
      SimSender punctual, SimSender exporter, Instant start, Duration step, int steps) {
    for (int i = 0; i < steps; i++) {
      Instant at = start.plus(step.multipliedBy(i));
      Instant old = at.minus(step.multipliedBy(AGE));
      int round = i;
      punctual.send(at.plusSeconds(1), List.of(sample("up", "prometheus", at, 1)));
      exporter.send(
          at,
          IntStream.range(0, PERIOD)
              .mapToObj(host -> errors("h" + host, old, (round + host) % PERIOD < SPIKE))
              .toList());
      exporter.send(at, List.of(errors("real", old, i % PERIOD < INCIDENT)));
    }
  }

  private static Sample errors(String host, Instant at, boolean many) {
    return sample("cloud_errors", host, at, many ? 200 : 1);
  }

  private static Sample sample(String metric, String host, Instant at, double value) {
    return new Sample(
        Labels.of("__name__", metric, "cluster", "eu", "host", host), at.toEpochMilli(), value);
  }

  private List<Judge.Entry> alerts(String name) {
    return received.stream()
        .flatMap(each -> each.alerts().stream())
        .filter(each -> each.labels().get("alertname").equals(name))
        .toList();
  }
}
