package tocsin.server.explain;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tocsin.config.settings.PerSource;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.pipeline.DeliveryStatus;
import tocsin.promql.SourceSeries;
import tocsin.reason.Reason;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleGroupView;
import tocsin.rules.RuleSpec;
import tocsin.rules.group.SourceGroups;
import tocsin.server.sources.SourceReport;

/// Explains how the senders of samples affect the matching alerts.
record SourceCauses(RuleSource source, List<RuleGroupView> groups, List<Matcher> matchers) {
  private static final int MAX_NOTES = 3;

  /// The labels of a copy's source, and the exporters' own that its alerts may have instead.
  static Stream<Labels> labelsOf(RuleSource source, RuleGroupSpec copy) {
    Labels own = SourceGroups.sourceOf(copy);
    return own.isEmpty()
        ? Stream.of(own)
        : Stream.concat(Stream.of(own), source.exporterLabels(own).targets().keySet().stream());
  }

  /// Why a rule of `per_source` does not run for what was asked about, if it does not.
  Optional<Cause> notEvaluated(RuleGroupSpec written, PerSource entry, RuleSpec rule, Instant at) {
    List<RuleGroupSpec> copies =
        groups.stream()
            .map(RuleGroupView::spec)
            .filter(copy -> SourceGroups.writtenFile(copy.file()).equals(written.file()))
            .toList();
    boolean hasCopy =
        copies.stream()
            .flatMap(copy -> labelsOf(source, copy))
            .anyMatch(labels -> LiveData.mayMatch(matchers, labels));
    List<Matcher> onSeries =
        matchers.stream()
            .filter(each ->
                !each.name().equals(Labels.ALERT_NAME) && !rule.labels().containsKey(each.name()))
            .toList();
    if (hasCopy && onSeries.isEmpty()) {
      return Optional.empty();
    }
    List<Labels> input = input(written, rule, onSeries, at);
    boolean isRead =
        copies.stream()
            .map(SourceGroups::sourceOf)
            .distinct()
            .anyMatch(own ->
                input.stream()
                    .anyMatch(series ->
                        SourceSeries.hasLabels(series, own)
                            || source.exporterLabels(own).contains(series)));
    if (hasCopy && (isRead || input.isEmpty())) {
      return Optional.empty();
    }
    var asked = new HashMap<String, String>();
    entry
        .labels()
        .forEach(name ->
            Expressions.required(matchers, name).ifPresent(value -> asked.put(name, value)));
    Labels example = input.isEmpty() ? Labels.of(asked) : input.getFirst();
    Labels value = example.retain(entry.labels());
    String text =
        !input.isEmpty() && value.size() < entry.labels().size()
            ? "the series %s belongs to no source, because it lacks a label of evaluation.per_source (%s). Add that to the external_labels of its sender, or correct the setting"
                .formatted(example, String.join(", ", entry.labels()))
            : whyNoSource(value, entry);
    return Optional.of(new Cause(Reason.NOT_EVALUATED, text));
  }

  private String whyNoSource(Labels value, PerSource entry) {
    if (value.size() == entry.labels().size() && !entry.allows(value)) {
      return "only or matchers of evaluation.per_source exclude the source "
          + value
          + " from this file";
    }
    return source.sourcesOverLimit().stream()
        .filter(each -> LiveData.mayMatch(matchers, each) && SourceGroups.mayHold(value, each))
        .findFirst()
        .map(each -> "the source " + each + " is beyond the max_sources of evaluation.per_source")
        .or(() ->
            source.sources().problems().stream()
                .filter(each -> SourceSeries.hasLabels(each.example(), value))
                .map(each -> DeliveryStatus.asClause(each.text()))
                .findFirst())
        .orElse(
            "the rule runs for each source of evaluation.per_source, and no such source"
                + " has sent a sample within a day or is listed in expect");
  }

  /// The series of all senders that a rule's selectors, or else `up`, have with these labels.
  private List<Labels> input(
      RuleGroupSpec written, RuleSpec rule, List<Matcher> onSeries, Instant at) {
    var data = new LiveData(text -> source.query(written, text, at), List.of());
    return Stream.of(rule.expression(), "up{job!='tocsin'}")
        .flatMap(text -> Expressions.parse(text).stream())
        .flatMap(Expressions::selectors)
        .flatMap(selector ->
            data
                .probe(
                    LiveData.plain(
                        selector.name(),
                        Stream.concat(selector.matchers().stream(), onSeries.stream()).toList()))
                .stream())
        .filter(found -> !found.isEmpty())
        .findFirst()
        .orElse(List.of())
        .stream()
        .map(RuleSource.Value::labels)
        .toList();
  }

  /// The silent sources that some rules read, the stopped targets of some alerts, and the series
  /// that the rules may be missing.
  List<Cause> notes(List<RuleReport> rules, List<Labels> alerts) {
    SourceReport report = source.sources();
    Stream<Cause> silent =
        report.sources().stream()
            .filter(each ->
                switch (each.state()) {
                  case SILENT -> LiveData.mayMatch(matchers, each.labels());
                  case STOPPED ->
                      alerts.stream()
                          .anyMatch(alert -> SourceSeries.hasLabels(alert, each.labels()));
                  default -> false;
                })
            .filter(each ->
                rules.stream()
                    .anyMatch(rule -> each.files().contains(SourceGroups.writtenFile(rule.file()))))
            .map(each -> new Cause(Reason.SOURCE_SILENT, note(each)));
    boolean runPerSource =
        rules.stream().anyMatch(rule -> !SourceGroups.sourceIn(rule.file()).isEmpty());
    Stream<Cause> problems =
        report.problems().stream()
            .filter(each ->
                runPerSource
                    && matchers.stream()
                        .allMatch(matcher ->
                            matcher.name().equals(Labels.ALERT_NAME)
                                || matcher.matches(each.example())))
            .map(each -> new Cause(Reason.NOT_EVALUATED, each.text()));
    return Stream.concat(silent.limit(MAX_NOTES), problems.limit(MAX_NOTES)).toList();
  }

  /// Why a rule that reads no series does not fire although its condition is true.
  static Optional<Cause> ofWatchdog(
      RuleSource source, RuleGroupSpec copy, RuleSpec rule, Instant at) {
    Labels own = SourceGroups.sourceOf(copy);
    if (Expressions.parse(rule.expression()).stream()
        .flatMap(Expressions::selectors)
        .findAny()
        .isPresent()) {
      return Optional.empty();
    }
    return source.sources().sources().stream()
        .filter(each ->
            (own.isEmpty() ? each.files().contains(copy.file()) : each.labels().equals(own))
                && each.lastSample().filter(at::isBefore).isEmpty())
        .filter(each ->
            each.state() == SourceReport.State.SILENT || each.state() == SourceReport.State.WAITING)
        .findFirst()
        .map(each ->
            new Cause(
                Reason.SOURCE_SILENT,
                "a rule that reads no series ends with its source, and the " + silence(each)));
  }

  private static String note(SourceReport.Source quiet) {
    if (quiet.state() == SourceReport.State.SILENT) {
      return "The " + silence(quiet);
    }
    return "Alerts of the targets with %s end because their samples stopped%s, which does not show a recovery"
        .formatted(
            quiet.name(),
            quiet.lastSample().map(at -> " at " + DeliveryStatus.time(at)).orElse(""));
  }

  private static String silence(SourceReport.Source silent) {
    return (silent.labels().isEmpty() ? "sender of samples" : "source " + silent.name())
        + " is silent: "
        + silent
            .lastSample()
            .map(at -> "its last sample is from " + DeliveryStatus.time(at))
            .orElse("it has sent no sample");
  }
}
