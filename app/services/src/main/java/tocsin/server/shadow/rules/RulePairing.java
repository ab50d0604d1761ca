package tocsin.server.shadow.rules;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import tocsin.config.settings.ShadowRules;
import tocsin.labels.Labels;
import tocsin.rules.RuleGroupView;

/// Finds each rule of Tocsin among those of the servers. Rules pair only if they have the same type
/// and name. Among those, the most similar pair first, so that an edited or moved rule is still
/// compared. The copy of a rule for a source pairs only with the servers of that source.
final class RulePairing {
  private static final List<Function<Traits, List<Object>>> CRITERIA =
      List.of(
          rule -> List.of(rule.name().writtenGroupKey(), rule.labels(), rule.expression()),
          rule -> List.of(rule.name().group(), rule.labels(), rule.expression()),
          rule -> List.of(rule.name().group(), rule.expression()),
          rule -> List.of(rule.name().group(), rule.labels()),
          rule -> List.of(rule.labels(), rule.expression()),
          rule -> List.of(rule.name().group()),
          rule -> List.of(rule.expression()));

  private RulePairing() {}

  private record Traits(ComparisonEntry.Name name, Labels labels, String expression) {
    List<Object> by(Function<Traits, List<Object>> criterion) {
      return List.of(name.alerting(), name.rule(), criterion.apply(this));
    }
  }

  /// The rules of the groups that are being moved.
  ///
  /// @param format gives equal expressions the same text
  static List<RulePair> of(
      List<RuleGroupView> groups,
      List<Server> servers,
      ShadowRules config,
      UnaryOperator<String> format) {
    var ours = new ArrayList<RulePair.Ours>();
    for (RuleGroupView group : groups) {
      group
          .rules()
          .forEach(rule ->
              ours.add(new RulePair.Ours(group, rule, format.apply(rule.spec().expression()))));
    }
    List<Traits> traits =
        ours.stream()
            .map(own ->
                new Traits(
                    own.name(),
                    own.labels().without(own.source().toMap().keySet()),
                    own.expression()))
            .toList();
    List<List<RulePair.Theirs>> partners =
        ours.stream().<List<RulePair.Theirs>>map(_ -> new ArrayList<>()).toList();
    var unpaired = new ArrayList<RulePair.Theirs>();
    List<Labels> sources = ours.stream().map(RulePair.Ours::source).toList();
    for (Server server : servers) {
      List<Integer> eligible =
          IntStream.range(0, ours.size())
              .filter(i -> server.sendsAs(sources.get(i)))
              .boxed()
              .toList();
      unpaired.addAll(pair(traits, eligible, partners, server, format));
    }
    var pairs = new ArrayList<RulePair>();
    var keys = new HashMap<String, Integer>();
    var positions = new HashMap<String, Integer>();
    for (int i = 0; i < ours.size(); i++) {
      pairs.add(
          numbered(traits.get(i), Optional.of(ours.get(i)), partners.get(i), keys, positions));
    }
    for (RulePair.Theirs other : unpaired) {
      pairs.add(numbered(traits(other), Optional.empty(), List.of(other), keys, positions));
    }
    pairs.removeIf(pair -> !config.covers(pair.name().file(), pair.name().group()));
    return pairs;
  }

  /// Adds a server's rules to the partners of ours, and returns those that are left.
  private static List<RulePair.Theirs> pair(
      List<Traits> ours,
      List<Integer> eligible,
      List<List<RulePair.Theirs>> partners,
      Server server,
      UnaryOperator<String> format) {
    List<RulePair.Theirs> left =
        server.rules().stream()
            .map(rule -> new RulePair.Theirs(server, rule, format.apply(rule.expression())))
            .toList();
    var taken = new HashSet<Integer>();
    for (Function<Traits, List<Object>> criterion : CRITERIA) {
      var free = new HashMap<List<Object>, List<Integer>>();
      for (int i : eligible) {
        if (!taken.contains(i)) {
          free.computeIfAbsent(ours.get(i).by(criterion), _ -> new ArrayList<>()).add(i);
        }
      }
      var rest = new ArrayList<RulePair.Theirs>();
      for (RulePair.Theirs other : left) {
        List<Integer> candidates = free.getOrDefault(traits(other).by(criterion), List.of());
        if (candidates.isEmpty()) {
          rest.add(other);
        } else {
          int index = candidates.removeFirst();
          taken.add(index);
          partners.get(index).add(other);
        }
      }
      left = rest;
    }
    return left;
  }

  private static Traits traits(RulePair.Theirs other) {
    return new Traits(other.rule().name(), other.rule().labels(), other.expression());
  }

  private static RulePair numbered(
      Traits rule,
      Optional<RulePair.Ours> ours,
      List<RulePair.Theirs> theirs,
      Map<String, Integer> keys,
      Map<String, Integer> positions) {
    String group = rule.name().groupKey();
    String key = group + ";" + (rule.name().alerting() ? "alert " : "record ") + rule.name().rule();
    return new RulePair(
        key + ";" + keys.merge(key, 1, Integer::sum),
        positions.merge(group, 1, Integer::sum),
        ours,
        theirs);
  }
}
