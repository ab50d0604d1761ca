package tocsin.server.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.promql.eval.Engine;
import tocsin.promql.eval.EngineMetrics;
import tocsin.promql.eval.EngineOptions;
import tocsin.promql.eval.Result;
import tocsin.rules.LateData;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleGroupView;
import tocsin.rules.RuleGroupView.LateAlert;
import tocsin.rules.RuleGroupView.LateAlert.Effect;
import tocsin.rules.RuleSpec;
import tocsin.rules.SampleSink;
import tocsin.rules.memory.MemorySeries;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

class RuleDiagnosisTest implements RuleSource {
    private static final Instant NOW = Instant.parse("2026-01-05T03:00:00Z");

    private final MemorySeries samples = new MemorySeries();
    private final Engine engine =
            new Engine(
                    samples,
                    EngineOptions.SERVER,
                    Engine.Limits.SERVER,
                    new EngineMetrics(new PrometheusRegistry()));
    private List<RuleGroupView> groups = List.of();
    private Optional<LateData> late = Optional.empty();
    private List<LateAlert> lateAlerts = List.of();

    @BeforeEach
    void addSamples() {
        add(Labels.of("__name__", "used", "host", "a"), 50);
        add(Labels.of("__name__", "used", "host", "b"), 80);
        add(Labels.of("__name__", "quota", "host", "a"), 60);
    }

    private void add(Labels series, double value) {
        samples.append(List.of(new SampleSink.Sample(series, NOW.toEpochMilli(), value)));
    }

    @Override
    public List<RuleGroupView> groups() {
        return groups;
    }

    @Override
    public List<RuleSource.Value> query(RuleGroupSpec group, String expression, Instant at) {
        return switch (engine.instant(expression, at.toEpochMilli(), Engine.Wishes.none())
                .value()) {
            case Result.Value.Vector(var vector) ->
                    vector.stream()
                            .map(each -> new RuleSource.Value(each.labels(), each.value()))
                            .toList();
            case Result.Value.Scalar(_, double value) ->
                    List.of(new RuleSource.Value(Labels.EMPTY, value));
            default -> throw new AssertionError(expression);
        };
    }

    private String verdict(String expression, boolean past, Matcher... more)
            throws InterruptedException {
        var spec =
                new RuleSpec.Alerting(
                        "Full",
                        expression,
                        Duration.ofMinutes(10),
                        Duration.ZERO,
                        new TreeMap<>(),
                        new TreeMap<>(),
                        1);
        var rule =
                new RuleGroupView.RuleView(
                        spec,
                        expression,
                        "inactive",
                        "ok",
                        "",
                        Optional.of(NOW),
                        Duration.ZERO,
                        List.of(),
                        RuleGroupView.History.NONE,
                        late,
                        lateAlerts);
        groups =
                List.of(
                        new RuleGroupView(
                                new RuleGroupSpec(
                                        "r.yml",
                                        "g",
                                        Optional.empty(),
                                        Optional.empty(),
                                        0,
                                        List.of(spec)),
                                Duration.ofMinutes(1),
                                List.of(rule),
                                Optional.of(NOW),
                                Duration.ZERO,
                                List.of()));
        return RuleDiagnosis.select(
                        this,
                        Stream.concat(
                                        Stream.of(Matcher.equal("alertname", "Full")),
                                        Stream.of(more))
                                .toList())
                .getFirst()
                .report(NOW, past, host -> host)
                .verdict();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    sum(rate(usd[5m])) > 1 | the selector usd[5m] matches no series
                    used > 90 | used is 80 for {host="b"} (the closest of 2 series), and the threshold is > 90
                    90 < max(used) | max(used) is 80, and the threshold is > 90
                    used > quota | used is 50 for {host="a"}, and the threshold is > 60
                    used > 1 and quota < 5 | quota is 60
                    quota unless used | the exception used applies
                    absent(used) | used is present
                    sum(used) / quota > 1 | no series with matching labels
                    quota / on() used | Rule evaluation failed: found duplicate series
                    """)
    void theVerdictNamesThePartThatHasNoResult(String expression, String expected)
            throws Exception {
        assertThat(verdict(expression, false)).contains(expected);
    }

    @Test
    void matchersSelectTheSeries() throws Exception {
        assertThat(verdict("used > 70", false, Matcher.equal("host", "a"))).contains("used is 50");
    }

    @Test
    void aPastPendingStateComesFromStoredSamples() throws Exception {
        add(
                Labels.of("__name__", "ALERTS_FOR_STATE", "alertname", "Full"),
                (double) NOW.minusSeconds(60).getEpochSecond());
        assertThat(verdict("used > 70", true))
                .contains("pending since 2026-01-05T02:59:00Z until 2026-01-05T03:09:00Z");
    }

    @Test
    void aHeldAlertComesFirst() throws Exception {
        late = Optional.of(new LateData(2, Duration.ofMinutes(3), false));
        lateAlerts = List.of(lateAlert("a", Effect.HELD));
        assertThat(verdict("used > 90", false))
                .startsWith(
                        "The alert is held since 2026-01-05T03:00:00Z, because 2 series are overdue"
                                + " by up to 3m; ");
        assertThat(verdict("used > 90", false, Matcher.equal("host", "b"))).doesNotContain("held");
    }

    @Test
    void saysWhatABacklogDid() throws Exception {
        lateAlerts = List.of(lateAlert("a", Effect.FROM_BACKLOG), lateAlert("b", Effect.WITHDRAWN));
        assertThat(verdict("used > 90", false, Matcher.equal("host", "a")))
                .startsWith("Not firing")
                .endsWith(
                        "; the last incident was found in a backlog at 2026-01-05T03:00:00Z and"
                                + " sent late");
        assertThat(verdict("used > 90", false, Matcher.equal("host", "b")))
                .endsWith(
                        "; the alert fired while samples were missing, until they arrived at"
                                + " 2026-01-05T03:00:00Z");
    }

    @Test
    void aWithdrawnAlertIsFoundWithoutItsName() throws Exception {
        lateAlerts = List.of(lateAlert("a", Effect.WITHDRAWN), lateAlert("b", Effect.WITHDRAWN));
        assertThat(verdict("used > 90", false))
                .contains("2 alerts fired while samples were missing");
        assertThat(RuleDiagnosis.select(this, List.of(Matcher.equal("host", "a")))).hasSize(1);
        assertThat(RuleDiagnosis.select(this, List.of(Matcher.equal("host", "c")))).isEmpty();
    }

    private static LateAlert lateAlert(String host, Effect effect) {
        return new LateAlert(Labels.of("alertname", "Full", "host", host), effect, NOW);
    }
}
