package tocsin.config.lint;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.stream.IntStream;
import tocsin.inhibit.InhibitRule;
import tocsin.labels.Contradictions;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.labels.MatcherIndex;

/// Finds inhibition rules whose sources are each other's targets. It reports only what follows from
/// the matchers. Most pairs of rules could form a cycle for alerts with unusual labels.
final class InhibitCycles {
  /// The rules that are compared with each source, which keeps the work linear.
  private static final int MAX_COMPARED = 16;

  private final List<InhibitRule> rules;
  private final List<Selection> sources;
  private final List<Selection> targets;

  /// For each rule, those that inhibit all its sources.
  private final List<List<Integer>> inhibitors = new ArrayList<>();

  private InhibitCycles(List<InhibitRule> rules) {
    this.rules = rules;
    this.sources =
        rules.stream().map(rule -> Selection.of(rule.source()).and(Selection.ALERTS)).toList();
    this.targets = rules.stream().map(rule -> Selection.of(rule.target())).toList();
  }

  /// Returns cycles that share no rule, each as sorted positions in the list.
  static List<List<Integer>> find(List<InhibitRule> rules) {
    return rules.size() < 2 ? List.of() : new InhibitCycles(rules).cycles();
  }

  private List<List<Integer>> cycles() {
    List<Integer> withCause =
        IntStream.range(0, rules.size())
            .filter(i -> !rules.get(i).hides() && !sources.get(i).isEmpty())
            .boxed()
            .toList();
    MatcherIndex<Integer> byTarget = MatcherIndex.of(withCause, i -> rules.get(i).target());
    for (int i = 0; i < rules.size(); i++) {
      int rule = i;
      inhibitors.add(
          byTarget.candidates(example(sources.get(rule))).stream()
              .limit(MAX_COMPARED)
              .filter(other -> other != rule && inhibits(other, sources.get(rule)))
              .toList());
    }
    BitSet acyclic = acyclic();
    var seen = new BitSet();
    var cycles = new ArrayList<List<Integer>>();
    for (int first = 0; first < rules.size(); first++) {
      var walk = new ArrayList<Integer>();
      int at = first;
      while (!acyclic.get(at) && !seen.get(at)) {
        seen.set(at);
        walk.add(at);
        at = inhibitors.get(at).stream().filter(i -> !acyclic.get(i)).findFirst().orElseThrow();
      }
      if (walk.contains(at)) {
        cycles.add(walk.subList(walk.indexOf(at), walk.size()).stream().sorted().toList());
      }
    }
    return cycles;
  }

  /// The rules whose chains of inhibitors all end.
  private BitSet acyclic() {
    var inhibited = new HashMap<Integer, List<Integer>>();
    int[] left = new int[rules.size()];
    var ends = new ArrayDeque<Integer>();
    for (int rule = 0; rule < rules.size(); rule++) {
      left[rule] = inhibitors.get(rule).size();
      if (left[rule] == 0) {
        ends.add(rule);
      }
      for (int other : inhibitors.get(rule)) {
        inhibited.computeIfAbsent(other, _ -> new ArrayList<>()).add(rule);
      }
    }
    var acyclic = new BitSet();
    while (!ends.isEmpty()) {
      int rule = ends.remove();
      acyclic.set(rule);
      for (int next : inhibited.getOrDefault(rule, List.of())) {
        if (--left[next] == 0) {
          ends.add(next);
        }
      }
    }
    return acyclic;
  }

  /// Whether all these alerts are targets of a rule, and its sources can inhibit them.
  private boolean inhibits(int rule, Selection alerts) {
    Selection source = sources.get(rule);
    Selection target = targets.get(rule);
    if (!isWithin(alerts, target) || (isWithin(alerts, source) && isWithin(source, target))) {
      return false;
    }
    List<String> equal = rules.get(rule).equal();
    List<Matcher> shared =
        source.and(alerts).matchers().stream()
            .filter(matcher -> equal.contains(matcher.name()))
            .toList();
    return Contradictions.find(shared).isEmpty();
  }

  private static boolean isWithin(Selection alerts, Selection others) {
    return others.matchers().stream()
        .allMatch(each -> alerts.matchers().contains(each) || alerts.without(each).isEmpty());
  }

  /// The labels that all selected alerts have, with one of their values.
  private static Labels example(Selection alerts) {
    var labels = new HashMap<String, String>();
    labels.put(Labels.ALERT_NAME, "Example");
    alerts.values().forEach((name, values) -> labels.put(name, Collections.max(values)));
    labels.values().removeIf(String::isEmpty);
    return Labels.of(labels);
  }
}
