package tocsin.server.explain;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import tocsin.history.EventQuery;
import tocsin.history.StoredEvent;
import tocsin.labels.Labels;
import tocsin.reason.Reason;
import tocsin.rules.RuleGroupView;
import tocsin.server.explain.path.RunningConfig;
import tocsin.server.explain.path.ShortForms;
import tocsin.server.explain.path.TracedAlert;

/// Recognises the rules that are left to another program, such as Prometheus. Their file may lie
/// beside Tocsin's own, and whoever was advised to load it would run them twice.
///
/// @param state what the sender's own series say of the alert that is asked for
record ExternalRules(
    ExplainSource source,
    List<RuleGroupView> groups,
    FileDifference.Report files,
    Supplier<Optional<String>> state) {
  private static final int MAX_READ = 2_000;

  /// Corrects the report of a rule that no file pattern matches; empty if its alerts say it all.
  Optional<RuleReport> corrected(RuleReport rule, List<AlertReport> alerts) {
    if (rule.reason() != Reason.RULE_NOT_READ || !(hasNoRuleFiles() || postsAlerts(rule.file()))) {
      return Optional.of(rule);
    }
    if (alerts.stream().anyMatch(each -> each.name().equals(rule.name()))) {
      return Optional.empty();
    }
    return Optional.of(
        new RuleReport(
            rule.name(),
            "",
            rule.file(),
            "",
            "",
            RuleReport.State.NO_DATA,
            Reason.RULE_ELSEWHERE,
            "Not received: Tocsin does not run " + rule.file() + ", so " + advice(),
            List.of(),
            List.of()));
  }

  /// Where to look for an alert of which nothing is known.
  Optional<Cause> note() {
    return hasNoRuleFiles()
        ? Optional.of(new Cause(Reason.RULE_ELSEWHERE, "Tocsin runs no rules, so " + advice()))
        : Optional.empty();
  }

  private String advice() {
    Set<String> names = posted();
    List<String> hosts =
        source.alerts().stream()
            .filter(each -> names.contains(each.name()))
            .flatMap(each -> ShortForms.generator(each).stream())
            .distinct()
            .sorted()
            .toList();
    String where = "look in Prometheus" + (hosts.isEmpty() ? "" : " on " + ShortForms.some(hosts));
    Optional<String> known = state.get();
    if (known.isPresent()) {
      return where + ", where " + known.get();
    }
    return where
        + (names.isEmpty()
            ? ", from which no alert is on record"
            : ", where the alert may be pending or inactive");
  }

  /// A team cannot tell, because it sees only its own.
  private boolean hasNoRuleFiles() {
    return groups.isEmpty()
        && source.running(Optional.empty()).flatMap(RunningConfig::scope).isEmpty()
        && files.differences().stream()
            .noneMatch(
                each -> each.rule().isEmpty() && each.cause().reason() == Reason.RULE_NOT_READ);
  }

  private boolean postsAlerts(String file) {
    Set<String> names = posted();
    return files.differences().stream()
        .filter(each -> each.file().equals(file))
        .flatMap(each -> each.rule().stream())
        .anyMatch(rule -> names.contains(rule.name()));
  }

  /// The names of the alerts that have lately come through the API.
  private Set<String> posted() {
    return source
        .history()
        .newest(EventQuery.ALL.labels(List.of()))
        .limit(MAX_READ)
        .map(StoredEvent::event)
        .filter(TracedAlert::isPosting)
        .map(each -> each.labels().get(Labels.ALERT_NAME))
        .collect(Collectors.toSet());
  }
}
