package tocsin.server.replay;

import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.collect.Multisets;
import com.google.common.collect.Sets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.labels.Labels;
import tocsin.metering.RequestMemory;
import tocsin.promql.ast.Printer;
import tocsin.promql.parse.Parser;
import tocsin.promql.parse.ParserOptions;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleSpec;

/// What differs between two versions of the rules, and which other rules that can affect.
///
/// Dependencies are found by comparing texts. That can find a rule too many, which costs only time,
/// and works for every query language.
public final class RuleChanges {
  private static final String ALERTS = "ALERTS";
  private static final String NO_RESULT = "vector(0) < 0";

  private final List<RuleGroupSpec> before;
  private final List<RuleGroupSpec> after;
  private final List<Definition> removed;
  private final List<Definition> added;

  /// All that decides the results of a rule. Its annotations and the layout of its text do not.
  private record Definition(String name, Behaviour behaviour) {}

  /// @param group its group, without rules
  private record Behaviour(
      RuleGroupSpec group,
      String expression,
      Map<String, String> labels,
      List<Duration> timers,
      Optional<String> failure) {}

  public RuleChanges(List<RuleGroupSpec> before, List<RuleGroupSpec> after) {
    this.before = before;
    this.after = after;
    var same = new HashSet<>(before);
    same.retainAll(new HashSet<>(after));
    Multiset<Definition> old = definitions(before, same);
    Multiset<Definition> changed = definitions(after, same);
    this.removed = List.copyOf(Multisets.difference(old, changed));
    this.added = List.copyOf(Multisets.difference(changed, old));
  }

  private static Multiset<Definition> definitions(
      List<RuleGroupSpec> groups, Set<RuleGroupSpec> except) {
    Multiset<Definition> all = LinkedHashMultiset.create();
    for (RuleGroupSpec group : groups) {
      if (!except.contains(group)) {
        group.rules().forEach(rule -> all.add(definition(group, rule)));
      }
    }
    return all;
  }

  private static Definition definition(RuleGroupSpec group, RuleSpec rule) {
    return new Definition(
        rule.name(),
        new Behaviour(
            withRules(group, List.of()),
            normalized(rule.expression()),
            rule.labels(),
            rule instanceof RuleSpec.Alerting alerting
                ? List.of(alerting.holdFor(), alerting.keepFiringFor())
                : List.of(),
            rule.failure()));
  }

  private static String normalized(String expression) {
    try (var _ = RequestMemory.temporary()) {
      return Printer.print(Parser.parse(expression, ParserOptions.SERVER));
    } catch (IllegalArgumentException _) {
      // Only its storage knows its language.
      return expression;
    }
  }

