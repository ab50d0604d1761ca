package tocsin.server.explain;

import static tocsin.pipeline.DeliveryStatus.time;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.history.Event;
import tocsin.history.EventQuery;
import tocsin.history.EventStore;
import tocsin.history.Rejection;
import tocsin.labels.Labels;
import tocsin.labels.Scope;
import tocsin.reason.Reason;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleSpec;
import tocsin.rules.group.SourceGroups;
import tocsin.server.explain.path.PathLine;
import tocsin.server.explain.path.ShortForms;
import tocsin.server.explain.path.Stage;
import tocsin.server.rulenames.RuleName;

/// Says how the running configuration differs from the files, and from what ran earlier.
///
/// @param at the time that is explained
record ConfigDifferences(FileDifference.Report files, EventStore history, Instant at) {
  private static final int MAX_SHOWN = 3;

  /// How long an edit of a rule may still surprise.
  private static final Duration RECENT = Duration.ofDays(7);

  /// The files that wait for a reload and, if a rule is missing, the patterns that match nothing.
  List<Cause> notes(boolean isRuleMissing) {
    return files.differences().stream()
        .filter(each -> each.rule().isEmpty())
        .map(FileDifference::cause)
        .filter(each -> isRuleMissing || each.reason() == Reason.NOT_RELOADED)
        .limit(MAX_SHOWN)
        .map(each -> new Cause(each.reason(), ShortForms.sentence(each.text())))
        .toList();
  }

  /// A file without rules that waits for a reload, and that can concern an alert.
  Optional<String> unloadedRouting(Labels alert) {
    Set<String> ruleFiles =
        files.differences().stream()
            .filter(each -> each.rule().isPresent())
            .map(FileDifference::file)
            .collect(Collectors.toSet());
    return files.differences().stream()
        .filter(each ->
            each.cause().reason() == Reason.NOT_RELOADED
                && !ruleFiles.contains(each.file())
                && each.team().map(team -> team.contains(alert)).orElse(true))
        .map(each -> ShortForms.sentence(each.cause().text()))
        .findFirst();
  }

  /// The other versions of a loaded rule, and of the recording rules that it reads.
  List<PathLine> of(RuleGroupSpec group, RuleSpec rule) {
    Optional<Scope> team =
        SourceGroups.sourceOf(group).isEmpty() ? group.scope() : Optional.empty();
    List<RuleName> names =
        Stream.concat(
                Stream.of(RuleName.of(rule)),
                Expressions.parse(rule.expression()).stream()
                    .flatMap(Expressions::selectors)
                    .flatMap(each -> Expressions.metric(each).stream())
                    .distinct()
                    .limit(MAX_SHOWN)
                    .map(metric -> new RuleName(metric, false)))
            .toList();
    Stream<PathLine> written =
        files.differences().stream()
            .filter(
                each -> each.team().equals(team) && each.rule().filter(names::contains).isPresent())
            .filter(each -> each.cause().reason() != Reason.RULE_NOT_READ)
            .map(each ->
                Stage.RULE
                    .differs(ShortForms.sentence(each.cause().text()))
                    .leading(each.cause().reason() == Reason.NOT_RELOADED));
    return Stream.concat(written, names.stream().flatMap(name -> lastEdit(name, team).stream()))
        .limit(MAX_SHOWN)
        .toList();
  }

  /// Includes edits after the time that is explained, because today's text is used for it.
  private Optional<PathLine> lastEdit(RuleName rule, Optional<Scope> team) {
    return history
        .newest(
            EventQuery.ALL
                .kinds(Event.Kind.REFUSED::equals)
                .label(RuleChangeRecorder.MARK.name(0), RuleChangeRecorder.MARK.value(0))
                .label(rule.label(), rule.name())
                .since(at.minus(RECENT)))
        .flatMap(each -> Rejection.of(each.event()).stream())
        .filter(each ->
            each.reason() == Reason.CONFIG_CHANGED
                && each.labels()
                    .equals(
                        RuleChangeRecorder.labels(
                            rule, team, each.labels().get(RuleChangeRecorder.FILE))))
        .findFirst()
        .map(each ->
            each.at().isAfter(at)
                ? Stage.RULE
                    .differs(
                        "This uses today's rule, but later, at "
                            + time(each.at())
                            + ", "
                            + each.message())
                    .leading(true)
                : Stage.RULE.differs("At " + time(each.at()) + " " + each.message()));
  }
}
