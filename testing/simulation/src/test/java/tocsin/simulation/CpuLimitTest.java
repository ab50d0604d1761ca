package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.alert.Alert;
import tocsin.cluster.ClusterTiming;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.problem.ProblemKind;
import tocsin.rules.SampleSink.Sample;

/// Whole members with the shipped failure detection, whose tasks take so long that they need ten
/// times the CPU that they get during a storm.
@Tag("long")
final class CpuLimitTest {
  private static final int SEEDS = Integer.getInteger("tocsin.cpu.seeds", 2);
  private static final Duration GROUP_WAIT = Duration.ofSeconds(10);
  private static final Duration PEER_TIMEOUT = ClusterTiming.DEFAULT.peerTimeout();
  private static final Duration HOUR = Duration.ofHours(1);
  private static final String ROUTES =
      """
      route: {receiver: pager, group_by: ['...'], group_wait: 10s, group_interval: 1m}
      receivers: [{name: pager, webhook_configs: [{url: 'http://pager'}]}]
      """;

  /// A cluster, an HA pair that posts each alert to every member, and what the receiver got.
  private static final class Site implements AutoCloseable {
    final SplittableRandom random;
    final SimCluster cluster;
    final Map<Labels, Instant> starts = new LinkedHashMap<>();
    final Map<String, List<Instant>> pages = new TreeMap<>();
    final Set<ProblemKind> problems = new HashSet<>();

    Site(int seed, String rules) {
      random = new SplittableRandom(seed);
      cluster = new SimCluster(random.split(), 3);
      cluster.setup.detectsFailures = true;
      cluster.setup.configuration = SimSetup.configuration(ROUTES, "{}", rules);
      cluster.setup.deliverTo((member, sent) -> {
        Alert alert = sent.alerts().getFirst();
        if (!alert.isResolved(sent.now())) {
          pages.computeIfAbsent(id(alert.labels()), _ -> new ArrayList<>()).add(now());
        }
      });
      cluster.startAll();
      advance(Duration.ofSeconds(5));
      cluster.live().get("a").silence(Matcher.equal("alertname", "Silenced"), HOUR, () -> {});
      advance(Duration.ofSeconds(15));
      problems.clear();
    }

    static String id(Labels labels) {
      return labels.get("alertname") + labels.get("n");
    }

    Instant now() {
      return cluster.time.now();
    }

    void advance(Duration span) {
      for (Instant end = now().plus(span); now().isBefore(end); ) {
        cluster.time.advance(Duration.ofSeconds(1));
        for (SimMember member : cluster.live().values()) {
          member.member().problems().forEach(each -> problems.add(each.problem().kind()));
        }
      }
    }

    /// Starts alerts, which are posted in one request and refreshed twice a minute.
    void fire(String name, int count) {
      var batch = new ArrayList<Labels>();
      for (int i = 0; i < count; i++) {
        batch.add(Labels.of("alertname", name, "n", String.valueOf(starts.size())));
        starts.put(batch.getLast(), now());
      }
      post(batch);
    }

    private void post(List<Labels> batch) {
      Instant now = now();
      List<Alert> alerts =
          batch.stream()
              .map(labels ->
                  new Alert(
                      labels, Labels.EMPTY, starts.get(labels), now.plus(HOUR), now, "", false))
              .toList();
      for (SimMember member : cluster.live().values()) {
        if (member.isListening()) {
          member
              .member()
              .pipeline()
              .loop()
              .execute(() -> {
                var _ = member.pipeline().put(alerts);
              });
        }
      }
      cluster.time.after(Duration.ofSeconds(30), () -> post(batch));
    }

    /// Fires a probe and a silenced alert every three seconds.
    void probe(int times) {
      for (int i = 0; i < times; i++) {
        fire("Probe", 1);
        fire("Silenced", 1);
        advance(Duration.ofSeconds(3));
      }
    }

