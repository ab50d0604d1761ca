package tocsin.server.explain;

import static tocsin.pipeline.DeliveryStatus.time;

import tocsin.duration.DurationText;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.pipeline.DeliveryStatus;
import tocsin.promql.eval.QueryException;
import tocsin.rules.AlertState;
import tocsin.rules.LateData;
import tocsin.rules.RuleAlert;
import tocsin.rules.RuleGroupView;
import tocsin.rules.RuleGroupView.LateAlert;
import tocsin.rules.RuleGroupView.LateAlert.Effect;
import tocsin.rules.RuleGroupView.RuleView;
import tocsin.rules.RuleSpec;
import tocsin.server.explain.RuleReport.State;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Explains one alerting rule. The present comes from replicated rule state, and the past from
/// stored samples.
///
/// @param matchers select the alerts of interest
record RuleDiagnosis(
        RuleSource source,
        RuleGroupView group,
        RuleView rule,
        RuleSpec.Alerting spec,
        List<Matcher> matchers) {
    private record Outcome(State state, String verdict) {}

    /// The rules that could raise matching alerts. Without a matcher for the name, only those that
    /// have such an alert.
    static List<RuleDiagnosis> select(RuleSource source, List<Matcher> matchers)
            throws InterruptedException {
        boolean named =
                matchers.stream().anyMatch(matcher -> matcher.name().equals(Labels.ALERT_NAME));
        var selected = new ArrayList<RuleDiagnosis>();
        for (RuleGroupView group : source.groups()) {
            for (RuleView rule : group.rules()) {
                if (rule.spec() instanceof RuleSpec.Alerting spec
                        && (named
                                ? ConditionAnalysis.mayMatch(matchers, staticLabels(spec))
                                : hasAlert(rule, matchers))) {
                    selected.add(new RuleDiagnosis(source, group, rule, spec, matchers));
                }
            }
        }
        return selected;
    }

    /// An alert that a backlog started or ended counts, although it may no longer be active.
    private static boolean hasAlert(RuleView rule, List<Matcher> matchers) {
        return Stream.concat(
                        rule.alerts().stream().map(RuleAlert::labels),
                        rule.lateAlerts().stream().map(LateAlert::labels))
                .anyMatch(labels -> Matcher.all(matchers, labels));
    }

    private static Labels staticLabels(RuleSpec rule) {
        Labels all = Labels.of(rule.labels());
        return all.filter(name -> !all.get(name).contains("{{"))
                .with(Labels.ALERT_NAME, rule.name());
    }

    RuleReport report(Instant at, boolean isPast, UnaryOperator<String> hosts) {
        Outcome outcome;
        try {
            outcome = isPast ? past(at) : present(at);
        } catch (QueryException | IllegalArgumentException e) {
            outcome = failed(String.valueOf(e.getMessage()));
        }
        String owner =
                group.owner()
                        .filter(_ -> !isPast)
                        .map(found -> hosts.apply(found.member()))
                        .orElse("");
        return new RuleReport(
                spec.name(),
                group.spec().name(),
                group.spec().file(),
                rule.query(),
                owner,
                outcome.state(),
                outcome.verdict());
    }

    private Outcome present(Instant now) {
        if (!rule.lastError().isEmpty()) {
            return failed(rule.lastError());
        }
        Outcome outcome =
                rule.alerts().stream()
                        .filter(alert -> ConditionAnalysis.mayMatch(matchers, alert.labels()))
                        .flatMap(alert -> alert.state().stream())
                        .min(Comparator.comparing(AlertState::activeAt))
                        .map(state ->
                                state instanceof AlertState.Firing firing
                                        ? firing(firing.firedAt())
                                        : pending(state.activeAt()))
                        .orElseGet(() -> inactive(now));
        return withLateSamples(outcome);
    }

    private Outcome past(Instant at) {
        Optional<Outcome> problem =
                rule.history().evaluations().stream()
                        .filter(each ->
                                !each.due().isAfter(at)
                                        && each.due().plus(group.interval()).isAfter(at)
                                        && !each.error().isEmpty())
                        .findFirst()
                        .map(each -> failed(each.error()));
        if (problem.isPresent()) {
            return problem.get();
        }
        String states =
                staticLabels(spec).toMap().entrySet().stream()
                        .map(label -> Matcher.equal(label.getKey(), label.getValue()).toString())
                        .collect(Collectors.joining(",", "ALERTS_FOR_STATE{", "}"));
        Outcome inactive =
                inactive(at); // also reproduces an evaluation error while an alert was active
        return source.query(group.spec(), states, at).stream()
                .filter(each -> ConditionAnalysis.mayMatch(matchers, each.labels()))
                .map(each -> Instant.ofEpochMilli((long) (each.value() * 1_000)))
                .min(Comparator.naturalOrder())
                .map(activeAt ->
                        activeAt.plus(spec.holdFor()).isAfter(at)
                                ? pending(activeAt)
                                : firing(activeAt.plus(spec.holdFor())))
                .orElse(inactive);
    }

    private Outcome inactive(Instant at) {
        List<Matcher> onSeries =
                matchers.stream()
                        .filter(matcher ->
                                !matcher.name().equals(Labels.ALERT_NAME)
                                        && !spec.labels().containsKey(matcher.name()))
                        .toList();
        return new ConditionAnalysis(text -> source.query(group.spec(), text, at), onSeries)
                .whyEmpty(rule.query())
                .map(cause ->
                        new Outcome(
                                cause.noData() ? State.NO_DATA : State.INACTIVE,
                                "Not firing: " + cause.text()))
                .orElseGet(() ->
                        new Outcome(
                                State.INACTIVE,
                                "Not firing: the condition is true, but no evaluation had seen that"
                                        + " by "
                                        + time(at)));
    }

    private Outcome pending(Instant since) {
        return new Outcome(
                State.PENDING,
                "Not firing yet: pending since %s until %s (for: %s)"
                        .formatted(
                                time(since),
                                time(since.plus(spec.holdFor())),
                                DurationText.format(spec.holdFor())));
    }

    private static Outcome firing(Instant since) {
        return new Outcome(State.FIRING, "Firing since " + time(since));
    }

    private static Outcome failed(String error) {
        return new Outcome(State.FAILED, "Rule evaluation failed: " + error);
    }

    private Outcome withLateSamples(Outcome outcome) {
        String verdict =
                outcome.verdict()
                        + note(
                                        Effect.FROM_BACKLOG,
                                        "the last incident was",
                                        "the last incidents of %d alerts were")
                                .map(note ->
                                        "; %s found in a backlog at %s and sent late"
                                                .formatted(note.subject(), note.since()))
                                .orElse("")
                        + note(Effect.WITHDRAWN, "the alert", "%d alerts")
                                .map(note ->
                                        "; %s fired while samples were missing, until they arrived at %s"
                                                .formatted(note.subject(), note.since()))
                                .orElse("");
        String cause = rule.lateData().map(RuleDiagnosis::overdue).orElse("samples are overdue");
        return note(Effect.HELD, "The alert is", "%d alerts are")
                .map(note ->
                        new Outcome(
                                State.LATE,
                                "%s held since %s, because %s; %s"
                                        .formatted(
                                                note.subject(),
                                                note.since(),
                                                cause,
                                                DeliveryStatus.asClause(verdict))))
                .orElseGet(() -> new Outcome(outcome.state(), verdict));
    }

    /// The matching alerts that late samples affected in one way, and the earliest time.
    private record Note(String subject, String since) {}

    private Optional<Note> note(Effect effect, String one, String several) {
        List<Instant> times =
                rule.lateAlerts().stream()
                        .filter(alert ->
                                alert.effect() == effect
                                        && ConditionAnalysis.mayMatch(matchers, alert.labels()))
                        .map(LateAlert::since)
                        .toList();
        String subject = times.size() == 1 ? one : several.formatted(times.size());
        return times.stream()
                .min(Comparator.naturalOrder())
                .map(since -> new Note(subject, time(since)));
    }

    private static String overdue(LateData late) {
        return "%d series %s overdue by up to %s"
                .formatted(
                        late.series(),
                        late.series() == 1 ? "is" : "are",
                        DurationText.format(late.lag().truncatedTo(ChronoUnit.SECONDS)));
    }
}
