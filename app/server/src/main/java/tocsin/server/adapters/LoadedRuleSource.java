package tocsin.server.adapters;

import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.labels.Scope;
import tocsin.promql.maths.GoNumber;
import tocsin.reason.Reason;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleGroupView;
import tocsin.rules.RuleMemberView;
import tocsin.server.api.tocsin.ScopedRuleStatus;
import tocsin.server.explain.Cause;
import tocsin.server.explain.RuleSource;
import tocsin.server.explain.ScopeNotes;
import tocsin.server.http.RequestScope;
import tocsin.server.member.configuration.ActiveConfiguration;
import tocsin.server.member.rules.RuleAlertSink;
import tocsin.server.storages.ConsoleQueries;
import tocsin.server.teams.TeamConfigs;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// Gives explanations the running rules that are in the request's scope. Their queries run as
/// ad-hoc queries, so they cannot delay an evaluation.
public record LoadedRuleSource(
        ScopedRuleStatus rules, ConsoleQueries queries, ActiveConfiguration config)
        implements RuleSource {
    private static final int MAX_REJECTIONS = 3;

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

    /// A reader with a scope also learns of its rejected files, whose rules and routes may be
    /// missing.
    @Override
    public List<Cause> teamNotes(List<Labels> alerts) {
        TeamConfigs.InForce teams = config.teams().inForce();
        Optional<Scope> scope = RequestScope.current();
        Stream<Cause> rejected =
                teams.rejections().stream()
                        .filter(each ->
                                scope.isPresent()
                                        && each.owner().filter(scope.get()::includes).isPresent())
                        .limit(MAX_REJECTIONS)
                        .map(each ->
                                new Cause(
                                        Reason.RELOAD_FAILED,
                                        "%s was rejected, so %s: %s"
                                                .formatted(
                                                        each.id(),
                                                        each.lastValidRuns()
                                                                ? "its last valid version is in"
                                                                        + " force"
                                                                : "none of it is in force",
                                                        each.reason()
                                                                .lines()
                                                                .findFirst()
                                                                .orElse(""))));
        return Stream.concat(
                        ScopeNotes.of(
                                alerts, scope.map(teams::fragments).orElseGet(teams::fragments))
                                .stream(),
                        rejected)
                .toList();
    }

    @Override
    public boolean routesAlerts() {
        return config.own().outgoing().alerting().ownPipeline();
    }

    @Override
    public Optional<Labels> relabel(Labels alert) {
        Instant any = Instant.EPOCH;
        return RuleAlertSink.labelled(
                        config.own(),
                        List.of(new Alert(alert, Labels.EMPTY, any, any, any, "", false)))
                .stream()
                .map(Alert::labels)
                .findFirst();
    }
}