    /// Asserts one page for each unmuted alert, and returns the longest delay.
    Duration assertPagedOnce(int seed) {
      return assertPaged(seed, 0);
    }

    Duration assertPaged(int seed, int maxRepeated) {
      var delays = new ArrayList<Duration>();
      var repeated = new TreeMap<>(pages);
      repeated.values().removeIf(times -> times.size() == 1);
      assertThat(repeated)
          .as("repeated pages, seed %d", seed)
          .hasSizeLessThanOrEqualTo(maxRepeated);
      starts.forEach((labels, start) -> {
        boolean silenced = labels.get("alertname").equals("Silenced");
        assertThat(pages.containsKey(id(labels)))
            .as("%s paged, seed %d", labels, seed)
            .isEqualTo(!silenced);
        if (!silenced) {
          delays.add(Duration.between(start.plus(GROUP_WAIT), pages.get(id(labels)).getFirst()));
        }
      });
      return Collections.max(delays);
    }

    @Override
    public void close() {
      cluster.close();
    }
  }

  /// With one slow member, its peers send after one peer timeout and its reply. In the last row all
  /// fall minutes behind, and may repeat 5 % of the 260 pages, as `RELIABILITY.md` warns. Some
  /// further seeds exceed that share or the delay: see `rare-faults.md`.
  @ParameterizedTest
  @CsvSource({"c, 10, 21, 0", "c, 30, 21, 0", "abc, 10, 90, 0", "abc, 14, 360, 13"})
  void aStormAndAMemberWithAnEmptyDiskRepeatNoPage(
      String slow, int taskMillis, int longestDelay, int maxRepeated) {
    for (int seed = 0; seed < SEEDS; seed++) {
      try (var site = new Site(seed, "groups: []")) {
        site.cluster.slowDown(List.of(slow.split("")), Duration.ofMillis(taskMillis));
        site.probe(7);
        site.fire("Storm", 200);
        site.probe(13);
        site.cluster.stop("c");
        site.probe(15);
        site.cluster.loseDisk("c");
        site.cluster.start("c");
        site.probe(25);
        site.advance(Duration.ofSeconds(longestDelay));

        assertThat(site.assertPaged(seed, maxRepeated))
            .isLessThan(Duration.ofSeconds(longestDelay));
        assertThat(site.problems).contains(ProblemKind.CPU_SHORTAGE);
      }
    }
  }

  @Test
  void aPauseOrPartitionBelowThePeerTimeoutRepeatsNoPage() {
    for (int seed = 0; seed < SEEDS; seed++) {
      try (var site = new Site(seed, "groups: []")) {
        site.probe(5);
        site.cluster.pause("a", Duration.ofSeconds(10));
        site.probe(10);
        site.cluster.isolate("b");
        site.cluster.time.after(Duration.ofSeconds(10), site.cluster::heal);
        site.probe(10);
        site.advance(Duration.ofMinutes(1));

        assertThat(site.assertPagedOnce(seed)).isLessThan(PEER_TIMEOUT);
        assertThat(site.problems).isEmpty();
      }
    }
  }

  @Test
  void aLongPauseDelaysAPageByOnePeerTimeoutAndACrashByThreeSeconds() {
    for (int seed = 0; seed < SEEDS; seed++) {
      try (var site = new Site(seed, "groups: []")) {
        site.fire("Down", 12);
        site.advance(GROUP_WAIT.minusSeconds(1));
        site.cluster.pause("a", Duration.ofMinutes(1));
        site.advance(Duration.ofMinutes(2));
        assertThat(site.assertPagedOnce(seed)).isBetween(Duration.ofSeconds(10), PEER_TIMEOUT);
      }
      try (var site = new Site(seed, "groups: []")) {
        site.fire("Down", 12);
        site.advance(GROUP_WAIT.minusSeconds(1));
        site.cluster.crash("a");
        site.advance(Duration.ofMinutes(2));
        assertThat(site.assertPagedOnce(seed)).isLessThan(Duration.ofSeconds(2));
      }
    }
  }

