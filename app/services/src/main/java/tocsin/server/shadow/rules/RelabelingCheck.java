package tocsin.server.shadow.rules;

import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.promql.SourceSeries;
import tocsin.relabel.RelabelRule;
import tocsin.rules.RuleSpec;
import tocsin.rules.promql.Selectors;
import tocsin.server.explain.LiveData;
import tocsin.server.shadow.rules.Cause.Reason;
import tocsin.server.shadow.rules.ComparisonResult.Result;

/// Finds from a server's configuration what relabeling will change about a rule. It needs no
/// series, of which many exist only during a failure.
record RelabelingCheck(Round round, RulePair.Ours ours, RulePair.Theirs theirs) {
  /// The label sets that are tried for a selector with alternatives.
  private static final int MAX_VARIANTS = 32;

  /// Every target has these, so they show which remote write does not lead to Tocsin.
  private static final List<String> OF_EVERY_TARGET = List.of("up", "scrape_duration_seconds");

  /// Input of the expression or of a template that remote write drops or changes. Blocks.
  Optional<ComparisonResult> input() throws IOException {
    if (!round.local().readsEmbeddedStore(ours.group().spec())) {
      return Optional.empty();
    }
    var readers = new LinkedHashMap<String, String>(Map.of(ours.expression(), "The rule"));
    if (ours.rule().spec() instanceof RuleSpec.Alerting spec) {
      Stream.of(spec.labels(), spec.annotations())
          .forEach(templates ->
              templates.forEach((name, text) ->
                  QueriesInTemplates.of(text)
                      .forEach(query -> readers.putIfAbsent(query, "The template of " + name))));
    }
    for (var reader : readers.entrySet()) {
      for (List<Matcher> selector : selectors(reader.getKey())) {
        for (Labels series : variants(selector)) {
          Optional<ComparisonResult> found = lost(reader.getValue(), selector, series);
          if (found.isPresent()) {
            return found;
          }
        }
      }
    }
    return Optional.empty();
  }

  private List<List<Matcher>> selectors(String query) {
    try {
      return Selectors.of(round.local().parse(query));
    } catch (IllegalArgumentException _) {
      return List.of(); // a template builds it in a way that cannot be followed
    }
  }

  /// What is known of the scraped series that a selector matches.
  private List<Labels> variants(List<Matcher> selector) {
    List<Labels> all = List.of(Labels.EMPTY);
    for (Matcher matcher : selector) {
      if (!matcher.matches("")) {
        Set<String> values =
            matcher.onlyValues().isEmpty() ? Set.of(PartialLabels.UNKNOWN) : matcher.onlyValues();
        all =
            all.stream()
                .flatMap(labels ->
                    values.stream().sorted().map(value -> labels.with(matcher.name(), value)))
                .limit(MAX_VARIANTS)
                .toList();
      }
    }
    return all.stream()
        .filter(labels ->
            PartialLabels.isKnown(labels, Labels.METRIC_NAME)
                && !round.isRecorded(labels.get(Labels.METRIC_NAME)))
        .toList();
  }

  private Optional<ComparisonResult> lost(String reader, List<Matcher> selector, Labels series)
      throws IOException {
    List<List<RelabelRule>> writes = theirs.server().labelling().remoteWrites();
    List<List<RelabelRule>> losing =
        writes.stream().filter(steps -> loss(steps, selector, series).isPresent()).toList();
    for (List<RelabelRule> steps : losing) {
      Cause cause = loss(steps, selector, series).orElseThrow();
      if (losing.size() == writes.size()) {
        return finding(Result.DIFFERENT, cause.after(reader + " will lack input in Tocsin."));
      }
      if (mayLeadHere(steps, series)) {
        return finding(
            Result.UNDECIDED,
            cause.after(
                reader
                    + " will lack input if remote write number "
                    + (writes.indexOf(steps) + 1)
                    + " leads to Tocsin."));
      }
    }
    return Optional.empty();
  }

  private Optional<Labels> sent(List<RelabelRule> steps, Labels series) {
    return PartialLabels.relabel(steps, theirs.server().labelling().withExternal(series));
  }

