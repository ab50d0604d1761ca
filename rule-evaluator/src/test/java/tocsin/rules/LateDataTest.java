package tocsin.rules;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import tocsin.labels.Labels;
import tocsin.memory.MemoryBudget;
import tocsin.memory.MemoryPool;
import tocsin.memory.MemoryUse;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.function.LongUnaryOperator;

/// Compares rules over a lagging sender with the same rules over punctual samples.
class LateDataTest {
    private static final long CACHE_BYTES = 100_000;
    private static final String RULES =
            """
            groups:
            - name: records
              rules:
              - {record: 'sender:rate', expr: 'sum by (sender) (rate(requests[1m]))'}
              - {record: 'sender:load', expr: load}
            - name: alerts
              rules:
              - {alert: Rate, expr: 'rate(requests[1m]) > 0.9', for: 5m}
              - {alert: Recorded, expr: 'sender:rate > 0.9'}
              - {alert: Total, expr: 'sum(rate(requests[1m])) > 1.9'}
              - {alert: Subquery, expr: 'min_over_time(rate(requests[1m])[1m:15s]) > 0.9'}
              - {alert: Absent, expr: 'absent_over_time(requests{sender="late"}[1m])'}
              - {alert: Gone, expr: 'absent(requests{sender="late"})'}
              - {alert: Old, expr: 'time() - timestamp(requests) > 60', for: 1m}
              - {alert: TooShort, expr: load == 1, for: 2m}
              - {alert: Spike, expr: load == 2, for: 15s}
              - {alert: RecordedSpike, expr: 'sender:load == 2'}
            """;

    private static TestCluster.Member start(TestCluster cluster, LongUnaryOperator arrival) {
        TestCluster.Member member = cluster.start("a");
        scrape(cluster, "late", arrival);
        scrape(cluster, "healthy", second -> second);
        cluster.pass(70);
        return member.load("rules.yml", RULES);
    }

    private static void scrape(TestCluster cluster, String sender, LongUnaryOperator arrival) {
        cluster.scrape(
                Labels.of("__name__", "requests", "sender", sender), second -> second, arrival);
        cluster.scrape(
                Labels.of("__name__", "load", "sender", sender), LateDataTest::load, arrival);
    }

    private static double load(long second) {
        if (second >= 270 && second < 360) {
            return 1;
        }
        return second >= 390 && second < 450 ? 2 : 0;
    }

    private static Set<String> punctualEvents(int seconds) {
        var cluster = new TestCluster();
        cluster.tolerance = Duration.ZERO;
        start(cluster, second -> second);
        cluster.pass(seconds);
        return cluster.events();
    }

    private static LongUnaryOperator stallUntil(long end) {
        return second -> second < 300 ? second : Math.max(second, end);
    }

    @ParameterizedTest
    @ValueSource(ints = {330, 390, 420, 540})
    void aStallChangesNoAlert(int end) {
        var cluster = new TestCluster();
        start(cluster, stallUntil(end));
        cluster.pass(800);
        assertThat(cluster.events()).isNotEmpty().isEqualTo(punctualEvents(800));
    }

    @ParameterizedTest
    @ValueSource(ints = {30, 90, 240})
    void aConstantLagChangesNoAlert(int lag) {
        var cluster = new TestCluster();
        start(cluster, second -> second < 200 ? second : second + lag);
        cluster.pass(800);
        assertThat(cluster.events()).isEqualTo(punctualEvents(800));
    }

    @ParameterizedTest
    @ValueSource(ints = {230, 290, 400})
    void aNewOwnerContinuesToWait(int restartAfter) {
        var cluster = new TestCluster();
        TestCluster.Member first = start(cluster, stallUntil(540));
        cluster.pass(restartAfter);
        first.kill();
        cluster.start("a").load("rules.yml", RULES);
        cluster.pass(800 - restartAfter);
        assertThat(cluster.events()).isEqualTo(punctualEvents(800));
    }

