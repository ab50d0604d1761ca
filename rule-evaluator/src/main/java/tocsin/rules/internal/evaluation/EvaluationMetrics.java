package tocsin.rules.internal.evaluation;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.core.metrics.SummaryWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;

import tocsin.promql.internal.DurationSummary;
import tocsin.rules.LateData;
import tocsin.rules.internal.evaluation.GroupSeries.Metric;
import tocsin.rules.internal.group.Rule;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.DoubleBinaryOperator;
import java.util.function.LongSupplier;

/// The metrics of rule evaluations, with Prometheus's names where it has an equivalent.
public final class EvaluationMetrics {
    private static final double[] BUCKETS = {
        0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30, 60
    };

    private final PrometheusRegistry registry;
    private final LongSupplier nanos;
    private final GroupSeries series;
    private final Metric iterations;
    private final Metric missed;
    private final Metric caughtUp;
    private final Metric withoutInputs;
    private final Metric evaluations;
    private final Metric failures;
    private final Metric interval;
    private final Metric rules;
    private final Metric lastDuration;
    private final Metric lastRuleDurations;
    private final Metric lastRestore;
    private final Metric lastEvaluation;
    private final Metric lastSamples;
    private final Gauge cycles;
    private final Metric owned;
    private final Metric degraded;
    private final Metric lateSeries;
    private final Metric inputLag;
    private final Metric unsyncedRestores;
    private final Metric rewoundEvaluations;
    private final Counter rewindFailures;
    private final Counter missedIncidents;
    private final Counter moved;
    private final Counter takenOver;
    private final DurationSummary ruleDuration;
    private final DurationSummary groupDuration;
    private final Histogram ruleDurations;
    private final Histogram groupDurations;

    EvaluationMetrics(PrometheusRegistry registry, LongSupplier nanos) {
        this.nanos = nanos;
        this.registry = registry;
        series = new GroupSeries(registry);
        iterations =
                group("iterations_total", "Scheduled group evaluations, including missed ones.");
        missed =
                group(
                        "iterations_missed_total",
                        "Group evaluations skipped because of a slow evaluation or downtime.");
        caughtUp =
                series.counter(
                        "tocsin_rule_group_iterations_caught_up_total",
                        "Missed group evaluations that ran later.");
        withoutInputs =
                series.counter(
                        "tocsin_rule_group_inputs_late_total",
                        "Group evaluations that timed out waiting for the groups that record their"
                                + " input.");
        evaluations = series.counter("prometheus_rule_evaluations_total", "Rule evaluations.");
        failures =
                series.counter(
                        "prometheus_rule_evaluation_failures_total", "Failed rule evaluations.");
        interval = gauge("interval_seconds", "Evaluation interval of the group.", Math::max);
        rules = gauge("rules", "Number of rules in the group.", Double::sum);
        lastDuration =
                gauge(
                        "last_duration_seconds",
                        "Duration of the group's last evaluation.",
                        Math::max);
        lastRuleDurations =
                gauge(
                        "last_rule_duration_sum_seconds",
                        "Sum of the rule durations in the group's last evaluation.",
                        Double::sum);
        lastRestore =
                series.gauge(
                        "prometheus_rule_group_last_restore_duration_seconds",
                        "Time spent restoring alert state from ALERTS_FOR_STATE.",
                        Math::max,
                        Double::sum);
        lastEvaluation =
                gauge(
                        "last_evaluation_timestamp_seconds",
                        "Time at which the group's last evaluation finished.",
                        Math::min);
        lastSamples =
                gauge(
                        "last_evaluation_samples",
                        "Samples returned by the group's last evaluation.",
                        Double::sum);
        owned =
                series.gauge(
                        "tocsin_rule_group_owned", "1 if this member owns the group.", Double::sum);
        degraded =
                series.gauge(
                        "tocsin_rule_group_degraded",
                        "1 if this member owns the group although it lacks samples that the group"
                                + " reads.",
                        Double::sum);
        lateSeries =
                series.gauge(
                        "tocsin_rule_group_late_series",
                        "Overdue series that held alerts in the last evaluation, summed over the"
                                + " group's rules.",
                        Double::sum);
        inputLag =
                series.gauge(
                        "tocsin_rule_group_input_lag_seconds",
                        "Longest gap of an overdue series that held an alert in the last"
                                + " evaluation; 0 if none did.",
                        Math::max);
        unsyncedRestores =
                series.counter(
                        "tocsin_rule_group_unsynced_restores_total",
                        "Takeovers in which the alert state did not match the last checkpoint.");
        rewoundEvaluations =
                series.counter(
                        "tocsin_rule_deferred_evaluations_total",
                        "Rule evaluations that a rewind repeated for late samples.");
        rewindFailures =
                Counter.builder()
                        .name("tocsin_rule_rewind_failures_total")
                        .help(
                                "Repeated rule evaluations that failed, or whose results the store"
                                        + " refused.")
                        .register(registry);
        missedIncidents =
                Counter.builder()
                        .name("tocsin_rule_missed_incidents_total")
                        .help(
                                "Incidents that were sent after they had ended, from a backlog or"
                                        + " missed evaluations.")
                        .register(registry);
        moved =
                Counter.builder()
                        .name("tocsin_rule_groups_moved_total")
                        .help("Rule groups moved to a less loaded member.")
                        .register(registry);
        takenOver =
                Counter.builder()
                        .name("tocsin_rule_groups_taken_over_total")
                        .help("Rule groups taken over from a stalled owner.")
                        .register(registry);
        cycles =
                Gauge.builder()
                        .name("tocsin_rule_group_cycles")
                        .help("Dependency cycles between rule groups.")
                        .register(registry);
        ruleDuration =
                summary(
                        "prometheus_rule_evaluation_duration_seconds",
                        "Duration of rule evaluations.");
        groupDuration =
                summary("prometheus_rule_group_duration_seconds", "Duration of group evaluations.");
        ruleDurations =
                histogram(
                        "prometheus_rule_evaluation_duration_histogram_seconds",
                        "Duration of rule evaluations.");
        groupDurations =
                histogram(
                        "prometheus_rule_group_duration_histogram_seconds",
                        "Duration of group evaluations.");
    }

