package tocsin.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongToDoubleFunction;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.promql.value.StaleMarker;
import tocsin.rules.Pager.Page;
import tocsin.rules.RuleGroupView.LateAlert;
import tocsin.rules.SampleSink.Sample;

/// Settling, holding and rewinding, case by case. `InvariantsTest` combines them at random.
class LateDataTest {
  private static final Labels LOAD = Labels.of("__name__", "load", "host", "a");
  private static final Labels REQUESTS = Labels.of("__name__", "requests", "host", "a");
  private static final LongUnaryOperator PUNCTUAL = LongUnaryOperator.identity();
  private static final int NEVER = 10_000;

  private final TestCluster cluster = new TestCluster();
  private final Instant start = cluster.loop.now();
  private TestCluster.Member member = cluster.start("a");
  private String file = "";

  private void load(String rules) {
    file = "groups: [{name: g, rules: [" + rules + "]}]";
    member.load("rules.yml", file);
  }

  private static LongUnaryOperator stall(long from, long until) {
    return second -> second < from ? second : Math.max(second, until);
  }

  private static LongUnaryOperator outage(long from, long until) {
    return second -> second >= from && second < until ? NEVER : second;
  }

  private static LongToDoubleFunction high(long from, long until) {
    return second -> second >= from && second < until ? 1 : 0;
  }

  private void passUntil(long second) {
    cluster.loop.advance(Duration.between(cluster.loop.now(), start.plusSeconds(second)));
  }

  /// The start and end of each page of a rule, in seconds rounded down to the interval.
  private List<String> pages() {
    return cluster.pager.pages().stream()
        .filter(page -> !page.labels.has("member"))
        .map(page -> time(page.start) + "-" + time(page.end))
        .toList();
  }

  private String time(Instant at) {
    return at.equals(Instant.MAX)
        ? ""
        : String.valueOf(Duration.between(start, at).toSeconds() / 15 * 15);
  }

  private RuleGroupView.RuleView rule() {
    return member.groups().getFirst().rules().getLast();
  }

  /// The second rule is the remedy.
  @ParameterizedTest
  @CsvSource({"0s, ''", "2m, 480-735"})
  void aSenderThatAlwaysLagsGetsWhatPrometheusGives(String offset, String pages) {
    cluster.scrape(LOAD, high(300, 600), second -> second + 90);
    member.load(
        "rules.yml",
        "groups: [{name: g, query_offset: "
            + offset
            + ", rules: [{alert: High, expr: 'max_over_time(load[30s]) == 1', for:"
            + " 1m}]}]");
    passUntil(900);
    assertThat(String.join(" ", pages())).isEqualTo(pages);
    assertThat(member.metric("tocsin_rule_rewinds")).isZero();
  }

  @ParameterizedTest
  @ValueSource(ints = {30, 90, 240})
  void aLagResolvesNothingWithinTheTolerance(int lag) {
    cluster.scrape(
        REQUESTS,
        second -> second,
        second -> second < 200 ? second : Math.max(second, Math.min(second + lag, 480)));
    load(
        "{record: 'host:rate', expr: 'rate(requests[1m])'}, {alert: Busy, expr:"
            + " 'sum(host:rate) > 0.9'}");
    passUntil(1100);
    assertThat(pages()).containsExactly("60-");
  }

  private void push(Labels series, long millis, double value, long arrivalMillis) {
    var sample = new Sample(series, start.toEpochMilli() + millis, value);
    cluster.loop.after(Duration.ofMillis(arrivalMillis), () -> cluster.push(List.of(sample)));
  }

  /// Each window has two samples, so a late one empties the result.
  @ParameterizedTest
  @CsvSource({
    "60, 40, false",
    "60, 70, false",
    "60, 115, false",
    "30, 35, false",
    "120, 40, false",
    "60, 20, true",
    "30, 16, true"
  })
  void oneLateScrapeRestartsNoTimer(int interval, int delay, boolean withUp) {
    for (long second = 0; second < 1200; second += interval) {
      long arrival = 1_000 * stall(720, 720 + delay).applyAsLong(second);
      push(REQUESTS, 1_000 * second, 5.0 * second, arrival);
      if (withUp) {
        push(Labels.of("__name__", "up"), 1_000 * second, 1, arrival);
      }
    }
    String rule = "{alert: %s, expr: 'rate(requests[%ds]) > 1', for: %ds}";
    load(
        rule.formatted("Firing", 2 * interval, 600 - interval)
            + ", "
            + rule.formatted("Pending", 2 * interval, 900 - interval));

    passUntil(1190);

    assertThat(pages()).containsExactly("600-", "900-");
    assertThat(member.metric("tocsin_rule_rewinds")).isBetween(1.0, 2.0);
  }

