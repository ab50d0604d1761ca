package tocsin.server.member.sources;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.config.settings.PerSource;
import tocsin.config.settings.Storages;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.problem.Problem;
import tocsin.problem.ProblemKind;
import tocsin.promql.ConstantLabelFinder;
import tocsin.promql.QueryTargets;
import tocsin.promql.SourceSeries;
import tocsin.promql.ast.Expr;
import tocsin.promql.parse.Parser;
import tocsin.promql.parse.ParserOptions;
import tocsin.promql.source.SeriesSource;
import tocsin.promql.source.SourceException;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleSpec;
import tocsin.server.member.configuration.Configuration;

/// Finds the rules that gave a server's own alerts only while it was the only sender: those that
/// merge sources, and those whose joins relied on a label that is no longer constant. Tocsin cannot
/// know what they are meant for, so they are reported until their file has an entry in
/// `per_source`. Not thread-safe.
final class MergedSources {
  /// The time between two searches with the same rules and sources.
  private static final Duration PAUSE = Duration.ofMinutes(5);

  /// The series of a selector are those from this time before now.
  private static final Duration WINDOW = Duration.ofHours(1);

  private final SeriesSource store;
  private final ParserOptions syntax;
  private final ConstantLabelFinder constants;

  /// A rule stays here while its series come and go.
  private final Set<Rule> merging = new HashSet<>();

  private final Map<String, Set<Rule>> relying = new TreeMap<>();
  private Optional<Question> asked = Optional.empty();
  private Instant searchedAt = Instant.EPOCH;

  private record Rule(String file, String name, String expression, boolean isLive) {}

  /// @param labels those that are no longer constant
  private record Question(Set<Rule> rules, Set<Labels> sources, Set<String> labels) {}

  MergedSources(SeriesSource store, ParserOptions syntax, ConstantLabelFinder constants) {
    this.store = store;
    this.syntax = syntax;
    this.constants = constants;
  }

  /// Blocks.
  ///
  /// @param silent the sources whose alarms fire
  Optional<Problem> find(
      Configuration config, InferredSources.Result senders, Set<Labels> silent, Instant now)
      throws SourceException {
    if (senders.equals(InferredSources.Result.NONE)) {
      return Optional.empty();
    }
    var sources = new TreeSet<>(senders.recent());
    if (!sources.isEmpty()) {
      Set<String> names = sources.first().toMap().keySet();
      silent.stream().filter(each -> each.toMap().keySet().equals(names)).forEach(sources::add);
    }
    Set<String> labels = senders.varying();
    Set<Rule> rules = sources.size() > 1 || !labels.isEmpty() ? undecided(config) : Set.of();
    var question = new Question(rules, sources, labels);
    if (!asked.equals(Optional.of(question))
        || Duration.between(searchedAt, now).abs().compareTo(PAUSE) >= 0) {
      search(question, now);
      asked = Optional.of(question);
      searchedAt = now;
    }
    return problem(sources);
  }

  /// The server's own rules on the embedded store whose files have no entry in `per_source`.
  private static Set<Rule> undecided(Configuration config) {
    Set<String> live =
        config.liveRules().stream().map(RuleGroupSpec::key).collect(Collectors.toSet());
    var rules = new HashSet<Rule>();
    for (RuleGroupSpec group : config.rules()) {
      if (PerSource.isEligible(group)
          && PerSource.first(config.settings().perSource(), group).isEmpty()
          && config.settings().storages().of(group).equals(Storages.LOCAL)) {
        for (RuleSpec rule : group.rules()) {
          rules.add(
              new Rule(group.file(), rule.name(), rule.expression(), live.contains(group.key())));
        }
      }
    }
    return rules;
  }