    public PrometheusRegistry registry() {
        return registry;
    }

    private Metric group(String name, String help) {
        return series.counter("prometheus_rule_group_" + name, help);
    }

    private Metric gauge(String name, String help, DoubleBinaryOperator ofCopies) {
        return series.gauge("prometheus_rule_group_" + name, help, ofCopies);
    }

    private DurationSummary summary(String name, String help) {
        var summary = new DurationSummary(nanos, 0.01, 0.05, 0.5, 0.9, 0.99);
        SummaryWithCallback.builder()
                .name(name)
                .help(help)
                .callback(summary::report)
                .register(registry);
        return summary;
    }

    private Histogram histogram(String name, String help) {
        return Histogram.builder()
                .name(name)
                .help(help)
                .classicUpperBounds(BUCKETS)
                .register(registry);
    }

    public void groupStarted(String group, Duration every, int count) {
        series.started(group);
        interval.record(group, seconds(every));
        rules.record(group, count);
        lastRestore.record(group, 0);
    }

    public void groupStopped(String group) {
        series.stopped(group);
    }

    public void iterations(String group, long due, long skipped) {
        iterations.record(group, (double) due);
        missed.record(group, (double) skipped);
    }

    public void caughtUp(String group) {
        iterations.record(group, 1);
        caughtUp.record(group, 1);
    }

    public void inputWaitTimedOut(String group) {
        withoutInputs.record(group, 1);
    }

    public void cycles(int count) {
        cycles.set(count);
    }

    void groupEvaluated(String group, Duration took, Instant at) {
        lastDuration.record(group, seconds(took));
        lastEvaluation.record(group, at.toEpochMilli() / 1e3);
        groupDuration.observe(took.toNanos());
        groupDurations.observe(seconds(took));
    }

    void groupResults(String group, List<Rule> of) {
        double sum = 0;
        long samples = 0;
        for (Rule rule : of) {
            sum += seconds(rule.state().lastDuration());
            samples += rule.state().lastSeries();
        }
        lastRuleDurations.record(group, sum);
        lastSamples.record(group, (double) samples);
        List<LateData> late =
                of.stream().flatMap(rule -> rule.state().lateData().stream()).toList();
        lateSeries.record(group, late.stream().mapToInt(LateData::series).sum());
        inputLag.record(
                group, late.stream().mapToDouble(data -> seconds(data.lag())).max().orElse(0));
    }

    public void ownership(String group, boolean isOwner, boolean isDegraded) {
        owned.record(group, isOwner ? 1 : 0);
        degraded.record(group, isDegraded ? 1 : 0);
    }

    public void movedForLoad() {
        moved.inc();
    }

    public void takenFromStalledOwner() {
        takenOver.inc();
    }

    public void restoredWithoutSync(String group) {
        unsyncedRestores.record(group, 1);
    }

    void rewindFailed() {
        rewindFailures.inc();
    }

    void missedIncidents(int count) {
        missedIncidents.inc(count);
    }

    public void rewound(String group, int evaluations) {
        rewoundEvaluations.record(group, evaluations);
    }

    public void restored(String group, Duration took) {
        lastRestore.record(group, seconds(took));
    }

    void ruleEvaluated(String group) {
        evaluations.record(group, 1);
    }

    void ruleFailed(String group) {
        failures.record(group, 1);
    }

    void ruleTook(Duration took) {
        ruleDuration.observe(took.toNanos());
        ruleDurations.observe(seconds(took));
    }

    private static double seconds(Duration duration) {
        return duration.toNanos() / 1e9;
    }
}
