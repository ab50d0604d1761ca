package tocsin.config.lint;

import static tocsin.labels.Quoting.quote;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tocsin.inhibit.InhibitRule;
import tocsin.labels.Contradictions;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.metering.RequestMemory;
import tocsin.yaml.Diagnostic;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlNode;

/// Warns of inhibition rules that mute nothing, far more than was meant, or each other.
public final class InhibitLint {
  private static final String SEVERITY = "severity";
  private static final int MAX_NAMED = 5;

  /// The rules of kube-prometheus have a target with this matcher and no source.
  private static final Matcher INFO_INHIBITOR = Matcher.equal(Labels.ALERT_NAME, "InfoInhibitor");

  private InhibitLint() {}

  /// Checks the rules of one file.
  ///
  /// @param nodes the place of each rule
  public static void check(List<InhibitRule> rules, List<YamlNode> nodes, Problems problems) {
    for (int i = 0; i < rules.size(); i++) {
      Optional<Diagnostic> mistake =
          i == 0 ? Optional.empty() : checkSplit(rules.get(i - 1), rules.get(i));
      boolean isFirstHalf =
          i + 1 < rules.size() && checkSplit(rules.get(i), rules.get(i + 1)).isPresent();
      if (mistake.isEmpty() && !isFirstHalf) {
        // A check must not make a valid file too large.
        try (var _ = RequestMemory.uncharged()) {
          mistake = check(rules.get(i));
        }
      }
      if (mistake.isPresent()) {
        problems.advise(nodes.get(i), mistake.get());
      }
    }
    List<List<Integer>> cycles;
    try (var _ = RequestMemory.uncharged()) {
      cycles = InhibitCycles.find(rules);
    }
    for (List<Integer> cycle : cycles) {
      adviseOfCycle(cycle.stream().map(nodes::get).toList(), problems);
    }
  }

  private static void adviseOfCycle(List<YamlNode> rules, Problems problems) {
    YamlNode last = rules.getLast();
    String others =
        rules.subList(0, rules.size() - 1).stream()
            .limit(MAX_NAMED)
            .map(each ->
                (each.file().equals(last.file()) ? "line " : each.file() + ":") + each.line())
            .collect(Collectors.joining(", "));
    problems.advise(
        last,
        new Diagnostic(
            "the sources of this rule and of the %s at %s inhibit each other, so only the most severe and oldest of them is sent"
                .formatted(rules.size() > 2 ? "rules" : "rule", others),
            "to decide which, exclude it from the other rules' targets"));
  }

  /// A dash before a key starts a new rule, and both halves are valid. A lone half is usual: one
  /// without a target mutes everything during maintenance, and one without a source hides an alert.
  private static Optional<Diagnostic> checkSplit(InhibitRule before, InhibitRule rule) {
    String consequence;
    if (rule.source().isEmpty()
        && rule.target().isEmpty()
        && before.equal().isEmpty()
        && !rule.equal().isEmpty()) {
      consequence = "the rule before it has no equal, and mutes alerts whatever their labels";
    } else if ((isOnlySource(before) && isOnlyTarget(rule))
        || (isOnlyTarget(before) && isOnlySource(rule))) {
      // The halves of one rule have at most one `equal`.
      if (!before.equal().isEmpty() && !rule.equal().isEmpty()) {
        return Optional.empty();
      }
      consequence = "any alert mutes the targets, and the source mutes every alert";
    } else {
      return Optional.empty();
    }
    return Optional.of(
        new Diagnostic("this dash splits one rule in two, so " + consequence, "remove the dash"));
  }

  private static boolean isOnlySource(InhibitRule rule) {
    return !rule.source().isEmpty() && rule.target().isEmpty();
  }

  private static boolean isOnlyTarget(InhibitRule rule) {
    return rule.source().isEmpty()
        && !rule.target().isEmpty()
        && !rule.target().contains(INFO_INHIBITOR);
  }

  private static Optional<Diagnostic> check(InhibitRule rule) {
    Selection source = Selection.of(rule.source());
    Selection target = Selection.of(rule.target());
    Optional<List<Matcher>> impossible = source.contradiction().or(target::contradiction);
    if (impossible.isPresent()) {
      return Optional.of(
          new Diagnostic(
              "no alert matches %s, so the rule mutes nothing"
                  .formatted(Contradictions.join(impossible.get())),
              "for either of two values, write one matcher with =~\"a|b\""));
    }
    if (Set.copyOf(source.matchers()).equals(Set.copyOf(target.matchers()))) {
      return Optional.of(
          new Diagnostic(
              "source and target select the same alerts, and such alerts never mute each other, so"
                  + " the rule mutes nothing",
              "give the two sides different matchers"));
    }
    List<Matcher> ofBoth = source.and(target).matchers();
    for (String label : rule.equal()) {
      List<Matcher> ofLabel =
          ofBoth.stream().filter(matcher -> matcher.name().equals(label)).toList();
      if (Contradictions.find(ofLabel).isPresent()) {
        return Optional.of(
            new Diagnostic(
                "source and target always differ in %s, so the rule mutes nothing"
                    .formatted(quote(label)),
                "remove %s from equal".formatted(quote(label))));
      }
    }
    if (source.matchers().size() == 1
        && hasOnlySeverities(source, "warning", "info")
        && hasOnlySeverities(target, "critical")) {
      return Optional.of(
          new Diagnostic(
              "less severe alerts will mute critical ones, since the source mutes the target",
              "swap source and target"));
    }
    if (rule.equal().isEmpty()
        && source.matchers().size() == 1
        && target.matchers().size() == 1
        && hasOnlySeverities(source, "critical")
        && hasOnlySeverities(target, "warning", "info")) {
      return Optional.of(
          new Diagnostic(
              "without equal, one critical alert anywhere mutes all the less severe ones",
              "add the labels that both must share, such as equal: [alertname, instance]"));
    }
    return Optional.empty();
  }

  private static boolean hasOnlySeverities(Selection alerts, String... severities) {
    Set<String> values = alerts.values().get(SEVERITY);
    return values != null && Set.of(severities).containsAll(values);
  }
}
