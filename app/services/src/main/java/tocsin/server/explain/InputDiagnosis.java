package tocsin.server.explain;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tocsin.duration.DurationText;
import tocsin.history.Rejection;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.labels.Quoting;
import tocsin.labels.Scope;
import tocsin.promql.ast.Expr;
import tocsin.promql.eval.QueryException;
import tocsin.reason.Reason;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleGroupView;
import tocsin.rules.RuleSpec;
import tocsin.rules.group.SourceGroups;

/// Explains why a rule's expression has no result. It follows an empty selector to the recording
/// rule, the rejected samples or the failed reload behind it.
record InputDiagnosis(
    RuleSource source,
    List<RuleGroupView> groups,
    RejectionSearch rejections,
    LoadFailures loads,
    AbsentRules absent,
    ConfigDifferences differences) {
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
              return metric
                  .filter(name -> followed.size() < MAX_DEPTH && followed.add(name))
                  .flatMap(name -> recorded(name, group, seen, matchers, followed))
                  .or(() ->
                      seen.reason() == Reason.SERIES_MISSING
                          ? metric.flatMap(loads::recordingRule)
                          : Optional.empty())
                  .or(() -> metric.flatMap(name -> absent.recordingRule(name, group)))
                  .or(() -> behind(group, selector, seen, data))
                  .or(() -> outsideScope(group, selector, seen))
                  .or(() ->
                      rejections.samples(
                          selector,
                          each -> data.isOfInterest(each.labels()) && isOfSource(group, each),
                          data.lastSeen(selector).last()))
                  .map(cause ->
                      cause.reason() == Reason.SAMPLES_BEHIND ? cause : cause.and(seen.text()))
                  .orElseGet(() ->
                      new SimilarSeries(source, group, rejections.at()).explain(selector, seen));
            })
        .whyEmpty(expression);
  }

  /// Reports a series that seems to have stopped, although its samples still arrive.
  private Optional<Cause> behind(
      RuleGroupSpec group, Expr.VectorSelector selector, Cause seen, LiveData data) {
    if (seen.reason() != Reason.SERIES_STOPPED) {
      return Optional.empty();
    }
    Instant at = rejections.at();
    Duration window =
        Duration.between(data.lastSeen(selector).last().orElse(data.now()), data.now());
    return late(group, selector)
        .filter(each ->
            data.isOfInterest(each.series())
                && each.isContinuous()
                && each.goesOnAt(at)
                && !each.oldest().isAfter(at))
        // Otherwise most of the gap has passed since they stopped to arrive.
        .filter(
            each -> each.lag().minus(source.offset(group)).multipliedBy(2).compareTo(window) > 0)
        .findFirst()
        .map(each ->
            new Cause(
                Reason.SAMPLES_BEHIND,
                "samples of %s still arrive, but %s late, which is too old for the rule; correct the sender's clock or lag, or give the group a query_offset above that"
                    .formatted(
                        LiveData.print(selector),
                        DurationText.format(
                            Duration.ofSeconds(Math.round(each.lag().toMillis() / 1e4) * 10)))));
  }

  /// The series of a selector that are known to have got samples late.
  Stream<LateArrivals.Episode> late(RuleGroupSpec group, Expr.VectorSelector selector) {
    return Expressions.metric(selector).stream()
        .flatMap(metric -> source.late(group, metric, selector.matchers()).stream());
  }

  /// Reports a selector of a team's rule that has series, but none of that team.
  private Optional<Cause> outsideScope(
      RuleGroupSpec group, Expr.VectorSelector selector, Cause seen) {
    Scope scope = group.scope().orElse(null);
    if (scope == null
        || !SourceGroups.sourceOf(group).isEmpty()
        || (seen.reason() != Reason.SERIES_MISSING && seen.reason() != Reason.LABEL_MISMATCH)) {
      return Optional.empty();
    }
    List<Matcher> own =
        selector.matchers().stream().filter(each -> !each.equals(scope.matcher())).toList();
    String plain = LiveData.plain(selector.name(), own);
    List<Labels> teams =
        new LiveData(text -> source.queryBeyondScope(group, text, rejections.at()), List.of())
                .probe("group by (%s) (%s)".formatted(Quoting.quote(scope.label()), plain))
                .orElse(List.of())
                .stream()
                .map(RuleSource.Value::labels)
                .sorted()
                .toList();
    if (teams.isEmpty() || teams.stream().anyMatch(scope::contains)) {
      return Optional.empty();
    }
    Labels example = teams.getFirst();

    return Optional.of(
        new Cause(
            Reason.OUTSIDE_SCOPE,
            "%s has series, but only outside the rule's scope %s, for example %s"
                .formatted(
                    plain,
                    scope,
                    example.isEmpty() ? "without the label " + scope.label() : "with " + example)));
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
            && SourceGroups.overlap(group.spec(), reader)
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
    return seen.reason() == Reason.SERIES_MISSING
        ? Optional.of(
            new Cause(
                Reason.NOT_EVALUATED,
                "the recording rule "
                    + metric
                    + " has a result, but has not written it to this storage"))
        : Optional.empty();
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
        return whyEmpty(group, RuleDiagnosis.expression(group, rule), matchers, followed)
            .map(cause ->
                new Cause(
                    cause.isNoData() ? cause.reason() : Reason.RECORDING_RULE_EMPTY,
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
                            && isOfSource(group, each)
                            && stillMatters(each, data),
                    since)
                .stream())
        .distinct()
        .toList();
  }

  private static boolean isOfSource(RuleGroupSpec group, Rejection rejection) {
    return SourceGroups.mayHold(SourceGroups.sourceOf(group), rejection.labels());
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
