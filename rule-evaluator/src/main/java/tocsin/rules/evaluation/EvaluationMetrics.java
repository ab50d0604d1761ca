package tocsin.rules.evaluation;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.core.metrics.SummaryWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.LongSupplier;
import tocsin.promql.DurationSummary;
import tocsin.rules.LateData;
import tocsin.rules.group.Rule;

/// The metrics of rule evaluations, with Prometheus's names where it has an equivalent.
public final class EvaluationMetrics {
  private static final String GROUP = "rule_group";
  private static final double[] BUCKETS = {
    0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30, 60
  };

  private final PrometheusRegistry registry;
  private final LongSupplier nanos;
  private final Counter iterations;
  private final Counter missed;
  private final Counter caughtUp;
  private final Counter withoutInputs;
  private final Counter evaluations;
  private final Counter failures;
  private final Gauge interval;
  private final Gauge rules;
  private final Gauge lastDuration;
  private final Gauge lastRuleDurations;
  private final Gauge lastRestore;
  private final Gauge lastEvaluation;
  private final Gauge lastSamples;
  private final Gauge cycles;
  private final Gauge owned;
  private final Gauge degraded;
  private final Gauge lateSeries;
  private final Gauge inputLag;
  private final Counter unsyncedRestores;
  private final Counter rewoundEvaluations;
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
    iterations = group("iterations_total", "Scheduled group evaluations, including missed ones.");
    missed =
        group(
            "iterations_missed_total",
            "Group evaluations skipped because of a slow evaluation or downtime.");
    caughtUp =
        counter(
            "tocsin_rule_group_iterations_caught_up_total",
            "Missed group evaluations that ran later.");
    withoutInputs =
        counter(
            "tocsin_rule_group_inputs_late_total",
            "Group evaluations that timed out waiting for the groups that record their"
                + " input.");
    evaluations = counter("prometheus_rule_evaluations_total", "Rule evaluations.");
    failures = counter("prometheus_rule_evaluation_failures_total", "Failed rule evaluations.");
    interval = gauge("interval_seconds", "Evaluation interval of the group.");
    rules = gauge("rules", "Number of rules in the group.");
    lastDuration = gauge("last_duration_seconds", "Duration of the group's last evaluation.");
    lastRuleDurations =
        gauge(
            "last_rule_duration_sum_seconds",
            "Sum of the rule durations in the group's last evaluation.");
    lastRestore =
        gauge(
            "last_restore_duration_seconds",
            "Time spent restoring alert state from ALERTS_FOR_STATE.");
    lastEvaluation =
        gauge(
            "last_evaluation_timestamp_seconds",
            "Time at which the group's last evaluation finished.");
    lastSamples =
        gauge("last_evaluation_samples", "Samples returned by the group's last evaluation.");
    owned = groupGauge("tocsin_rule_group_owned", "1 if this member owns the group.");
    degraded =
        groupGauge(
            "tocsin_rule_group_degraded",
            "1 if this member owns the group although it lacks samples that the group" + " reads.");
    lateSeries =
        groupGauge(
            "tocsin_rule_group_late_series",
            "Overdue series that held alerts in the last evaluation, summed over the"
                + " group's rules.");
    inputLag =
        groupGauge(
            "tocsin_rule_group_input_lag_seconds",
            "Longest gap of an overdue series that held an alert in the last"
                + " evaluation; 0 if none did.");
    unsyncedRestores =
        counter(
            "tocsin_rule_group_unsynced_restores_total",
            "Takeovers in which the alert state did not match the last checkpoint.");
    rewoundEvaluations =
        counter(
            "tocsin_rule_deferred_evaluations_total",
            "Rule evaluations that a rewind repeated for late samples.");
    rewindFailures =
        Counter.builder()
            .name("tocsin_rule_rewind_failures_total")
            .help("Repeated rule evaluations that failed, or whose results the store" + " refused.")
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
        summary("prometheus_rule_evaluation_duration_seconds", "Duration of rule evaluations.");
    groupDuration =
        summary("prometheus_rule_group_duration_seconds", "Duration of group evaluations.");
    ruleDurations =
        histogram(
            "prometheus_rule_evaluation_duration_histogram_seconds",
            "Duration of rule evaluations.");
    groupDurations =
        histogram(
            "prometheus_rule_group_duration_histogram_seconds", "Duration of group evaluations.");
  }

  public PrometheusRegistry registry() {
    return registry;
  }

  private Counter group(String name, String help) {
    return counter("prometheus_rule_group_" + name, help);
  }

  private Counter counter(String name, String help) {
    return Counter.builder().name(name).help(help).labelNames(GROUP).register(registry);
  }

  private Gauge gauge(String name, String help) {
    return groupGauge("prometheus_rule_group_" + name, help);
  }

  private Gauge groupGauge(String name, String help) {
    return Gauge.builder().name(name).help(help).labelNames(GROUP).register(registry);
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
    return Histogram.builder().name(name).help(help).classicUpperBounds(BUCKETS).register(registry);
  }

  public void groupStarted(String group, Duration every, int count) {
    interval.labelValues(group).set(seconds(every));
    rules.labelValues(group).set(count);
    lastRestore.labelValues(group).set(0);
    for (Counter counter : counters()) {
      counter.labelValues(group).inc(0);
    }
  }

  public void groupStopped(String group) {
    for (Gauge gauge :
        List.of(
            interval,
            rules,
            lastDuration,
            lastRuleDurations,
            lastRestore,
            lastEvaluation,
            lastSamples,
            owned,
            degraded,
            lateSeries,
            inputLag)) {
      gauge.remove(group);
    }
    for (Counter counter : counters()) {
      counter.remove(group);
    }
  }

  private List<Counter> counters() {
    return List.of(
        iterations,
        missed,
        caughtUp,
        withoutInputs,
        evaluations,
        failures,
        unsyncedRestores,
        rewoundEvaluations);
  }

  public void iterations(String group, long due, long skipped) {
    iterations.labelValues(group).inc(due);
    missed.labelValues(group).inc(skipped);
  }

  public void caughtUp(String group) {
    iterations.labelValues(group).inc();
    caughtUp.labelValues(group).inc();
  }

  public void inputWaitTimedOut(String group) {
    withoutInputs.labelValues(group).inc();
  }

  public void cycles(int count) {
    cycles.set(count);
  }

  void groupEvaluated(String group, Duration took, Instant at) {
    lastDuration.labelValues(group).set(seconds(took));
    lastEvaluation.labelValues(group).set(at.toEpochMilli() / 1e3);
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
    lastRuleDurations.labelValues(group).set(sum);
    lastSamples.labelValues(group).set((double) samples);
    List<LateData> late = of.stream().flatMap(rule -> rule.state().lateData().stream()).toList();
    lateSeries.labelValues(group).set(late.stream().mapToInt(LateData::series).sum());
    inputLag
        .labelValues(group)
        .set(late.stream().mapToDouble(data -> seconds(data.lag())).max().orElse(0));
  }

  public void ownership(String group, boolean isOwner, boolean isDegraded) {
    owned.labelValues(group).set(isOwner ? 1 : 0);
    degraded.labelValues(group).set(isDegraded ? 1 : 0);
  }

  public void movedForLoad() {
    moved.inc();
  }

  public void takenFromStalledOwner() {
    takenOver.inc();
  }

  public void restoredWithoutSync(String group) {
    unsyncedRestores.labelValues(group).inc();
  }

  void rewindFailed() {
    rewindFailures.inc();
  }

  void missedIncidents(int count) {
    missedIncidents.inc(count);
  }

  public void rewound(String group, int evaluations) {
    rewoundEvaluations.labelValues(group).inc(evaluations);
  }

  public void restored(String group, Duration took) {
    lastRestore.labelValues(group).inc(seconds(took));
  }

  public void ruleEvaluated(String group) {
    evaluations.labelValues(group).inc();
  }

  public void ruleFailed(String group) {
    failures.labelValues(group).inc();
  }

  void ruleTook(Duration took) {
    ruleDuration.observe(took.toNanos());
    ruleDurations.observe(seconds(took));
  }

  private static double seconds(Duration duration) {
    return duration.toNanos() / 1e9;
  }
}