  @Test
  void aMemberThatKeepsComingAndGoingLosesItsTurn() {
    try (var site = new Site(0, "groups: []")) {
      for (int i = 0; i < 3; i++) {
        site.cluster.pause("a", Duration.ofSeconds(20));
        site.advance(Duration.ofSeconds(30));
      }
      site.fire("Down", 12);
      site.advance(GROUP_WAIT.minusSeconds(1));
      site.cluster.pause("a", Duration.ofSeconds(20));
      site.advance(Duration.ofMinutes(1));

      assertThat(site.assertPagedOnce(0)).isLessThan(Duration.ofSeconds(2));
    }
  }

  @Test
  void anEmptyMemberPagesAloneOnlyAfterTheSettleTimeout() {
    try (var site = new Site(0, "groups: []")) {
      site.cluster.loseDisk("c");
      site.cluster.pause("a", HOUR);
      site.cluster.pause("b", HOUR);
      site.cluster.start("c");
      site.advance(Duration.ofSeconds(10));
      site.fire("Down", 1);
      site.advance(Duration.ofMinutes(2));

      assertThat(site.assertPagedOnce(0)).isBetween(Duration.ofSeconds(30), Duration.ofMinutes(1));
    }
  }

  /// Each incident has two evaluations. A slow evaluation can make its group skip both.
  @ParameterizedTest
  @CsvSource({"c, 10, 0", "abc, 6, 0", "abc, 10, 0", "abc, 6, 40"})
  void rulesPageOrReportSkippedEvaluationsDuringARollingRestart(
      String slow, int taskMillis, int evaluationSeconds) {
    int groups = 9;
    String group = "{name: g%1$d, interval: 15s, rules: [{alert: Rule, expr: 'x%1$d > 0'}]}";
    String rules =
        IntStream.range(0, groups)
            .mapToObj(group::formatted)
            .collect(Collectors.joining(", ", "groups: [", "]"));
    for (int seed = 0; seed < SEEDS; seed++) {
      try (var site = new Site(seed, rules)) {
        site.cluster.slowDown(List.of(slow.split("")), Duration.ofMillis(taskMillis));
        site.cluster.setup.evaluationTime = _ -> Duration.ofSeconds(evaluationSeconds);
        var sender = new SimSender(site.cluster, site.random.split());
        var incidents = new ArrayList<String>();
        for (int step = 0; step < 120; step++) {
          Instant at = site.now().plusSeconds(5L * step);
          var samples = new ArrayList<Sample>();
          for (int n = 0; n < 45; n++) {
            int age = step - 6 - 2 * n;
            Labels series = Labels.of("__name__", "x" + n % groups, "n", String.valueOf(n));
            samples.add(new Sample(series, at.toEpochMilli(), age >= 0 && age < 6 ? 1 : 0));
            if (age == 0) {
              incidents.add("Rule" + n);
            }
          }
          sender.send(at, samples);
        }
        site.cluster.at(site.now().plusSeconds(50), () -> site.fire("Storm", 200));
        site.advance(Duration.ofMinutes(1));
        for (String name : site.cluster.names()) {
          site.cluster.stop(name);
          site.advance(Duration.ofSeconds(45));
          site.cluster.crash(name);
          site.cluster.start(name);
          site.advance(Duration.ofSeconds(75));
        }
        site.advance(Duration.ofMinutes(8));

        site.assertPagedOnce(seed);
        incidents.removeAll(site.pages.keySet());
        if (evaluationSeconds > 0) {
          assertThat(site.problems).contains(ProblemKind.EVALUATIONS_SKIPPED);
        } else if (!site.problems.contains(ProblemKind.EVALUATIONS_SKIPPED)) {
          assertThat(incidents).as("lost pages, seed %d", seed).isEmpty();
        }
      }
    }
  }
}