  private Optional<Cause> loss(List<RelabelRule> steps, List<Matcher> selector, Labels series) {
    Labels sent = sent(steps, series).orElse(null);
    if (sent == null) {
      return Optional.of(
          new Cause(
              Reason.DROPPED_BY_REMOTE_WRITE,
              "The server's write_relabel_configs drop " + text(series) + "."));
    }
    return selector.stream()
        .filter(each ->
            series.has(each.name())
                && !sent.get(each.name()).contains(PartialLabels.UNKNOWN)
                && !sent.get(each.name()).equals(series.get(each.name()))
                && !each.matches(sent))
        .findFirst()
        .map(each ->
            new Cause(
                Reason.RELABELED_BY_REMOTE_WRITE,
                "The server's write_relabel_configs change the label %s of %s."
                    .formatted(each.name(), text(series))));
  }

  /// A remote write leads elsewhere if Tocsin has a series that it would have lost.
  private boolean mayLeadHere(List<RelabelRule> steps, Labels lost) throws IOException {
    Stream<String> others =
        OF_EVERY_TARGET.stream()
            .filter(name -> sent(steps, Labels.of(Labels.METRIC_NAME, name)).isEmpty())
            .map(name -> name + "{job!='tocsin'}");
    String query =
        Stream.concat(Stream.of(text(lost)), others)
            .map(each -> "count(" + each + ")")
            .collect(Collectors.joining(" or "));
    return round.local().storageOf(ours.group().spec()).query(query, round.settled()).isEmpty();
  }

  private static String text(Labels series) {
    return LiveData.plain(
        series.get(Labels.METRIC_NAME),
        SourceSeries.matchersOf(series.filter(name -> PartialLabels.isKnown(series, name))));
  }

  /// The labels with which the two sides would send an alert. Those that fire are compared as they
  /// are.
  Optional<ComparisonResult> alert() {
    Labelling server = theirs.server().labelling();
    Labelling local = round.local().labelling();
    if (!ours.name().alerting()
        || !theirs.server().showsConfig()
        || !ours.rule().alerts().isEmpty()
        || !theirs.rule().alerts().isEmpty()) {
      return Optional.empty();
    }
    var labels = new HashMap<>(ours.rule().spec().labels());
    labels.replaceAll((_, value) -> value.contains("{{") ? PartialLabels.UNKNOWN : value);
    labels.put(Labels.ALERT_NAME, ours.name().rule());
    Optional<Labels> there =
        PartialLabels.relabel(server.alertRelabeling(), server.withExternal(Labels.of(labels)));
    Optional<Labels> here =
        PartialLabels.relabel(
            local.alertRelabeling(), server.withExternal(local.withExternal(Labels.of(labels))));
    if (there.isEmpty() || here.isEmpty()) {
      return there.equals(here)
          ? Optional.empty()
          : finding(
              Result.DIFFERENT,
              new Cause(
                  Reason.ALERT_RELABELING,
                  "Only the alert_relabel_configs of %s will drop its alerts."
                      .formatted(here.isEmpty() ? "Tocsin" : "the server")));
    }
    Set<String> names = Definitions.differingNames(here.get(), there.get());
    names.removeAll(round.config().ignoredLabels());
    names.removeIf(name ->
        (!labels.containsKey(name) && (server.external().has(name) || local.external().has(name)))
            || (here.get().get(name) + there.get().get(name)).contains(PartialLabels.UNKNOWN));
    return names.isEmpty()
        ? Optional.empty()
        : finding(
            Result.DIFFERENT,
            new Cause(
                Reason.ALERT_RELABELING,
                "Its alerts will have %s in Tocsin, and %s in the server. Copy the server's alert_relabel_configs to tocsin.yml."
                    .formatted(here.get().retain(names), there.get().retain(names))));
  }

  private Optional<ComparisonResult> finding(Result result, Cause cause) {
    return Optional.of(
        ComparisonResult.open(
            ComparisonResult.Subject.RULE, Labels.EMPTY, result, cause, round.now()));
  }
}
