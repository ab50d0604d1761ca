package tocsin.server.explain;

import static tocsin.pipeline.DeliveryStatus.time;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.duration.DurationText;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.labels.Scope;
import tocsin.pipeline.DeliveryStatus;
import tocsin.promql.eval.QueryException;
import tocsin.reason.Reason;
import tocsin.rules.AlertState;
import tocsin.rules.EvaluationException;
import tocsin.rules.LateData;
import tocsin.rules.RuleAlert;
import tocsin.rules.RuleGroupMark;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleGroupView;
import tocsin.rules.RuleGroupView.LateAlert;
import tocsin.rules.RuleGroupView.LateAlert.Effect;
import tocsin.rules.RuleGroupView.RuleView;
import tocsin.rules.RuleSpec;
import tocsin.rules.group.SourceGroups;
import tocsin.server.explain.RuleReport.State;
import tocsin.server.explain.RuleSource.Value;
import tocsin.server.explain.path.PathLine;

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
  /// How long ago a pending alert may have been reset to be mentioned.
  private static final String RESET_RANGE = "1h";

  private static final int MAX_BACKLOGS = 8;
  private static final Duration MAX_CHANGES_RANGE = Duration.ofHours(3);

  /// How long after its arrival a backlog that was not evaluated explains a quiet rule.
  private static final Duration RECENT_BACKLOG = Duration.ofHours(6);

  /// @param firing the labels of the matching alerts that fire
  private record Outcome(State state, Reason reason, String verdict, List<Labels> firing) {
    Outcome(State state, Reason reason, String verdict) {
      this(state, reason, verdict, List.of());
    }
  }

  /// The rules that could raise matching alerts. Without a matcher for the name, only those that
  /// have such an alert.
  static List<RuleDiagnosis> select(
      RuleSource source, List<RuleGroupView> groups, List<Matcher> matchers) {
    boolean named = matchers.stream().anyMatch(matcher -> matcher.name().equals(Labels.ALERT_NAME));
    var selected = new ArrayList<RuleDiagnosis>();
    for (RuleGroupView group : groups) {
      for (RuleView rule : group.rules()) {
        if (rule.spec() instanceof RuleSpec.Alerting spec
            && (named
                ? mayRaise(source, group.spec(), spec, matchers)
                : hasAlert(rule, matchers))) {
          selected.add(new RuleDiagnosis(source, group, rule, spec, matchers));
        }
      }
    }
    // Only the first few are examined, and a rule has a copy for each source.
    selected.sort(
        Comparator.comparing(
            each -> each.rule.lastError().isEmpty() && !hasAlert(each.rule, matchers)));
    return selected;
  }

  private static boolean mayRaise(
      RuleSource source, RuleGroupSpec group, RuleSpec rule, List<Matcher> matchers) {
    return SourceCauses.labelsOf(source, group)
        .anyMatch(labels ->
            LiveData.mayMatch(matchers, labels)
                && LiveData.mayMatch(
                    matchers, staticLabels(rule).without(labels.toMap().keySet())));
  }

  /// An alert that a backlog started or ended counts, although it may no longer be active.
  private static boolean hasAlert(RuleView rule, List<Matcher> matchers) {
    return Stream.concat(
            rule.alerts().stream().map(RuleAlert::labels),
            rule.lateAlerts().stream().map(LateAlert::labels))
        .anyMatch(labels -> Matcher.all(matchers, labels));
  }

  private String expression() {
    return expression(group.spec(), rule);
  }

  /// The text to evaluate for a rule. Its listed query has the matchers of its scope, which would
  /// name the labels that a source or tenant hides.
  static String expression(RuleGroupSpec group, RuleView rule) {
    return SourceGroups.isOfTenant(group) || !SourceGroups.sourceOf(group).isEmpty()
        ? rule.spec().expression()
        : rule.query();
  }

  static Labels staticLabels(RuleSpec rule) {
    Labels all = Labels.of(rule.labels());
    return all.filter(name -> !all.get(name).contains("{{")).with(Labels.ALERT_NAME, rule.name());
  }

  RuleReport report(InputDiagnosis input, boolean isPast, UnaryOperator<String> hosts) {
    Outcome outcome;
    try {
      outcome = isPast ? past(input) : present(input);
    } catch (QueryException | IllegalArgumentException e) {
      outcome = failed(String.valueOf(e.getMessage()));
    }
    List<Cause> mistakes =
        source.opaqueStorage(group.spec(), spec).isPresent()
            ? List.of()
            : source.mistakes(spec, input.groups());
    Optional<Cause> decisive = decisive(outcome.state(), mistakes);
    if (decisive.isPresent()) {
      outcome = withMistake(outcome, decisive.get());
    }
    List<Cause> others =
        mistakes.stream().filter(each -> !decisive.equals(Optional.of(each))).toList();
    String owner = isPast ? "" : group.owner().map(found -> hosts.apply(found.member())).orElse("");
    return new RuleReport(
        spec.name(),
        group.spec().name(),
        group.spec().file(),
        rule.query(),
        owner,
        outcome.state(),
        outcome.reason(),
        outcome.verdict(),
        notes(input, outcome, others),
        path(input, outcome, isPast));
  }

  private List<PathLine> path(InputDiagnosis input, Outcome outcome, boolean isPast) {
    Instant at = input.rejections().at();
    var trace = new RuleTrace(source, group.spec(), spec, expression());
    var path = new ArrayList<PathLine>();
    outcome.firing().stream()
        .sorted()
        .findFirst()
        .ifPresent(alert ->
            path.addAll(trace.firing(alert, isPast ? Optional.empty() : keptSince(alert), at)));
    if (outcome.reason() == Reason.CONDITION_FALSE || outcome.reason() == Reason.LABEL_MISMATCH) {
      Expressions.parse(expression())
          .ifPresent(parsed ->
              path.addAll(
                  new ExpressionVariants(
                          data(at), parsed, group.spec().scope().map(Scope::label).orElse(""))
                      .nearMisses()));
    }
    path.addAll(input.differences().of(group.spec(), spec));
    return path;
  }

  private Optional<Instant> keptSince(Labels alert) {
    return rule.alerts().stream()
        .filter(each -> each.labels().equals(alert))
        .findFirst()
        .flatMap(RuleAlert::state)
        .flatMap(AlertState::delayedSince);
  }

  /// The mistake that leaves the rule in its state, if there is one.
  private static Optional<Cause> decisive(State state, List<Cause> mistakes) {
    Reason relevant =
        switch (state) {
          case INACTIVE, NO_DATA -> Reason.CONDITION_FALSE;
          case PENDING -> Reason.PENDING_RESET;
          case FAILED, LATE, FIRING -> Reason.UNKNOWN;
        };
    return mistakes.stream().filter(each -> each.reason() == relevant).findFirst();
  }

  private static Outcome withMistake(Outcome outcome, Cause mistake) {
    return new Outcome(
        outcome.state(),
        mistake.reason() == Reason.CONDITION_FALSE ? Reason.RULE_MISTAKE : outcome.reason(),
        outcome.verdict() + "; the rule has a mistake: " + mistake.text());
  }

  private List<Cause> notes(InputDiagnosis input, Outcome outcome, List<Cause> mistakes) {
    var notes = new ArrayList<Cause>();
    mistakes.forEach(each ->
        notes.add(new Cause(Reason.RULE_MISTAKE, spec.name() + " has a mistake: " + each.text())));
    source.rejectedRules().stream()
        .filter(file -> file.name().equals(group.spec().file()))
        .forEach(file -> notes.add(new Cause(Reason.RELOAD_FAILED, file.clause())));
    if (outcome.state() != State.FIRING) {
      input.rejectedInput(group.spec(), expression(), onSeries()).stream()
          .filter(cause -> cause.reason() != outcome.reason())
          .forEach(cause -> notes.add(new Cause(cause.reason(), "Some " + cause.text())));
      blocked()
          .ifPresent(cause ->
              notes.add(
                  new Cause(
                      cause.reason(),
                      "If " + spec.name() + " fires, it will not be sent: " + cause.text())));
    }
    return notes;
  }

  /// What keeps all alerts of this rule from the routing tree.
  private Optional<Cause> blocked() {
    if (source.isShadowed(group.spec())) {
      return Optional.of(
          new Cause(
              Reason.RULE_SHADOWED,
              "the group "
                  + group.spec().name()
                  + " is in shadow mode, so it is evaluated without notifying"));
    }
    return source.routesAlerts()
        ? Optional.empty()
        : Optional.of(
            new Cause(
                Reason.OWN_PIPELINE_OFF,
                "alerting.own_pipeline is off, so the alerts of rules go only to"
                    + " external Alertmanagers"));
  }

  /// The matching alerts that fire now, as relabelling leaves them; empty for a dropped one.
  List<Optional<Labels>> routed() {
    return blocked().isPresent()
        ? List.of()
        : rule.alerts().stream()
            .filter(alert ->
                alert.state().orElse(null) instanceof AlertState.Firing
                    && Matcher.all(matchers, alert.labels()))
            .map(alert -> source.relabel(alert.labels()))
            .toList();
  }

  /// The cause for an alert that relabelling drops.
  static Cause dropped() {
    return new Cause(Reason.RELABEL_DROPPED, "Not sent: alert_relabel_configs drops the alert");
  }

  private Outcome present(InputDiagnosis input) {
    if (!rule.lastError().isEmpty()) {
      return failed(rule.lastError());
    }
    List<RuleAlert> active =
        rule.alerts().stream()
            .filter(alert -> LiveData.mayMatch(matchers, alert.labels()))
            .filter(alert -> alert.state().isPresent())
            .sorted(Comparator.comparing(alert -> alert.state().orElseThrow().activeAt()))
            .toList();
    List<Labels> firing =
        active.stream()
            .filter(alert -> alert.state().orElseThrow() instanceof AlertState.Firing)
            .map(RuleAlert::labels)
            .toList();
    Outcome outcome =
        active.stream()
            .findFirst()
            .flatMap(RuleAlert::state)
            .map(state ->
                state instanceof AlertState.Firing first
                    ? firing(first.firedAt(), firing)
                    : pending(state.activeAt(), input))
            .orElseGet(() -> inactive(input));
    return withLateSamples(outcome);
  }

  private Outcome past(InputDiagnosis input) {
    Instant at = input.rejections().at();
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
    Outcome inactive =
        inactive(input); // also reproduces an evaluation error while an alert was active
    List<Value> active = states("%s", "ALERTS_FOR_STATE", at);
    List<Labels> firing =
        active.stream()
            .filter(each -> !activeAt(each).plus(spec.holdFor()).isAfter(at))
            .map(RuleDiagnosis::alertLabels)
            .toList();
    return active.stream()
        .map(RuleDiagnosis::activeAt)
        .min(Comparator.naturalOrder())
        .map(since ->
            firing.isEmpty() ? pending(since, input) : firing(since.plus(spec.holdFor()), firing))
        .orElse(inactive);
  }

  /// Queries the series that this rule writes about its matching alerts.
  ///
  /// @param format the query, with a place for the selector
  private List<Value> states(String format, String metric, Instant at, Matcher... more) {
    var all = new ArrayList<>(List.of(more));
    all.add(Matcher.equal(Labels.METRIC_NAME, metric));
    Labels hidden = SourceGroups.sourceOf(group.spec());
    staticLabels(spec)
        .without(hidden.toMap().keySet())
        .forEachLabel((name, value) -> all.add(Matcher.equal(name, value)));
    // The query is confined already, and a multi-tenant storage lacks the label.
    group.spec().scope().ifPresent(scope -> all.remove(scope.matcher()));
    return source.query(group.spec(), format.formatted(LiveData.plain(metric, all)), at).stream()
        .map(each -> new Value(withScope(each.labels()), each.value(), each.times()))
        .filter(each -> LiveData.mayMatch(matchers, each.labels()))
        .toList();
  }

  /// Restores the labels that the group's queries do not show.
  private Labels withScope(Labels result) {
    var labels = result.toBuilder();
    group
        .spec()
        .scope()
        .ifPresent(scope -> scope.onlyValue().ifPresent(value -> labels.set(scope.label(), value)));
    SourceGroups.sourceOf(group.spec())
        .forEachLabel((name, value) -> labels.set(name, result.find(name).orElse(value)));
    return labels.build();
  }

  private static Instant activeAt(Value state) {
    return Instant.ofEpochMilli((long) (state.value() * 1_000));
  }

  private static Labels alertLabels(Value state) {
    return state.labels().without(Set.of(Labels.METRIC_NAME, "alertstate"));
  }

  private List<Matcher> onSeries() {
    return matchers.stream()
        .filter(matcher ->
            !matcher.name().equals(Labels.ALERT_NAME) && !spec.labels().containsKey(matcher.name()))
        .toList();
  }

  private Outcome inactive(InputDiagnosis input) {
    Instant at = input.rejections().at();
    Optional<String> opaque = source.opaqueStorage(group.spec(), spec);
    if (opaque.isPresent()) {
      return new Outcome(
          State.INACTIVE,
          Reason.NO_RESULT,
          "Not firing: the storage %s gave no matching result for %s at %s%s. It is evaluated every %s, %s in the past"
              .formatted(
                  opaque.get(),
                  rule.query(),
                  DeliveryStatus.time(at.minus(source.offset(group.spec()))),
                  source.window(group.spec(), spec).map(window -> ", over " + window).orElse(""),
                  DurationText.format(group.interval()),
                  DurationText.format(source.offset(group.spec()))));
    }
    Cause cause =
        input
            .whyEmpty(group.spec(), expression(), onSeries())
            .map(found ->
                withOffset(found, at)
                    .or(() -> withBacklog(found, input))
                    .orElseGet(() -> withReset(found, at)))
            .orElseGet(() ->
                backlog(input)
                    .or(() -> SourceCauses.ofWatchdog(source, group.spec(), spec, at))
                    .orElseGet(() -> unseen(at)));
    return new Outcome(
        cause.isNoData() ? State.NO_DATA : State.INACTIVE,
        cause.reason(),
        "Not firing: " + cause.text());
  }

  private LiveData data(Instant at) {
    return new LiveData(text -> source.query(group.spec(), text, at), onSeries());
  }

  /// Reports a condition that is true, but was not at the earlier time that the group reads.
  private Optional<Cause> withOffset(Cause cause, Instant at) {
    Duration offset = source.offset(group.spec());
    if (offset.isZero() || data(at.plus(offset)).probe(expression()).orElse(List.of()).isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new Cause(
            Reason.QUERY_OFFSET,
            "the condition is true, but with a query_offset of %s the group reads the samples of %s, and then %s"
                .formatted(
                    DurationText.format(offset),
                    time(at.minus(offset)),
                    cause.isNoData() ? "there were none" : "it was not")));
  }

  private Optional<Cause> withBacklog(Cause cause, InputDiagnosis input) {
    return cause.reason() == Reason.SAMPLES_BEHIND
        ? Optional.empty()
        : backlog(input).map(found -> found.and("now " + cause.text()));
  }

  /// Reports a condition that was true in samples that arrived too late for a rewind.
  private Optional<Cause> backlog(InputDiagnosis input) {
    Instant at = input.rejections().at();
    return Expressions.parse(expression()).stream()
        .flatMap(Expressions::selectors)
        .flatMap(selector -> input.late(group.spec(), selector))
        .filter(each ->
            LiveData.mayMatch(onSeries(), each.series())
                && !each.oldest().isAfter(at)
                && each.arrived().plus(RECENT_BACKLOG).isAfter(at))
        .limit(MAX_BACKLOGS)
        .flatMap(each -> missedIn(each, at).stream())
        .findFirst();
  }

  private Optional<Cause> missedIn(LateArrivals.Episode late, Instant at) {
    Duration reach = source.rewindReach(group);
    Duration offset = source.offset(group.spec());
    Instant from = Collections.max(List.of(late.oldest(), at.minus(RECENT_BACKLOG)));
    Instant to =
        Collections.min(List.of(late.newest(), late.arrived().minus(reach).minus(offset), at));
    if (to.isBefore(from)) {
      return Optional.empty();
    }
    Duration interval = group.interval();
    String range =
        DurationText.format(
            Duration.between(from, to).plus(interval).truncatedTo(ChronoUnit.MILLIS));
    long needed = spec.holdFor().dividedBy(interval) + 1;
    String since =
        DurationText.format(
            Duration.between(from, at).plus(interval).truncatedTo(ChronoUnit.MILLIS));
    try {
      boolean missed =
          !data(to.plus(offset))
                  .evaluate(
                      "count_over_time((%s)[%s:%s]) >= %d"
                          .formatted(expression(), range, DurationText.format(interval), needed))
                  .isEmpty()
              && states(
                      "last_over_time(%s[" + since + "])",
                      "ALERTS",
                      at,
                      Matcher.equal("alertstate", "firing"))
                  .isEmpty();
      return missed
          ? Optional.of(
              new Cause(
                  Reason.BACKLOG_NOT_EVALUATED,
                  "the condition was true between %s and %s, but those samples arrived in a backlog by %s, beyond the %s that a rewind reaches (catch_up_iterations), and were not evaluated"
                      .formatted(
                          time(from), time(to), time(late.arrived()), DurationText.format(reach))))
          : Optional.empty();
    } catch (QueryException _) {
      return Optional.empty(); // the rule itself did not fail
    }
  }

  /// Mentions an alert that was pending lately and never fired.
  private Cause withReset(Cause cause, Instant at) {
    try {
      return spec.holdFor().isZero() ? cause : withLastPending(cause, at);
    } catch (QueryException _) {
      return cause; // the rule itself did not fail
    }
  }

  private Cause withLastPending(Cause cause, Instant at) {
    String lately = "last_over_time(%s[" + RESET_RANGE + "])";
    Set<Labels> fired =
        states(lately, "ALERTS", at, Matcher.equal("alertstate", "firing")).stream()
            .map(RuleDiagnosis::alertLabels)
            .collect(Collectors.toSet());
    return states(lately, "ALERTS_FOR_STATE", at).stream()
        .filter(each -> !fired.contains(alertLabels(each)))
        .map(RuleDiagnosis::activeAt)
        .max(Comparator.naturalOrder())
        .map(since ->
            new Cause(cause.isNoData() ? cause.reason() : Reason.PENDING_RESET, cause.text())
                .and(
                    "it was pending from %s, but not for long enough (for: %s)"
                        .formatted(time(since), DurationText.format(spec.holdFor()))))
        .orElse(cause);
  }

  /// Explains a true condition without an alert.
  private Cause unseen(Instant at) {
    Optional<RuleGroupMark.Tick> last =
        group.ticks().stream()
            .filter(tick -> !tick.slot().isAfter(at))
            .max(Comparator.comparing(RuleGroupMark.Tick::slot));
    String skipped =
        last.map(tick ->
                switch (tick.kind()) {
                  case TOO_SLOW -> "the one before it was still running";
                  case LET_GO -> "no member ran it in time";
                  case IN_TIME, CAUGHT_UP -> "";
                })
            .orElse("");
    return skipped.isEmpty()
        ? new Cause(
            Reason.NOT_EVALUATED,
            "the condition is true, but no evaluation had seen that by %s (interval: %s)"
                .formatted(time(at), DurationText.format(group.interval())))
        : new Cause(
            Reason.EVALUATION_SKIPPED,
            "the condition is true, but the evaluation at %s was skipped, because %s"
                .formatted(time(last.orElseThrow().slot()), skipped));
  }

  private Outcome pending(Instant since, InputDiagnosis input) {
    return changingLabels(input.rejections().at())
        .map(found ->
            new Outcome(
                State.PENDING,
                Reason.LABEL_CHANGING,
                "Not firing: the %s %s, and each change starts another alert, whose timer begins again (for: %s)"
                    .formatted(
                        found.labels().size() == 1
                            ? "label " + found.labels().first() + " changes"
                            : "labels " + String.join(", ", found.labels()) + " change",
                        found.every().equals(group.interval())
                            ? "at each evaluation"
                            : "at least every " + DurationText.format(found.every()),
                        DurationText.format(spec.holdFor()))))
        .orElseGet(() -> pending(since));
  }

  private Optional<LabelChanges.Found> changingLabels(Instant at) {
    Duration range =
        Collections.min(
            List.of(
                spec.holdFor().plus(group.interval()).multipliedBy(LabelChanges.CHANGES + 1L),
                MAX_CHANGES_RANGE));
    try {
      return new LabelChanges(
              states("%s[" + DurationText.format(range) + "]", "ALERTS_FOR_STATE", at),
              group.interval(),
              spec.holdFor())
          .find();
    } catch (QueryException _) {
      return Optional.empty(); // the rule itself did not fail
    }
  }

  private Outcome pending(Instant since) {
    return new Outcome(
        State.PENDING,
        Reason.PENDING,
        "Not firing yet: pending since %s until %s (for: %s)"
            .formatted(
                time(since),
                time(since.plus(spec.holdFor())),
                DurationText.format(spec.holdFor())));
  }

  private Outcome firing(Instant since, List<Labels> alerts) {
    String verdict = "Firing since " + time(since);
    return blocked()
        .map(cause -> new Cause(cause.reason(), "not sent: " + cause.text()))
        .or(() ->
            alerts.stream().allMatch(each -> source.relabel(each).isEmpty())
                ? Optional.of(dropped())
                : Optional.empty())
        .map(cause ->
            new Outcome(
                State.FIRING,
                cause.reason(),
                verdict + ", but " + DeliveryStatus.asClause(cause.text()),
                alerts))
        .orElseGet(() -> new Outcome(State.FIRING, Reason.FIRING, verdict, alerts));
  }

  private static Outcome failed(String error) {
    return EvaluationException.isOverLimit(error)
        ? new Outcome(
            State.FAILED,
            Reason.RULE_LIMIT,
            "Rule evaluation failed: " + error + " (the limit of its group)")
        : new Outcome(State.FAILED, Reason.RULE_FAILED, "Rule evaluation failed: " + error);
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
                Reason.SAMPLES_LATE,
                "%s held since %s, because %s; %s"
                    .formatted(
                        note.subject(), note.since(), cause, DeliveryStatus.asClause(verdict))))
        .orElseGet(() -> new Outcome(outcome.state(), outcome.reason(), verdict, outcome.firing()));
  }

  /// The matching alerts that late samples affected in one way, and the earliest time.
  private record Note(String subject, String since) {}

  private Optional<Note> note(Effect effect, String one, String several) {
    List<Instant> times =
        rule.lateAlerts().stream()
            .filter(
                alert -> alert.effect() == effect && LiveData.mayMatch(matchers, alert.labels()))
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
