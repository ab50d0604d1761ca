package tocsin.server.wiring;

import tocsin.promql.maths.GoNumber;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleGroupView;
import tocsin.server.explain.RuleSource;
import tocsin.server.reload.ConfigPart;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;

/// Gives explanations the running rules. Their queries run as ad-hoc queries, so they cannot delay
/// an evaluation.
record LoadedRuleSource(RulesPart rules, tocsin.server.ui.graph.Queries queries, ConfigPart config)
        implements RuleSource {
    @Override
    public List<RuleGroupView> groups() throws InterruptedException {
        return rules.groups();
    }

    @Override
    public List<RuleSource.Value> query(RuleGroupSpec group, String expression, Instant at) {
        Duration offset = group.queryOffset().orElse(config.own().evaluation().queryOffset());
        return queries
                .storage(queries.storageOf(group))
                .instant(expression, at.minus(offset))
                .series()
                .stream()
                .map(series ->
                        new RuleSource.Value(
                                series.labels(),
                                Objects.requireNonNullElse(
                                        GoNumber.parse(series.points().getLast().value()),
                                        Double.NaN)))
                .toList();
    }
}
