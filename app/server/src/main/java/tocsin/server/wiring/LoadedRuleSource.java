package tocsin.server.wiring;

import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.promql.maths.GoNumber;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleGroupView;
import tocsin.rules.RuleMemberView;
import tocsin.server.explain.RuleSource;
import tocsin.server.reload.ConfigPart;
import tocsin.server.storages.ConsoleQueries;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// Gives explanations the running rules. Their queries run as ad-hoc queries, so they cannot delay
/// an evaluation.
record LoadedRuleSource(
        RulesPart rules, ConsoleQueries queries, ConfigPart config, AlertmanagersPart alertmanagers)
        implements RuleSource {
    @Override
    public List<RuleGroupView> groups() throws InterruptedException {
        return rules.groups();
    }

    @Override
    public List<RuleSource.Value> query(RuleGroupSpec group, String expression, Instant at) {
        Duration offset = group.queryOffset().orElse(config.own().evaluation().queryOffset());
        return queries.readBy(group).instant(expression, at.minus(offset)).series().stream()
                .map(series ->
                        new RuleSource.Value(
                                series.labels(),
                                Objects.requireNonNullElse(
                                        GoNumber.parse(series.points().getLast().value()),
                                        Double.NaN),
                                series.points().stream()
                                        .map(point -> Instant.ofEpochMilli(point.millis()))
                                        .toList()))
                .toList();
    }

    @Override
    public boolean isShadowed(RuleGroupSpec group) {
        return config.own().shadowRules().filter(all -> all.isShadow(group)).isPresent();
    }

    @Override
    public List<RuleMemberView> members() {
        return rules.members();
    }

    @Override
    public boolean routesAlerts() {
        return alertmanagers.handsToOwnPipeline();
    }

    @Override
    public Optional<Labels> relabel(Labels alert) {
        Instant any = Instant.EPOCH;
        return alertmanagers
                .labelled(List.of(new Alert(alert, Labels.EMPTY, any, any, any, "", false)))
                .stream()
                .map(Alert::labels)
                .findFirst();
    }
}