  private void search(Question question, Instant now) throws SourceException {
    Set<Labels> sources = question.sources();
    merging.retainAll(sources.size() > 1 ? question.rules() : Set.of());
    if (sources.size() > 1) {
      var flow = new LabelFlow(ofSources(sources, now));
      for (Rule rule : question.rules()) {
        if (!merging.contains(rule)
            && flow.merges(Parser.parse(rule.expression(), syntax), sources)) {
          merging.add(rule);
        }
      }
    }
    relying.keySet().retainAll(question.labels());
    var flow =
        new LabelFlow(selector ->
            select(selector, series -> series.without(List.of(Labels.METRIC_NAME)), now));
    for (String label : question.labels()) {
      Set<Rule> found = relying.computeIfAbsent(label, _ -> new HashSet<>());
      found.retainAll(question.rules());
      for (Rule rule : question.rules()) {
        Expr expr = Parser.parse(rule.expression(), syntax);
        if (!found.contains(rule) && flow.reliesOn(expr, label) && !isConstant(label, expr, now)) {
          found.add(rule);
        }
      }
    }
    relying.values().removeIf(Set::isEmpty);
  }

  private boolean isConstant(String label, Expr expr, Instant now) throws SourceException {
    try (var targets =
        new QueryTargets(constants, store, expr, text -> Parser.parse(text, syntax))) {
      return targets.at(now.toEpochMilli()).all().has(label);
    }
  }

  /// Leaves out the values that are no source's, such as an exporter's own.
  private LabelFlow.Selected ofSources(Set<Labels> sources, Instant now) {
    Set<String> names = sources.iterator().next().toMap().keySet();
    var known = new HashMap<List<Matcher>, Set<Labels>>();
    return selector -> {
      Set<Labels> values = known.get(selector);
      if (values == null) {
        values = select(selector, series -> series.retain(names), now);
        values.removeIf(
            value -> sources.stream().noneMatch(source -> SourceSeries.hasLabels(source, value)));
        known.put(selector, values);
      }
      return values;
    };
  }

  private Set<Labels> select(List<Matcher> matchers, UnaryOperator<Labels> part, Instant now)
      throws SourceException {
    var found = new HashSet<Labels>();
    try (SeriesSource.Selector selector = store.prepare(matchers)) {
      for (SeriesSource.Series series :
          selector.select(now.minus(WINDOW).toEpochMilli(), now.toEpochMilli()).series()) {
        found.add(part.apply(series.labels()));
      }
    }
    return found;
  }

  private Optional<Problem> problem(Set<Labels> sources) {
    var causes = new ArrayList<String>();
    var rules = new HashSet<>(merging);
    if (!merging.isEmpty()) {
      causes.add(
          "Rules merge sources that differ in "
              + Problem.names(differing(sources))
              + ", so one can make up for another");
    }
    if (!relying.isEmpty()) {
      causes.add(
          "Joins relied on all targets having the same "
              + Problem.names(relying.keySet().stream())
              + ", and no longer match");
      relying.values().forEach(rules::addAll);
    }
    if (rules.isEmpty()) {
      return Optional.empty();
    }
    Map<String, Long> byFile =
        rules.stream().collect(Collectors.groupingBy(Rule::file, Collectors.counting()));
    causes.add(
        "Affected rules: %s (%s)"
            .formatted(
                Problem.names(
                    byFile.entrySet().stream()
                        .map(each -> each.getValue() + " in " + each.getKey())),
                Problem.names(rules.stream().map(Rule::name))));
    return Optional.of(
        new Problem(
            ProblemKind.SOURCES_MERGED,
            Labels.EMPTY,
            rules.stream().anyMatch(Rule::isLive) ? Problem.State.FIRING : Problem.State.QUIET,
            String.join(". ", causes),
            "Give each file an entry in evaluation.per_source: with that label in"
                + " `labels` to run it for each source, or with `labels: []` for all"
                + " sources together."));
  }

  private static Stream<String> differing(Set<Labels> sources) {
    return InferredSources.NAMES.stream()
        .filter(name -> sources.stream().map(source -> source.get(name)).distinct().count() > 1);
  }
}
