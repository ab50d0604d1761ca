package tocsin.server.explain;

import tocsin.history.internal.Rejection;
import tocsin.labels.Matcher;
import tocsin.promql.eval.QueryException;
import tocsin.reason.Reason;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleGroupView;
import tocsin.rules.RuleSpec;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Explains why a rule's expression has no result. It follows an empty selector to the recording
/// rule, the rejected samples or the failed reload behind it.
record InputDiagnosis(
        RuleSource source,
        List<RuleGroupView> groups,
        RejectionSearch rejections,
        LoadFailures loads) {
    private static final int MAX_DEPTH = 3;
    private static final int MAX_SELECTORS = 10;

    /// Empty if the expression has a result.
    Optional<Cause> whyEmpty(RuleGroupSpec group, String expression, List<Matcher> matchers) {
        return whyEmpty(group, expression, matchers, new HashSet<>());
    }

    /// @param followed the recorded metrics that have been followed, which may form a cycle
    private Optional<Cause> whyEmpty(
            RuleGroupSpec group, String expression, List<Matcher> matchers, Set<String> followed) {
        var data = new LiveData(text -> source.query(group, text, rejections.at()), matchers);
        return new ConditionAnalysis(
                        data,
                        (selector, seen) -> {
                            Optional<String> metric = Expressions.metric(selector);
                            return metric.filter(name ->
                                            followed.size() < MAX_DEPTH && followed.add(name))
                                    .flatMap(
                                            name -> recorded(name, group, seen, matchers, followed))
                                    .or(() ->
                                            metric.filter(_ ->
                                                            seen.reason() == Reason.SERIES_MISSING)
                                                    .flatMap(loads::recordingRule))
                                    .or(() ->
                                            rejections.samples(
                                                    selector,
                                                    each -> data.isOfInterest(each.labels()),
                                                    data.lastSeen(selector).last()))
                                    .map(cause -> cause.and(seen.text()))
                                    .orElse(seen);
                        })
                .whyEmpty(expression);
    }

    private Optional<Cause> recorded(
            String metric,
            RuleGroupSpec reader,
            Cause seen,
            List<Matcher> matchers,
            Set<String> followed) {
        var causes = new ArrayList<Optional<Cause>>();
        for (RuleGroupView group : groups) {
            for (RuleGroupView.RuleView rule : group.rules()) {
                if (rule.spec() instanceof RuleSpec.Recording
                        && rule.spec().name().equals(metric)
                        && (group.spec().scope().isEmpty() || group.spec().isWithin(reader.scope()))
                        && causes.size() < MAX_DEPTH) {
                    causes.add(recorded(group.spec(), rule, matchers, followed));
                }
            }
        }
        if (causes.isEmpty()) {
            followed.remove(metric);
        }
        if (causes.stream().allMatch(Optional::isPresent)) {
            return causes.stream().flatMap(Optional::stream).findFirst();
        }
        return Optional.of(
                        new Cause(
                                Reason.NOT_EVALUATED,
                                "the recording rule "
                                        + metric
                                        + " has a result, but has not written it to this storage"))
                .filter(_ -> seen.reason() == Reason.SERIES_MISSING);
    }

    private Optional<Cause> recorded(
            RuleGroupSpec group,
            RuleGroupView.RuleView rule,
            List<Matcher> matchers,
            Set<String> followed) {
        String subject = "the recording rule " + rule.spec().name();
        String error = rule.lastError();
        try {
            if (error.isEmpty()) {
                return whyEmpty(group, rule.query(), matchers, followed)
                        .map(cause ->
                                new Cause(
                                        cause.isNoData()
                                                ? cause.reason()
                                                : Reason.RECORDING_RULE_EMPTY,
                                        subject + " has no result, because " + cause.text()));
            }
        } catch (QueryException e) {
            error = String.valueOf(e.getMessage());
        }
        return Optional.of(new Cause(Reason.RECORDING_RULE_EMPTY, subject + " fails: " + error));
    }

    /// Recent rejections of samples that an expression reads, which may have changed its result.
    List<Cause> rejectedInput(RuleGroupSpec group, String expression, List<Matcher> matchers) {
        var data = new LiveData(text -> source.query(group, text, rejections.at()), matchers);
        Optional<Instant> since = Optional.of(rejections.at().minus(RejectionSearch.RECENT));
        return Expressions.parse(expression).stream()
                .flatMap(Expressions::selectors)
                .limit(MAX_SELECTORS)
                .flatMap(selector ->
                        rejections
                                .samples(
                                        selector,
                                        each ->
                                                data.isOfInterest(each.labels())
                                                        && stillMatters(each, data),
                                        since)
                                .stream())
                .distinct()
                .toList();
    }

    /// The standby may merely have been the first to send a new series.
    private static boolean stillMatters(Rejection rejection, LiveData data) {
        if (rejection.reason() != Reason.HA_STANDBY) {
            return true;
        }
        var exact = new ArrayList<Matcher>();
        rejection.labels().forEachLabel((name, value) -> exact.add(Matcher.equal(name, value)));
        return rejection.exact()
                && data.queries() < MAX_SELECTORS
                && data.probe(LiveData.plain("", exact)).filter(List::isEmpty).isPresent();
    }
}