  /// The names of the rules that were added, edited or removed.
  public Set<String> names() {
    return Stream.concat(removed.stream(), added.stream())
        .map(Definition::name)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /// The names of the rules that were replaced by another of that name.
  Set<String> edited() {
    return Sets.intersection(
        removed.stream().map(Definition::name).collect(Collectors.toSet()),
        added.stream().map(Definition::name).collect(Collectors.toSet()));
  }

  /// The labels to which a changed rule gives a fixed value.
  Set<String> fixedLabels() {
    return Stream.concat(removed.stream(), added.stream())
        .flatMap(rule -> rule.behaviour().labels().entrySet().stream())
        .filter(label -> !label.getValue().contains("{{"))
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  /// The new name of each rule of which only the name has changed, by its old one.
  Map<String, String> renamed() {
    Set<String> kept = Sets.intersection(namesIn(before), namesIn(after));
    var byBehaviour = new HashMap<Behaviour, String>();
    added.forEach(rule -> byBehaviour.put(rule.behaviour(), rule.name()));
    var names = new HashMap<String, String>();
    for (Definition rule : removed) {
      String name = byBehaviour.get(rule.behaviour());
      if (name != null && !kept.contains(name) && !kept.contains(rule.name())) {
        names.put(rule.name(), name);
      }
    }
    return names;
  }

  /// The new version, in which a metric that is no longer recorded has no samples. Its readers
  /// would otherwise find those that the removed rule has stored.
  public List<RuleGroupSpec> afterWithoutRemovedMetrics() {
    Set<String> kept = namesIn(after);
    Set<String> gone =
        rules(before)
            .filter(rule -> rule instanceof RuleSpec.Recording && !kept.contains(rule.name()))
            .map(RuleSpec::name)
            .collect(Collectors.toCollection(TreeSet::new));
    var groups = new ArrayList<RuleGroupSpec>();
    for (RuleGroupSpec group : after) {
      var rules = new ArrayList<>(group.rules());
      for (String metric : List.copyOf(gone)) {
        if (group.rules().stream().anyMatch(rule -> mentions(rule, metric))) {
          rules.add(new RuleSpec.Recording(metric, NO_RESULT, new LinkedHashMap<>(), 0));
          gone.remove(metric);
        }
      }
      groups.add(withRules(group, rules));
    }
    return groups;
  }

  /// The names of the changed rules, and of those that read their results, directly or not. The
  /// history tells rules apart only by name, so rules of one name are evaluated together.
  ///
  /// @param withInputs whether to add the recording rules that those read, because the storage may
  ///   lack their results
  public Set<String> affected(boolean withInputs) {
    List<RuleSpec> all = Stream.concat(rules(before), rules(after)).distinct().toList();
    Set<String> names = names();
    grow(names, all, (known, other) -> reads(other, known));
    // A replay hides the stored ALERTS, so their reader needs every alerting rule.
    grow(
        names,
        all,
        (known, other) ->
            reads(known, other) && (withInputs || other instanceof RuleSpec.Alerting));
    return names;
  }

  private static void grow(
      Set<String> names, List<RuleSpec> all, BiPredicate<RuleSpec, RuleSpec> leadsTo) {
    Map<String, List<RuleSpec>> byName =
        all.stream().collect(Collectors.groupingBy(RuleSpec::name));
    for (var open = new ArrayDeque<>(names); !open.isEmpty(); ) {
      for (RuleSpec known : byName.getOrDefault(open.remove(), List.of())) {
        for (RuleSpec other : all) {
          if (!names.contains(other.name()) && leadsTo.test(known, other)) {
            names.add(other.name());
            open.add(other.name());
          }
        }
      }
    }
  }

  private static boolean reads(RuleSpec reader, RuleSpec writer) {
    if (writer instanceof RuleSpec.Alerting) {
      return reader.expression().contains(ALERTS);
    }
    return mentions(reader, writer.name()) || reader.expression().contains(Labels.METRIC_NAME);
  }

  private static boolean mentions(RuleSpec rule, String metric) {
    return rule.expression().contains(metric)
        && Pattern.compile("(?<![\\w:])" + Pattern.quote(metric) + "(?![\\w:])")
            .matcher(rule.expression())
            .find();
  }

  /// The groups with only the rules of these names.
  public static List<RuleGroupSpec> only(Set<String> names, List<RuleGroupSpec> groups) {
    return groups.stream()
        .map(group ->
            withRules(
                group, group.rules().stream().filter(rule -> names.contains(rule.name())).toList()))
        .filter(group -> !group.rules().isEmpty())
        .toList();
  }

  private static Stream<RuleSpec> rules(List<RuleGroupSpec> groups) {
    return groups.stream().flatMap(group -> group.rules().stream());
  }

  private static Set<String> namesIn(List<RuleGroupSpec> groups) {
    return rules(groups).map(RuleSpec::name).collect(Collectors.toSet());
  }

  private static RuleGroupSpec withRules(RuleGroupSpec group, List<RuleSpec> rules) {
    return new RuleGroupSpec(
        group.file(),
        group.name(),
        group.interval(),
        group.queryOffset(),
        group.limit(),
        rules,
        group.scope(),
        group.extensions());
  }
}