  /// Like cAdvisor, the exporter reads each container every 10 to 20 s, and reports that time.
  /// Returns the timestamps.
  private NavigableSet<Long> scrapeContainer(int id, int interval, LongUnaryOperator arrival) {
    var random = new SplittableRandom(id);
    var read = new TreeSet<Long>();
    for (long at = 0; at < 1_200_000; at += random.nextLong(10_000, 20_000)) {
      read.add(at);
    }
    var arrivals = new TreeMap<Long, Long>();
    for (long second = 0; second < 1200; second += interval) {
      arrivals.putIfAbsent(read.floor(1_000 * second), 1_000 * arrival.applyAsLong(second + 3));
    }
    arrivals.forEach((at, arrives) ->
        push(REQUESTS.with("host", "h" + id), at, Math.min(at, 600_000) / 1e3, arrives));
    return arrivals.navigableKeySet();
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 15, 30, 60})
  void irregularTimestampsHoldAResolutionOnlyUntilTheNextSample(int interval) {
    var timestamps = new HashMap<String, NavigableSet<Long>>();
    for (int id = 0; id < 20; id++) {
      timestamps.put("h" + id, scrapeContainer(id, interval, PUNCTUAL));
    }
    load(
        "{alert: One, expr: 'rate(requests[5m]) > 0.6', for: 2m}, {alert: All, expr:"
            + " 'avg(rate(requests[5m])) > 0.6', for: 2m}");

    passUntil(1190);

    assertThat(member.metric("tocsin_rule_rewinds")).isZero();
    assertThat(cluster.pager.pages())
        .hasSize(21)
        .allSatisfy(page -> {
          long end = Duration.between(start, page.end).toMillis();
          long next =
              timestamps.entrySet().stream()
                  .filter(each -> page.labels.find("host").map(each.getKey()::equals).orElse(true))
                  .mapToLong(each -> each.getValue().higher(end))
                  .max()
                  .orElseThrow();
          // An interval of the group, and the 23 s that a sample can take to arrive.
          assertThat(page.resolved).isBefore(start.plusMillis(next).plusSeconds(15 + 23));
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {45, 90, 240})
  void aStallOfIrregularTimestampsResolvesNothing(int length) {
    for (int id = 0; id < 20; id++) {
      scrapeContainer(id, 15, stall(240, 240 + length));
    }
    load("{alert: Busy, expr: 'rate(requests[90s]) > 0.5', for: 1m}");

    passUntil(590);

    assertThat(pages()).hasSize(20).allMatch(page -> page.endsWith("-"));
  }

  @Test
  void aGroupThatIsRenamedByCreatingTheNewOneFirstKeepsItsTimers() {
    cluster.scrape(LOAD, _ -> 1, PUNCTUAL);
    String group =
        "{name: %s, rules: [{alert: High, expr: load == 1, for: 5m}, {alert: Later, expr:"
            + " load == 1, for: 1h}]}";
    member.load("rules.yml", "groups: [" + group.formatted("old") + "]");
    passUntil(400);
    Map<Labels, AlertState> before = member.alerts();
    member.load(
        "rules.yml", "groups: [" + group.formatted("old") + ", " + group.formatted("new") + "]");
    passUntil(440);
    member.load("rules.yml", "groups: [" + group.formatted("new") + "]");
    passUntil(1000);
    assertThat(member.alerts()).hasSize(2).isEqualTo(before);
    assertThat(pages()).containsExactly("300-");
  }

  @Test
  void backlogsThatKeepComingWithholdNoIncident() {
    cluster.pace = () -> Duration.ofMillis(50);
    cluster.scrape(LOAD, high(150, 210), stall(120, 330));
    for (int host = 0; host < 60; host++) {
      cluster.scrape(LOAD.with("host", "h" + host), _ -> 0, stall(240, 331 + host));
    }
    load("{alert: High, expr: load == 1}");
    passUntil(360);
    assertThat(pages()).containsExactly("150-210");
  }

  /// A job pushes 50 each second, and exits after a last value at 121 s.
  private void runJob(double lastValue) {
    for (long second = 0; second <= 121; second++) {
      push(LOAD, 1_000 * second, second < 121 ? 50 : lastValue, 1_000 * second);
      push(REQUESTS, 1_000 * second, 50.0 * second, 1_000 * second);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{alert: High, expr: load > 10}",
        "{alert: High, expr: sum(load) > 10, for: 30s}",
        "{alert: High, expr: load > 10 and requests}",
        "{alert: High, expr: load offset 1m > 10}",
        "{alert: High, expr: 'last_over_time(load[1h]) > 10'}",
        "{record: total, expr: sum(load)}, {alert: High, expr: total > 10}"
      })
  void anAlertThatTheLastSampleOfAJobEndsIsNotHeld(String rules) {
    runJob(0);
    load(rules);
    passUntil(900);
    assertThat(cluster.pager.pages())
        .singleElement()
        .satisfies(page -> assertThat(page.resolved).isBefore(page.end.plusSeconds(1)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "50 | {alert: High, expr: load > 10}",
        "50 | {alert: High, expr: 'last_over_time(load[2s]) > 10'}",
        "50 | {alert: High, expr: 'rate(requests[20s]) > 49'}",
        "50 | {record: a, expr: sum(requests)}, {alert: High, expr: 'a and irate(a[1m]) >"
            + " 49'}",
        "0 | {alert: High, expr: 'avg_over_time(load[20s]) > 49'}",
        "0 | {alert: High, expr: 'load > 10 or (load > 5 and on (host) ALERTS)'}",
        "0 | {alert: High, expr: load > 10, keep_firing_for: 1m}"
      })
  void anAlertThatTheMissingSamplesOfAJobMayEndIsHeld(double lastValue, String rules) {
    runJob(lastValue);
    load(rules);
    passUntil(900);
    assertThat(cluster.pager.pages())
        .singleElement()
        .satisfies(page -> assertThat(page.resolved).isAfter(page.end.plusSeconds(280)));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 6, 14})
  void theRepeatsOfAResolutionEndInItsFifteenthMinuteWhateverTheSettleTime(int age) {
    for (long second = 0; second < 1400; second += 15) {
      push(LOAD, 1_000 * second, second < 150 ? 1 : 0, 1_000 * (second + age));
    }
    member.load(
        "rules.yml", "groups: [{name: g, interval: 30s, rules: [{alert: High, expr: load == 1}]}]");
    passUntil(1400);
    Alert last = cluster.sent.getLast();
    assertThat(Duration.between(last.endsAt(), last.updatedAt()))
        .isEqualTo(Duration.ofSeconds(870));
  }

  /// The sender stalls just after one healthy sample. Without `up`, it looks like a finished job.
  @ParameterizedTest
  @CsvSource({"a, 1", "other, 2"})
  void aStallAfterAHealthySampleSplitsTheIncidentUnlessTheSeriesIsScraped(
      String target, int pages) {
    cluster.scrape(Labels.of("__name__", "up", "host", target), _ -> 1, PUNCTUAL);
    for (long second = 0; second < 400; second++) {
      push(
          LOAD,
          1_000 * second,
          second == 121 ? 0 : 50,
          1_000 * stall(122, 200).applyAsLong(second));
    }
    load("{alert: High, expr: load > 10}");
    passUntil(390);
    assertThat(pages()).hasSize(pages);
  }

  @Test
  void aNewPodHoldsNoAlert() {
    cluster.scrape(LOAD, high(0, 300), PUNCTUAL);
    load("{alert: High, expr: sum(load) > 0}");
    passUntil(300);
    cluster.push(
        List.of(new Sample(LOAD.with("host", "new"), start.plusSeconds(295).toEpochMilli(), 0)));
    passUntil(316);
    assertThat(pages()).containsExactly("0-300");
  }

  @Test
  void blipsDoNotRenewAHold() {
    cluster.scrape(LOAD, second -> second < 300 || second % 60 == 30 ? 1 : 0, PUNCTUAL);
    cluster.scrape(LOAD.with("host", "old"), _ -> 0, second -> second + 180);
    load("{alert: High, expr: sum(load) > 0, for: 30s}");
    passUntil(1000);
    assertThat(pages()).containsExactly("30-300");
    assertThat(time(cluster.pager.pages().getFirst().resolved)).isEqualTo("600");
  }

  @Test
  void aBacklogRewindsOnlyTheRulesThatSelectItsSeries() {
    cluster.scrape(LOAD, _ -> 0, PUNCTUAL);
    cluster.scrape(LOAD.with("host", "b"), _ -> 1, stall(120, 330));
    load("{alert: High, expr: 'load{host=\"a\"} == 1'}");
    passUntil(400);
    assertThat(member.metric("tocsin_rule_rewinds")).isZero();
  }

  @Test
  void aSeriesThatBeganAndEndedInsideABacklogIsEvaluated() {
    cluster.scrape(REQUESTS, _ -> 1, stall(120, 330));
    load(
        "{alert: High, expr: 'last_over_time(load[30s]) == 1'}, {alert: Idle, expr:"
            + " requests == 0}");
    passUntil(330);
    cluster.push(List.of(new Sample(LOAD, start.plusSeconds(150).toEpochMilli(), 1)));
    passUntil(340);
    assertThat(pages()).containsExactly("150-180");
  }

  @Test
  void aBacklogDoesNotWaitForAnotherSenderThatIsAlwaysLate() {
    cluster.scrape(LOAD, high(150, 210), stall(120, 330));
    load("{alert: High, expr: load == 1}, {alert: Idle, expr: requests == 0}");
    passUntil(300);
    for (int step = 0; step < 120; step++) {
      long sampled = cluster.loop.now().minusSeconds(20).toEpochMilli();
      cluster.push(List.of(new SampleSink.Sample(REQUESTS, sampled, 1)));
      cluster.loop.advance(Duration.ofMillis(500));
    }
    assertThat(pages()).containsExactly("150-210");
  }

  @Test
  void aSmallBacklogDoesNotWaitForThePauseAfterALargeOne() {
    cluster.scrape(REQUESTS, _ -> 1, stall(120, 330));
    cluster.scrape(LOAD, high(285, 300), stall(270, 335));
    load("{alert: High, expr: load == 1}, {alert: Idle, expr: requests == 0}");
    passUntil(342);
    assertThat(pages()).containsExactly("285-300");
  }

  @Test
  void anInterruptedRewindStartsAgainSoon() {
    cluster.pace = () -> Duration.ofMillis(200);
    cluster.scrape(LOAD, high(270, 300), stall(120, 330));
    load("{record: 'host:load', expr: load}");
    passUntil(332);
    member.load("rules.yml", file.replace("name: g,", "name: g, limit: 9,"));
    Map<Long, Double> recorded =
        cluster.store("a").contents().get(Labels.of("__name__", "host:load", "host", "a"));
    assertThat(recorded).doesNotContainValue(1.0);
    passUntil(345);
    assertThat(recorded).containsValue(1.0);
  }

  @Test
  void aRewindRestoresATimerThatALagHasReset() {
    cluster.scrape(REQUESTS, second -> second, stall(120, 330));
    load("{alert: Busy, expr: 'rate(requests[1m]) > 0.9', for: 4m}");
    passUntil(100);
    Map<Labels, AlertState> pending = member.alerts();
    passUntil(329);
    assertThat(pending).isNotEmpty();
    assertThat(pages()).isEmpty();
    passUntil(335);
    assertThat(pages()).containsExactly("300-");
    assertThat(member.alerts().values())
        .extracting(AlertState::activeAt)
        .containsExactly(pending.values().iterator().next().activeAt());
    assertThat(rule().lateAlerts())
        .extracting(LateAlert::effect)
        .containsExactly(LateAlert.Effect.FROM_BACKLOG);
  }

  @Test
  void aHoldIsShown() {
    cluster.scrape(REQUESTS, second -> second, stall(120, 330));
    load("{alert: Busy, expr: 'rate(requests[1m]) > 0.9'}");
    passUntil(329);
    assertThat(rule().lateAlerts())
        .extracting(LateAlert::effect)
        .containsExactly(LateAlert.Effect.HELD);
    assertThat(rule().lateData().orElseThrow().lag().toSeconds()).isBetween(210L, 225L);
    assertThat(member.metric("tocsin_rule_group_late_series")).isOne();
    passUntil(335);
    assertThat(pages()).containsExactly("60-");
    assertThat(rule().lateAlerts()).isEmpty();
    assertThat(member.metric("tocsin_rule_group_late_series")).isZero();
  }

  @Test
  void aPendingAlertStartsAgainAfterAGapThatIsNeverFilled() {
    cluster.scrape(LOAD, _ -> 1, outage(120, 240));
    load("{alert: High, expr: 'max_over_time(load[30s]) == 1', for: 4m}");
    passUntil(600);
    assertThat(pages()).containsExactly("480-");
  }

  @Test
  void aFiringAlertThatReturnsAfterAGapStaysOneIncident() {
    cluster.scrape(LOAD, _ -> 1, outage(120, 240));
    load("{alert: High, expr: 'max_over_time(load[30s]) == 1', for: 1m}");
    passUntil(600);
    assertThat(pages()).containsExactly("60-");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 60, 300})
  void theAlertOfADeadSenderResolvesAfterTheToleranceWithItsOriginalEnd(int tolerance) {
    cluster.tolerance = Duration.ofSeconds(tolerance);
    cluster.scrape(LOAD, _ -> 1, stall(120, NEVER));
    load("{alert: High, expr: 'max_over_time(load[30s]) == 1'}");
    passUntil(600);
    assertThat(pages()).containsExactly("0-135");
    assertThat(time(cluster.pager.pages().getFirst().resolved))
        .isEqualTo(String.valueOf(135 + tolerance));
  }

  /// Its next resend would be after 194 s.
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aHeldAlertThatGoesOnIsSentAtOnce(boolean backlog) {
    cluster.scrape(LOAD, high(0, NEVER), backlog ? stall(135, 192) : outage(165, 180));
    load("{alert: High, expr: 'last_over_time(load[15s]) == 1'}");
    passUntil(179);
    assertThat(rule().lateAlerts()).isNotEmpty();
    cluster.sent.clear();
    passUntil(194);
    assertThat(cluster.sent).extracting(alert -> time(alert.startsAt())).containsExactly("0");
    assertThat(cluster.rewound).hasSize(backlog ? 1 : 0);
  }

  @Test
  void anAlertThatBeganInABacklogIsAnnouncedOnceAndAPunctualOneIsNot() {
    cluster.scrape(LOAD, high(150, NEVER), stall(120, 330));
    cluster.scrape(LOAD.with("host", "b"), high(150, NEVER), PUNCTUAL);
    load("{alert: High, expr: load == 1}");
    passUntil(600);
    assertThat(cluster.foundLate)
        .extracting(Alert::labels)
        .containsExactly(Labels.of("alertname", "High", "host", "a"));
  }

  @Test
  void aRewindAnnouncesTheIncidentsThatWereSentAsOne() {
    cluster.scrape(LOAD, second -> 1 - high(150, 210).applyAsDouble(second), stall(120, 330));
    load("{alert: High, expr: load == 1}");
    passUntil(600);
    assertThat(pages()).containsExactly("0-");
    assertThat(cluster.rewound)
        .map(alert -> time(alert.startsAt()) + "-" + time(alert.endsAt()))
        .containsExactly("0-150", "210-");
  }

  @Test
  void aRewindAnnouncesThatAResolvedPageWasExtra() {
    cluster.scrape(LOAD, _ -> 1, stall(120, 330));
    cluster.scrape(REQUESTS, high(180, 240), PUNCTUAL);
    cluster.tolerance = Duration.ZERO;
    load("{alert: Alone, expr: 'requests == 1 unless last_over_time(load[30s])'}");
    passUntil(400);
    assertThat(pages()).containsExactly("180-240");
    assertThat(cluster.rewound)
        .map(alert -> time(alert.startsAt()) + "-" + time(alert.endsAt()))
        .containsExactly("180-180");
  }

  /// Two of three gaps span a lost sample, as on one side of a partition.
  @Test
  void aSeriesThatOftenLacksSamplesIsStillOverdue() {
    cluster.scrape(
        LOAD, _ -> 1, second -> List.of(30L, 60L).contains(second % 75) ? NEVER : second);
    load("{alert: High, expr: 'last_over_time(load[15s]) == 1'}");
    passUntil(900);
    assertThat(pages()).containsExactly("0-");
  }

  /// With the missing sample, the alert would end at 375 s.
  @Test
  void aGapHoldsAnAlertThatWasKeptFiringSince() {
    cluster.scrape(LOAD, high(0, 300), outage(285, 300));
    load("{alert: High, expr: 'max_over_time(load[30s]) == 1', keep_firing_for: 1m}");
    passUntil(700);
    assertThat(pages()).containsExactly("0-360");
    assertThat(time(cluster.pager.pages().getFirst().resolved)).isEqualTo("660");
  }

  /// With the missing samples, each rule would still fire when the gap has left its window.
  @ParameterizedTest
  @ValueSource(
      strings = {
        "expr: 'last_over_time(load[15s]) > 0', for: 3m, keep_firing_for: 1m",
        "expr: 'last_over_time(load[15s]) > 0 and on (host) (load == 2 or ALERTS)'",
        "expr: 'last_over_time(load[15s]) > 0 and on (host) (load == 2 or"
            + " {alertstate=\"firing\"})'"
      })
  void aGapThatIsNotFilledHoldsForTheTolerance(String rule) {
    cluster.scrape(
        LOAD, second -> second < 60 ? 2 : high(0, 435).applyAsDouble(second), outage(210, 300));
    load("{alert: High, " + rule + "}");
    passUntil(700);
    Page page = cluster.pager.pages().getFirst();
    assertThat(Duration.between(page.end, page.resolved).toSeconds()).isEqualTo(300);
  }

  /// The samples of the gap could only have ended it sooner.
  @ParameterizedTest
  @ValueSource(
      strings = {
        "absent_over_time(load[1m])",
        "(absent_over_time(load[1m])) == 1",
        "absent_over_time(load[1m]) or absent_over_time(load[2m])"
      })
  void anAlertOnAnEmptyWindowResolvesWithTheFirstSample(String expression) {
    cluster.scrape(LOAD, _ -> 1, outage(120, 300));
    passUntil(15);
    load("{alert: Silent, expr: '" + expression + "'}");
    passUntil(400);
    assertThat(cluster.pager.pages())
        .extracting(page -> time(page.resolved))
        .containsExactly("300");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{alert: Up, expr: 'absent_over_time(old[1m]) unless absent_over_time(load[1m])'}",
        "{record: gone, expr: 'absent_over_time(load[1m])'}, {alert: Up, expr:"
            + " 'absent_over_time(gone[10s])'}"
      })
  void anAlertThatAnEmptyWindowEndsIsHeld(String rules) {
    cluster.scrape(LOAD, _ -> 1, stall(120, 300));
    passUntil(15);
    load(rules);
    passUntil(400);
    assertThat(pages()).containsExactly("15-");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{alert: Silent, expr: 'absent(count_over_time(load[1m]))'}",
        "{record: seen, expr: 'count_over_time(load[1m])'}, {alert: Silent, expr:"
            + " absent(seen)}"
      })
  void otherwiseAGapHoldsOnlyWhileAWindowHasIt(String rules) {
    cluster.scrape(LOAD, _ -> 1, outage(120, 300));
    passUntil(15);
    load(rules);
    passUntil(400);
    assertThat(cluster.pager.pages())
        .extracting(page -> time(page.resolved))
        .containsExactly("360");
  }

  @Test
  void anOldGapDoesNotHoldAnAlertBecauseAnotherIsHeld() {
    cluster.scrape(LOAD, _ -> 1, stall(120, NEVER));
    cluster.scrape(LOAD.with("host", "b"), high(0, 300), outage(180, 195));
    load("{alert: High, expr: 'last_over_time(load[30s]) == 1', keep_firing_for: 30s}");
    passUntil(400);
    assertThat(cluster.pager.pages())
        .filteredOn(page -> page.labels.get("host").equals("b"))
        .extracting(page -> time(page.resolved))
        .containsExactly("330");
  }

  @Test
  void anotherHostsLagDelaysNoResolution() {
    cluster.scrape(LOAD, high(0, 300), PUNCTUAL);
    cluster.scrape(Labels.of("__name__", "load", "host", "b"), _ -> 0, stall(200, NEVER));
    load("{alert: High, expr: load == 1}");
    passUntil(316);
    assertThat(pages()).containsExactly("0-300");
  }

  @Test
  void anAlertWhoseLabelsMatchNoInputIsHeldByAnyOverdueOne() {
    cluster.scrape(LOAD, _ -> 1, stall(120, 300));
    load(
        "{alert: High, expr: 'label_replace(max_over_time(load[30s]), \"host\", \"x\","
            + " \"\", \"\")'}");
    passUntil(400);
    assertThat(pages()).containsExactly("0-");
  }

  @Test
  void anAlertOnAbsenceFiresOnTimeAndIsWithdrawnByTheBacklog() {
    cluster.scrape(LOAD, _ -> 1, stall(120, 300));
    passUntil(15);
    load("{alert: Silent, expr: 'absent_over_time(load[1m])'}");
    passUntil(299);
    assertThat(pages()).containsExactly("165-");
    passUntil(302);
    assertThat(cluster.pager.pages())
        .extracting(page -> time(page.resolved))
        .containsExactly("300");
    assertThat(rule().lateAlerts())
        .extracting(LateAlert::effect)
        .containsExactly(LateAlert.Effect.WITHDRAWN);
  }

  @Test
  void theIncidentsOfABacklogAreSentInOrderWithTheirTimes() {
    cluster.scrape(
        LOAD,
        second ->
            (second >= 135 && second < 165) || (second >= 210 && second < 270) || second >= 330
                ? 1
                : 0,
        stall(120, 390));
    load("{alert: High, expr: load == 1, for: 15s}");
    passUntil(500);
    assertThat(pages()).containsExactly("150-165", "225-270", "345-");
    assertThat(member.metric("tocsin_rule_missed_incidents")).isEqualTo(2);
  }

  @Test
  void anAlertThatFiredBeforeTheRewindGetsItsRealStartWithIt() {
    cluster.scrape(LOAD, high(150, NEVER), second -> second >= 120 && second < 300 ? 304 : second);
    load("{alert: High, expr: load == 1}");
    passUntil(306);
    assertThat(cluster.sent)
        .extracting(alert -> time(alert.startsAt()))
        .containsExactly("300", "150");
  }

  @Test
  void aBacklogBeyondTheToleranceIsStillEvaluated() {
    cluster.scrape(LOAD, high(300, 360), stall(120, 1000));
    load("{alert: High, expr: load == 1}");
    passUntil(1010);
    assertThat(pages()).containsExactly("300-360");
  }

  @Test
  void aSecondBacklogForTheSameTimeSendsNothingTwice() {
    cluster.scrape(LOAD, high(150, 210), stall(120, 300));
    cluster.scrape(Labels.of("__name__", "load", "host", "b"), _ -> 0, stall(60, 500));
    load("{alert: High, expr: max(load) == 1}");
    passUntil(600);
    assertThat(pages()).containsExactly("150-210");
    assertThat(member.metric("tocsin_rule_rewinds")).isEqualTo(2);
  }

  @Test
  void aBacklogInManyRequestsCausesOneRewind() {
    load("{alert: High, expr: load == 1}");
    passUntil(600);
    for (int second = 0; second < 640; second += 3) {
      cluster.push(
          List.of(
              new Sample(
                  LOAD,
                  start.plusSeconds(second).toEpochMilli(),
                  high(90, 150).applyAsDouble(second))));
      cluster.loop.advance(Duration.ofMillis(200));
    }
    cluster.pass(5);
    assertThat(pages()).containsExactly("90-150");
    assertThat(member.metric("tocsin_rule_rewinds")).isOne();
  }

  /// A rewind would read the last sample of the spike for as long as samples are old.
  @ParameterizedTest
  @CsvSource({"a, 1", "b, 1", "c, 1", "a, 5", "b, 5", "c, 5"})
  void aRestartInAClusterPagesForNoSpikeOfAnOldSeries(String name, int batch) {
    cluster.scrape(REQUESTS, second -> second, PUNCTUAL);
    cluster.scrape(
        LOAD, high(165, 240), second -> Math.ceilDiv(second, 15L * batch) * 15 * batch + 180);
    load(
        "{record: 'host:rate', expr: 'rate(requests[1m])'}, {alert: High, expr: load == 1,"
            + " for: 2m}, {alert: Busy, expr: 'host:rate > 2'}");
    Map<String, TestCluster.Member> members = startPeers();
    passUntil(370);
    members.get(name).kill();
    passUntil(410);
    cluster.start(name).load("rules.yml", file);
    // Its peers' results keep arriving, and affect only the last evaluation.
    for (long second = 411; second < 440; second++) {
      passUntil(second);
      long at = start.plusSeconds(second - 20).toEpochMilli();
      cluster.store(name).fromPeer(new SampleSink.Sample(REQUESTS, at, second - 20), false);
    }
    passUntil(900);
    assertThat(pages()).isEmpty();
  }

  @Test
  void aHandOverRewindsNothingForOldSamplesThatComeInBatches() {
    cluster.scrape(LOAD, _ -> 0, second -> Math.ceilDiv(second, 75) * 75 + 180);
    String group = "{name: g%d, rules: [{alert: High, expr: load == 1}]}";
    String rules = "groups: " + IntStream.range(0, 6).mapToObj(group::formatted).toList();
    member.load("rules.yml", rules);
    passUntil(300);
    TestCluster.Member peer = cluster.start("b").load("rules.yml", rules);
    passUntil(600);
    assertThat(peer.owners()).contains("b");
    assertThat(peer.metric("tocsin_rule_rewinds")).isZero();
  }

  @Test
  void punctualSamplesCauseNoRewind() {
    cluster.scrape(LOAD, high(150, 210), second -> second + 5);
    member.load("rules.yml", "groups: []");
    passUntil(10);
    load("{record: 'host:load', expr: load}, {alert: High, expr: 'host:load == 1'}");
    passUntil(600);
    assertThat(member.metric("tocsin_rule_rewinds")).isZero();
  }

  @Test
  void aSlowRewindDelaysNoCurrentEvaluation() {
    cluster.scrape(LOAD, high(150, 210), stall(120, 400));
    load("{alert: High, expr: load == 1}");
    cluster.pace = () -> Duration.ofSeconds(3);
    passUntil(440);
    assertThat(member.metric("tocsin_rule_rewind_lag_seconds")).isGreaterThan(300);
    passUntil(520);
    assertThat(pages()).containsExactly("150-210");
    assertThat(member.groups().getFirst().ticks())
        .allMatch(tick -> tick.lateness().toMillis() < 500);
  }

  /// Host a dies while its alert fires, and is back a minute after the tolerance.
  @Test
  void aRewindThatBeginsAfterAnIncidentDoesNotProlongItsHold() {
    cluster.scrape(LOAD, high(60, NEVER), outage(120, 510));
    cluster.scrape(LOAD.with("host", "b"), _ -> 0, stall(180, 440));
    load("{alert: High, expr: 'max_over_time(load[30s]) == 1'}");
    cluster.pace = () -> Duration.ofSeconds(4);
    passUntil(530);
    assertThat(member.metric("tocsin_rule_rewind_lag_seconds")).isPositive();
    passUntil(700);
    assertThat(pages()).containsExactly("60-135", "510-");
  }

  /// The backlog arrives just in time, and its rewind ends long after the tolerance.
  @Test
  void aRewindThatCanUndoTheEndOfAnIncidentProlongsItsHold() {
    cluster.scrape(LOAD, high(60, NEVER), stall(120, 425));
    load("{alert: High, expr: 'max_over_time(load[30s]) == 1', for: 1m}");
    cluster.pace = () -> Duration.ofSeconds(4);
    passUntil(700);
    assertThat(pages()).containsExactly("120-");
  }

  /// The incidents are over five minutes apart, and the second begins before the rewind is done.
  @Test
  void aRewindDoesNotProlongTheHoldOfAnAlertThatIsInactive() {
    cluster.scrape(LOAD, second -> second < 130 || second >= 480 ? 1 : 0, stall(120, 425));
    load("{alert: High, expr: 'max_over_time(load[30s]) == 1'}");
    cluster.pace = () -> Duration.ofSeconds(4);
    passUntil(700);
    assertThat(pages()).containsExactly("0-135", "480-");
  }

  @Test
  void aCrashBeforeTheRewindLosesNoIncident() {
    cluster.scrape(LOAD, high(150, 210), stall(120, 400));
    load("{alert: High, expr: load == 1}");
    passUntil(400);
    cluster.loop.advance(Duration.ofMillis(500));
    member.kill();
    member = cluster.start("a").load("rules.yml", file);
    cluster.pass(20);
    assertThat(pages()).containsExactly("150-210");
  }

  @Test
  void aMemberWithANewNameFinishesTheRewindOfARecordingRule() {
    cluster.scrape(LOAD, high(150, 210), stall(120, 400));
    load("{record: copy, expr: load}, {alert: High, expr: copy == 1}");
    passUntil(400);
    cluster.loop.advance(Duration.ofMillis(500));
    cluster.moveData(member, "b");
    member = cluster.start("b").load("rules.yml", file);
    cluster.pass(60);
    assertThat(pages()).containsExactly("150-210");
  }

  @Test
  void aBacklogThatArrivesDuringAReloadIsRewound() {
    cluster.scrape(LOAD, high(150, 210), stall(120, 400));
    load("{alert: High, expr: load == 1}");
    passUntil(390);
    cluster.pace = () -> Duration.ofSeconds(12);
    passUntil(395);
    cluster.pace = () -> Duration.ZERO;
    load("{alert: High, expr: load == 1, annotations: {summary: edited}}");
    passUntil(450);
    assertThat(pages()).containsExactly("150-210");
  }

  @Test
  void anIncidentDuringDowntimeIsSent() {
    cluster.scrape(LOAD, high(150, 210), PUNCTUAL);
    load("{alert: High, expr: load == 1}");
    passUntil(100);
    member.kill();
    passUntil(300);
    member = cluster.start("a").load("rules.yml", file);
    cluster.pass(20);
    assertThat(pages()).containsExactly("150-210");
  }

  /// The pipeline would otherwise see it for a few seconds, which may lie between two flushes.
  @ParameterizedTest
  @CsvSource({"345, true", "600, false"})
  void anIncidentThatEndsJustAfterItsBacklogIsSentWhole(int end, boolean whole) {
    cluster.scrape(LOAD, high(150, end), stall(120, 330));
    load("{alert: High, expr: load == 1}");
    passUntil(end - 1);
    assertThat(pages()).containsExactly("150-");
    cluster.sent.clear();
    passUntil(end + 15);
    assertThat(pages()).containsExactly("150-" + end);
    assertThat(cluster.sent).hasSize(whole ? 2 : 1);
  }

  /// The owner's state outlives it, but the alert that it has just sent may not. A peer sees the
  /// end in a current evaluation, and a restarted member in a rewind.
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anIncidentThatBeganJustBeforeACrashIsSentWholeIfItHasEnded(boolean peers) {
    cluster.scrape(LOAD, high(150, 165), PUNCTUAL);
    load("{alert: High, expr: load == 1}");
    Map<String, TestCluster.Member> members = peers ? startPeers() : Map.of("a", member);
    passUntil(164);
    assertThat(pages()).containsExactly("150-");
    members.get(member.owners().getFirst()).kill();
    cluster.sent.clear();
    if (!peers) {
      passUntil(209);
      cluster.start("a").load("rules.yml", file);
    }
    passUntil(220);
    assertThat(cluster.sent)
        .extracting(alert -> time(alert.startsAt()) + " " + alert.isResolved(alert.updatedAt()))
        .containsOnly("150 false", "150 true")
        .startsWith("150 false")
        .endsWith("150 true");
  }

  @Test
  void aRewindDoesNotGoBackBeforeTheRuleWasLoaded() {
    cluster.scrape(LOAD, high(150, 210), stall(120, 400));
    passUntil(250);
    load("{alert: High, expr: load == 1}");
    passUntil(500);
    assertThat(pages()).isEmpty();
  }

  @Test
  void aRestartedMemberRewindsToTheStartOfTheRuleAndNoFurther() {
    cluster.scrape(LOAD, second -> second == 150 || second == 300 ? 1 : 0, stall(120, 900));
    passUntil(250);
    load("{alert: High, expr: load == 1}");
    passUntil(800);
    member.kill();
    member = cluster.start("a").load("rules.yml", file);
    passUntil(950);
    assertThat(pages()).containsExactly("300-315");
  }

  /// The backlog arrives in order, at ten times the real speed, so evaluations fall into it.
  @ParameterizedTest
  @ValueSource(ints = {0, 15, 30})
  void anEvaluationDuringABacklogDoesNotPageAnIncidentThatHasEnded(int holdFor) {
    cluster.scrape(
        LOAD,
        high(150, 330),
        second -> second < 120 ? second : Math.max(second, 400 + second / 15));
    load("{alert: High, expr: load == 1, for: " + holdFor + "s}");
    passUntil(600);
    assertThat(pages()).containsExactly(150 + holdFor + "-330");
    assertThat(cluster.sent).allMatch(alert -> alert.startsAt().isBefore(start.plusSeconds(330)));
  }

  @Test
  void aBacklogDelaysNoPageOfAnotherSender() {
    cluster.scrape(LOAD, high(420, NEVER), PUNCTUAL);
    load("{alert: High, expr: load == 1}");
    passUntil(400);
    deliverAnotherSendersBacklog();
    assertThat(member.metric("tocsin_rule_rewinds")).isZero();
    assertThat(pages()).containsExactly("420-");
  }

  /// Takes 35 s, in which no rewind starts.
  private void deliverAnotherSendersBacklog() {
    Labels other = Labels.of("__name__", "load", "host", "b");
    for (int second = 0; second < 350; second += 5) {
      cluster.push(List.of(new Sample(other, start.plusSeconds(second).toEpochMilli(), 0)));
      cluster.loop.advance(Duration.ofMillis(500));
    }
  }

  @Test
  void aBacklogDelaysNoPageOfASenderWhoseOwnBacklogWasRewound() {
    cluster.scrape(LOAD, high(420, NEVER), stall(120, 300));
    load("{alert: High, expr: load == 1}");
    passUntil(400);
    deliverAnotherSendersBacklog();
    assertThat(member.metric("tocsin_rule_rewinds")).isOne();
    assertThat(pages()).containsExactly("420-");
  }

  @Test
  void aSampleThatIsSlightlyLateDelaysNoPage() {
    cluster.scrape(LOAD, high(420, NEVER), second -> second == 390 ? 404 : second);
    load("{alert: High, expr: load == 1}");
    passUntil(400);
    deliverAnotherSendersBacklog();
    assertThat(pages()).containsExactly("420-");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{alert: High, expr: load == 1}",
        "{alert: High, expr: '{__name__=~\"lo.+\"} == 1'}",
        "{record: 'host:load', expr: load}, {alert: High, expr: 'host:load == 1'}"
      })
  void aBacklogThatIsStillArrivingDelaysNoOtherRewind(String rules) {
    cluster.scrape(LOAD, LateDataTest::twoIncidents, stall(120, 401));
    load(rules);
    passUntil(400);
    deliverAnotherSendersBacklog();
    cluster.pass(3);
    assertThat(pages()).containsExactly("150-210", "405-");
  }

  @Test
  void anIncidentThatEndsOnAnotherSendersLagIsPagedAndStaysOpen() {
    cluster.scrape(LOAD, high(150, 210), stall(120, 401));
    cluster.scrape(LOAD.with("host", "b"), _ -> 0, stall(120, 480));
    load("{alert: High, expr: max(load) == 1}");
    passUntil(479);
    assertThat(pages()).containsExactly("150-");
    passUntil(490);
    assertThat(pages()).containsExactly("150-210");
  }

  @Test
  void aNewOwnerSendsTheIncidentsOfABacklogBeforeANewOne() {
    cluster.scrape(LOAD, LateDataTest::twoIncidents, stall(120, 401));
    load("{alert: High, expr: load == 1}");
    Map<String, TestCluster.Member> members = startPeers();
    passUntil(401);
    members.get(member.owners().getFirst()).kill();
    deliverAnotherSendersBacklog();
    cluster.pass(3);
    assertThat(pages()).containsExactly("150-210", "405-");
  }

  /// The evaluation after 405 s reads the start of the backlog, and the next one a short peak.
  @Test
  void peersKeepATimerThatARewindHasCorrected() {
    cluster.scrape(
        LOAD,
        second -> second == 135 || second == 420 ? 1 : 0,
        second -> second < 120 ? second : Math.max(second, second <= 135 ? 404 : 419));
    load("{alert: High, expr: load == 1, for: 15s}");
    startPeers();
    passUntil(400);
    deliverAnotherSendersBacklog();
    passUntil(500);
    assertThat(pages()).isEmpty();
  }

  @Test
  void aNewOwnersRewindDoesNotWaitForThePauseAfterItsLast() {
    cluster.scrape(LOAD, high(150, 210), stall(120, 400));
    load("{record: 'host:load', expr: load}, {alert: High, expr: 'host:load == 1'}");
    Map<String, TestCluster.Member> members = startPeers();
    passUntil(404);
    TestCluster.Member owner = members.get(member.owners().getFirst());
    owner.kill();
    cluster.pass(5);
    assertThat(members.values())
        .filteredOn(each -> !each.equals(owner))
        .extracting(each -> each.metric("tocsin_rule_rewinds"))
        .containsExactlyInAnyOrder(1.0, 2.0);
  }

  private static double twoIncidents(long second) {
    return (second >= 150 && second < 210) || second >= 405 ? 1 : 0;
  }

  /// It is cut off before the rewind, which would be slow.
  @ParameterizedTest
  @ValueSource(strings = {"a", "b", "c"})
  void aMemberThatIsCutOffAfterABacklogBringsBackNoIncident(String name) {
    cluster.scrape(LOAD, high(405, 435), stall(120, 401));
    load("{alert: High, expr: load == 1}");
    Map<String, TestCluster.Member> members = startPeers();
    passUntil(400);
    cluster.loop.after(Duration.ofSeconds(34), () -> cluster.cutOff(name));
    deliverAnotherSendersBacklog();
    cluster.pace = () -> Duration.ofSeconds(2);
    passUntil(520);
    passUntil(600);
    assertThat(members.get(name).sentHere)
        .as("after a heal, the newest version of an alert wins")
        .filteredOn(alert -> alert.name().equals("High"))
        .extracting(alert -> time(alert.updatedAt()))
        .containsOnly("405");
  }

  private Map<String, TestCluster.Member> startPeers() {
    return Map.of(
        "a", member,
        "b", cluster.start("b").load("rules.yml", file),
        "c", cluster.start("c").load("rules.yml", file));
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "b", "c"})
  void aMemberThatWasCutOffDoesNotPassItsOldIncidentOffAsANewOne(String name) {
    cluster.scrape(LOAD, second -> second < 120 || second >= 195 ? 1 : 0, PUNCTUAL);
    load("{alert: High, expr: load == 1, for: 30s}");
    Map<String, TestCluster.Member> members = startPeers();
    passUntil(100);
    cluster.cutOff(name);
    passUntil(209);
    cluster.heal(name);
    cluster.loop.advance(Duration.ofMillis(500));
    assertThat(members.values())
        .flatExtracting(each -> each.alerts().values())
        .extracting(state -> time(state.activeAt()))
        .containsExactly("195", "195", "195");
  }

  @Test
  void aPeersResultsThatAreAheadOfTheEvaluationsAreCorrectedToo() {
    cluster.scrape(LOAD, _ -> 1, second -> second + 5);
    load("{record: copy, expr: load}");
    passUntil(100);
    Labels copy = LOAD.with("__name__", "copy");
    long last = cluster.store("a").contents().get(copy).lastKey();
    long next = last + 15_000;
    cluster.loop.advance(Duration.between(cluster.loop.now(), Instant.ofEpochMilli(next + 1)));

    cluster.store("a").fromPeer(new Sample(copy, last, 7), false);
    cluster.store("a").fromPeer(new Sample(copy, next, 7), false);
    passUntil(160);

    assertThat(cluster.store("a").contents().get(copy).values()).containsOnly(1.0);
  }

  @Test
  void aTakeoverRemovesWhatASecondOwnerWroteForTheLastEvaluation() {
    cluster.scrape(LOAD, _ -> 1, PUNCTUAL);
    load("{alert: High, expr: load == 1}");
    Map<String, TestCluster.Member> members = startPeers();
    passUntil(100);
    String owner = member.owners().getFirst();
    Labels real =
        LOAD.with("__name__", "ALERTS").with("alertname", "High").with("alertstate", "firing");
    Labels extra = real.with("host", "other");
    long last = cluster.store(owner).contents().get(real).lastKey();
    members.keySet().forEach(name -> cluster.store(name).append(new Sample(extra, last, 1)));

    members.get(owner).coverage = SampleCoverage.NONE;
    passUntil(130);

    assertThat(member.owners()).doesNotContain(owner);
    assertThat(members.keySet())
        .map(name -> cluster.store(name).contents().get(extra).get(last))
        .allMatch(StaleMarker::is);
  }

  @Test
  void aRewindFindsNoIncidentInResultsThatAReloadLeftHalfCorrected() {
    cluster.scrape(LOAD, high(240, 390), stall(200, 440));
    String groups =
        "groups: [{name: r, limit: %d, rules: [{record: copy, expr: load}]}, {name: g,"
            + " rules: [{alert: High, expr: copy == 1}]}]";
    member.load("rules.yml", groups.formatted(10));
    passUntil(439);
    cluster.pace = () -> Duration.ofMillis(200);
    passUntil(444);

    member.load("rules.yml", groups.formatted(20));
    passUntil(600);

    assertThat(pages()).containsExactly("255-405");
  }

  /// The samples that it has missed follow a second after the heal.
  @ParameterizedTest
  @ValueSource(strings = {"a", "b", "c"})
  void aMemberThatHasJustRejoinedResolvesNothing(String name) {
    cluster.scrape(LOAD, high(600, NEVER), PUNCTUAL);
    load("{alert: High, expr: load == 1}");
    startPeers();
    passUntil(100);
    cluster.cutOff(name);
    passUntil(700);
    Instant next = member.groups().getFirst().ticks().getFirst().slot().plusSeconds(15);
    cluster.loop.advance(Duration.between(cluster.loop.now(), next));
    cluster.heal(name);
    passUntil(800);
    assertThat(pages()).containsExactly("600-");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "b", "c"})
  void aMemberThatWasCutOffBringsBackNoIncident(String name) {
    cluster.scrape(LOAD, second -> second < 210 || second >= 540 ? 1 : 0, PUNCTUAL);
    load("{alert: High, expr: load == 1}");
    var members =
        List.of(
            member,
            cluster.start("b").load("rules.yml", file),
            cluster.start("c").load("rules.yml", file));
    passUntil(190);
    cluster.cutOff(name);
    passUntil(800);
    cluster.heal(name);
    passUntil(900);
    assertThat(cluster.sent)
        .filteredOn(
            alert -> time(alert.startsAt()).equals("0") && !alert.isResolved(alert.updatedAt()))
        .as("the first incident is never confirmed after its end")
        .allMatch(alert -> alert.updatedAt().isBefore(start.plusSeconds(210)));
    for (TestCluster.Member each : members) {
      assertThat(each.alerts().values())
          .extracting(state -> time(state.activeAt()))
          .containsExactly("540");
      assertThat(each.groups().getFirst().rules().getFirst().lateAlerts()).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "b", "c"})
  void aMemberThatIsCutOffSaysSoInsteadOfPagingOnAbsence(String name) {
    cluster.scrape(LOAD, _ -> 1, PUNCTUAL);
    passUntil(15);
    load("{alert: Silent, expr: 'absent_over_time(load[30s])'}");
    startPeers();
    passUntil(190);
    cluster.cutOff(name);
    passUntil(500);
    cluster.heal(name);
    passUntil(560);
    assertThat(cluster.pager.pages())
        .singleElement()
        .satisfies(page -> {
          assertThat(page.labels.toMap())
              .containsEntry("alertname", "TocsinMemberCutOff")
              .containsEntry("member", name);
          assertThat(page.resolved).isBetween(start.plusSeconds(500), start.plusSeconds(540));
        });
  }

  @Test
  void aRuleWithoutSelectorsNeedsNeitherAMajorityNorASender() {
    List.of("b", "c").forEach(name -> cluster.start(name).kill());
    load("{alert: Watchdog, expr: vector(1)}");
    passUntil(300);

    assertThat(cluster.pager.pages())
        .extracting(page -> page.labels.get("alertname"))
        .containsExactly("Watchdog");
  }

  @Test
  void aMinorityWithSamplesKeepsItsAlertsAliveWithoutConfirmingThem() {
    cluster.scrape(LOAD, _ -> 1, PUNCTUAL);
    List.of("b", "c").forEach(name -> cluster.start(name).kill());
    load("{alert: High, expr: load == 1}");
    passUntil(900);
    assertThat(pages()).containsExactly("0-");
    assertThat(cluster.sent)
        .hasSizeBetween(10, 16)
        .extracting(alert -> time(alert.updatedAt()))
        .containsOnly(time(cluster.sent.getFirst().updatedAt()));
  }

  @Test
  void aRewindReachesBackAsFarAsCatchingUpAndCountsTheRest() {
    var limited = new TestCluster();
    limited.operation =
        new RuleSettings.Operation(
            RuleSettings.Downtime.RECHECK, 10, 4, Duration.ofSeconds(5), Restoration.DEFAULT);
    TestCluster.Member alone = limited.start("a");
    limited.scrape(LOAD, second -> second == 150 || second == 450 ? 1 : 0, stall(120, 500));
    alone.load("rules.yml", "groups: [{name: g, rules: [{alert: High, expr: load == 1}]}]");
    limited.pass(510);
    assertThat(limited.pager.pages()).extracting(page -> time(page.start)).containsExactly("450");
    assertThat(alone.metric("tocsin_rule_rewinds_truncated")).isOne();
  }

  @ParameterizedTest
  @CsvSource({"0, 0.251", "5, 5.25", "10, 10.25", "15, 15", "16, 0"})
  void theSettleTimeFollowsTheAgeOfSamplesUpToItsCap(int age, double settle) {
    cluster.scrape(LOAD, _ -> 1, second -> second + age);
    load("{alert: High, expr: load == 1}");
    passUntil(120);
    assertThat(member.metric("tocsin_rule_settle_seconds")).isEqualTo(settle);
    assertThat(member.groups().getFirst().ticks().getFirst().lateness().toMillis())
        .isEqualTo(Math.round(settle * 1000));
  }

  @Test
  void oneBacklogDelaysNoLaterEvaluation() {
    cluster.scrape(LOAD, _ -> 1, stall(60, 72));
    load("{alert: High, expr: load == 1}");
    passUntil(100);
    assertThat(member.metric("tocsin_rule_settle_seconds")).isLessThan(1);
  }

  @Test
  void aMemberWithoutPeersAndSendersHoldsItsAlertsForAnHour() {
    cluster.scrape(LOAD, _ -> 1, stall(120, NEVER));
    List.of("b", "c").forEach(name -> cluster.start(name).kill());
    load("{alert: High, expr: 'max_over_time(load[30s]) == 1'}");
    passUntil(3700);
    assertThat(pages()).containsExactly("0-");
    passUntil(4100);
    assertThat(pages()).singleElement().asString().matches("0-(39|40)..");
  }

  @Test
  void aHoldBeyondTheToleranceWaitsForTheSamplesOfPeersThatReturn() {
    cluster.scrape(LOAD, _ -> 1, stall(120, 1_022));
    cluster.scrape(REQUESTS, _ -> 1, PUNCTUAL);
    List.of("b", "c").forEach(name -> cluster.start(name).kill());
    load("{alert: High, expr: 'max_over_time(load[30s]) == 1'}");
    passUntil(1_000);
    List.of("b", "c").forEach(cluster::start);
    passUntil(1_100);
    assertThat(pages()).containsExactly("0-");
  }

  @Test
  void aMemberWithoutPeersResolvesAsUsualWhileSendersReachIt() {
    cluster.scrape(LOAD, high(0, 120), PUNCTUAL);
    List.of("b", "c").forEach(name -> cluster.start(name).kill());
    load("{alert: High, expr: load == 1}");
    passUntil(136);
    assertThat(cluster.pager.pages())
        .extracting((Page page) -> time(page.resolved))
        .containsExactly("120");
  }
}
