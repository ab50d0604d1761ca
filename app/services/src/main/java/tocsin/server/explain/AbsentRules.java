package tocsin.server.explain;

import static tocsin.pipeline.DeliveryStatus.time;

import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tocsin.history.Event;
import tocsin.history.EventQuery;
import tocsin.history.EventStore;
import tocsin.history.Rejection;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.labels.Scope;
import tocsin.reason.Reason;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleGroupView;
import tocsin.rules.RuleSpec;
import tocsin.server.rulenames.RuleName;

/// Explains a rule that is not loaded: a team's file with it was rejected, an upload of it was
/// refused, a change removed it, or it is written where it has no effect.
///
/// @param at later changes are ignored
record AbsentRules(
    RuleSource source,
    List<RuleGroupView> groups,
    EventStore history,
    FileDifference.Report files,
    Instant at) {
  private static final int MAX_READ = 5_000;

  /// @param labels the rule's name, its file and its team
  private record Absence(Labels labels, Cause cause) {}

  /// The alerting rules with a matching name that were in force or were meant to be.
  Stream<RuleReport> rules(List<Matcher> matchers) {
    List<Matcher> onName =
        matchers.stream().filter(each -> each.name().equals(Labels.ALERT_NAME)).toList();
    if (onName.isEmpty()) {
      return Stream.empty();
    }
    Set<Labels> seen = new HashSet<>();
    Stream<RuleReport> absent =
        absences(Labels.ALERT_NAME, onName)
            .filter(each -> mayMatch(matchers, each.labels()))
            .filter(each -> seen.add(each.labels().without(Set.of(RuleChangeRecorder.FILE))))
            .filter(each -> !isLoaded(each.labels()))
            .map(each ->
                RuleReport.notLoaded(
                    each.labels().get(Labels.ALERT_NAME),
                    each.labels().get(RuleChangeRecorder.FILE),
                    each.cause()));
    return Stream.of(absent, recordedInstead(onName), withoutSource(matchers))
        .flatMap(reports -> reports);
  }

  /// The matching rules of `per_source` that do not run for the matching series.
  private Stream<RuleReport> withoutSource(List<Matcher> matchers) {
    var causes = new SourceCauses(source, groups, matchers);
    return source.perSource().entrySet().stream()
        .flatMap(written ->
            written.getKey().rules().stream()
                .filter(rule ->
                    rule instanceof RuleSpec.Alerting
                        && LiveData.mayMatch(matchers, RuleDiagnosis.staticLabels(rule)))
                .flatMap(rule ->
                    causes
                        .notEvaluated(written.getKey(), written.getValue(), rule, at)
                        .map(cause ->
                            RuleReport.notLoaded(rule.name(), written.getKey().file(), cause))
                        .stream()));
  }

  private static boolean mayMatch(List<Matcher> matchers, Labels labels) {
    return LiveData.mayMatch(
        matchers, labels.without(Set.of(RuleChangeRecorder.FILE, RuleChangeRecorder.MARK.name(0))));
  }

  /// Another team's rule of the same name does not replace it.
  private boolean isLoaded(Labels rule) {
    return groups.stream()
        .map(RuleGroupView::spec)
        .filter(group -> group.scope().map(team -> team.contains(rule)).orElse(true))
        .flatMap(group -> group.rules().stream())
        .map(RuleName::of)
        .anyMatch(new RuleName(rule.get(Labels.ALERT_NAME), true)::equals);
  }

  private Stream<RuleReport> recordedInstead(List<Matcher> onName) {
    String name = Expressions.required(onName, Labels.ALERT_NAME).orElse("");
    var cause =
        new Cause(Reason.RULE_MISTAKE, name + " is a recording rule, which raises no alerts");
    if (isLoaded(Labels.of(Labels.ALERT_NAME, name))) {
      return Stream.empty();
    }
    return groups.stream()
        .map(RuleGroupView::spec)
        .filter(group ->
            group.rules().stream()
                .anyMatch(rule -> rule instanceof RuleSpec.Recording && rule.name().equals(name)))
        .limit(1)
        .map(group -> RuleReport.notLoaded(name, group.file(), cause));
  }

  /// Why a recording rule that a group could read is not in force, if one was or was meant to be.
  Optional<Cause> recordingRule(String metric, RuleGroupSpec reader) {
    var rule = new RuleName(metric, false);
    boolean loaded =
        groups.stream()
            .map(RuleGroupView::spec)
            .filter(group -> group.scope().isEmpty() || group.isWithin(reader.scope()))
            .flatMap(group -> group.rules().stream())
            .anyMatch(each -> RuleName.of(each).equals(rule));
    return loaded
        ? Optional.empty()
        : absences(Labels.METRIC_NAME, List.of(Matcher.equal(Labels.METRIC_NAME, metric)))
            .filter(each -> isReadable(each.labels(), reader.scope()))
            .map(Absence::cause)
            .findFirst();
  }

  private static boolean isReadable(Labels rule, Optional<Scope> reader) {
    return reader.map(team -> !rule.has(team.label()) || team.contains(rule)).orElse(true);
  }

  /// The present files and standing rejections first, and then the history, newest first.
  private Stream<Absence> absences(String nameLabel, List<Matcher> onName) {
    return Stream.of(written(nameLabel, onName), rejected(), recorded(nameLabel, onName))
        .flatMap(each -> each)
        .filter(each -> each.labels().has(nameLabel) && Matcher.all(onName, each.labels()));
  }

  private Stream<Absence> written(String nameLabel, List<Matcher> onName) {
    return files.differences().stream()
        .flatMap(each ->
            each
                .rule()
                .map(rule ->
                    new Absence(
                        RuleChangeRecorder.labels(rule, each.team(), each.file()), each.cause()))
                .stream())
        .filter(each -> Matcher.all(onName, each.labels()))
        .map(each ->
            recorded(nameLabel, onName)
                .filter(change -> change.labels().equals(each.labels()))
                .findFirst()
                .filter(change -> change.cause().reason() == each.cause().reason())
                .map(change -> new Absence(each.labels(), each.cause().and(change.cause().text())))
                .orElse(each));
  }

  private Stream<Absence> rejected() {
    return source.rejectedRules().stream()
        .filter(file -> !file.since().isAfter(at))
        .flatMap(file ->
            RuleName.in(file.text())
                .map(rule ->
                    new Absence(
                        RuleChangeRecorder.labels(rule, file.scope(), file.name()),
                        new Cause(
                            Reason.RELOAD_FAILED,
                            "the rule %s is not loaded, because %s"
                                .formatted(rule.name(), file.clause())))));
  }

  private Stream<Absence> recorded(String nameLabel, List<Matcher> onName) {
    Labels mark = RuleChangeRecorder.MARK;
    EventQuery all =
        EventQuery.ALL
            .kinds(Event.Kind.REFUSED::equals)
            .label(mark.name(0), mark.value(0))
            .before(at.plusNanos(1));
    return history
        .newest(
            Expressions.required(onName, nameLabel)
                .map(name -> all.label(nameLabel, name))
                .orElse(all))
        .limit(MAX_READ)
        .flatMap(each -> Rejection.of(each.event()).stream())
        .filter(each ->
            !each.isOfAlerts() && !each.isOfSamples() && each.reason() != Reason.CONFIG_CHANGED)
        .map(each ->
            new Absence(
                each.labels(),
                new Cause(each.reason(), "at " + time(each.at()) + " " + each.message())));
  }
}