    @Test
    void aHealthySenderIsNotDelayedAndTheLagIsReported() {
        var cluster = new TestCluster();
        TestCluster.Member member = start(cluster, stallUntil(540));
        cluster.pass(410);
        assertThat(cluster.events())
                .containsAll(
                        punctualEvents(410).stream()
                                .filter(event -> event.contains("healthy"))
                                .toList());
        LateData late = member.groups().getFirst().rules().getFirst().lateData().orElseThrow();
        assertThat(late.series()).isOne();
        assertThat(late.lag().toSeconds()).isBetween(180L, 195L);
        assertThat(member.gaugeSum("tocsin_rule_group_late_series")).isPositive();
        cluster.pass(120);
        assertThat(member.gaugeSum("tocsin_rule_group_late_series")).isZero();
    }

    @Test
    void aSenderIsGoneAfterTheTolerance() {
        var cluster = new TestCluster();
        TestCluster.Member member = start(cluster, stallUntil(10_000));
        cluster.pass(510);
        assertThat(cluster.events()).noneMatch(event -> event.matches(".*(Absent|Gone|Old).*"));
        cluster.pass(20);
        assertThat(cluster.sent)
                .extracting(alert -> alert.labels().get("alertname"))
                .contains("Absent", "Gone", "Old");
        cluster.pass(30);
        assertThat(member.alerts().keySet())
                .filteredOn(labels -> !labels.get("sender").equals("healthy"))
                .extracting(labels -> labels.get("alertname"))
                .containsOnly("Absent", "Gone");
    }

    @Test
    void aToleranceOfZeroEvaluatesOnlyWhatHasArrived() {
        var cluster = new TestCluster();
        cluster.tolerance = Duration.ZERO;
        start(cluster, stallUntil(540));
        cluster.pass(320);
        assertThat(cluster.events()).anyMatch(event -> event.matches(".*Total.*resolved.*"));
    }

    @Test
    void nothingWaitsForSamplesThatWereImportedOnce() {
        var cluster = new TestCluster();
        TestCluster.Member member = cluster.start("a");
        cluster.scrape(
                Labels.of("__name__", "load"), _ -> 1, second -> second <= 300 ? 300 : 10_000);
        member.load(
                "rules.yml", "groups: [{name: g, rules: [{alert: High, expr: load, for: 1m}]}]");
        cluster.pass(380);
        assertThat(cluster.events()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {330, 390, 420, 540})
    void aStallChangesNoAlertWithoutMemoryForCaches(int end) {
        var cluster = new TestCluster();
        cluster.caches = fullCaches(CACHE_BYTES);
        start(cluster, stallUntil(end));
        cluster.pass(800);

        assertThat(cluster.events()).isEqualTo(punctualEvents(800));
        assertThat(cluster.caches.used()).isEqualTo(CACHE_BYTES);
    }

    @Test
    void lateSeriesAreChargedToTheBudgetUntilTheirRulesAreRemoved() {
        var cluster = new TestCluster();
        cluster.caches = fullCaches(CACHE_BYTES);
        TestCluster.Member member = start(cluster, stallUntil(10_000));
        cluster.pass(300);
        assertThat(cluster.caches.used()).isGreaterThan(CACHE_BYTES);

        member.load("rules.yml", "groups: []");
        cluster.pass(60);
        assertThat(cluster.caches.used()).isEqualTo(CACHE_BYTES);
    }

    @Test
    void aRuleWithoutMemoryForItsLateSeriesFailsAndKeepsItsAlerts() {
        var cluster = new TestCluster();
        cluster.caches = fullCaches(1);
        TestCluster.Member member = cluster.start("a");
        scrape(cluster, "late", stallUntil(540));
        cluster.pass(70);
        member.load(
                "rules.yml",
                "groups: [{name: g, rules: [{alert: Rate, expr: 'rate(requests[1m]) > 0'}]}]");
        cluster.pass(400);
        assertThat(member.groups().getFirst().rules().getFirst().lastError())
                .contains("cannot wait for late samples");
        assertThat(cluster.caches.used()).isOne();

        cluster.pass(200);
        assertThat(member.groups().getFirst().rules().getFirst().lastError()).isEmpty();
        assertThat(cluster.events()).hasSize(1).noneMatch(event -> event.contains("resolved"));
    }

    private static MemoryPool fullCaches(long limit) {
        MemoryPool pool =
                new MemoryBudget(1 << 20, Map.of(MemoryUse.CACHES, limit)).pool(MemoryUse.CACHES);
        pool.lease().add(limit);
        return pool;
    }
}
