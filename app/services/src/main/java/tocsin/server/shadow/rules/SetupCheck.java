package tocsin.server.shadow.rules;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tocsin.config.settings.ShadowRules;
import tocsin.labels.Labels;
import tocsin.relabel.RelabelRule;
import tocsin.rules.RuleGroupView;
import tocsin.rules.group.SourceGroups;

/// Checks the configuration of both sides for what would lose or repeat pages during the move.
final class SetupCheck {
  private static final int MAX_NAMES = 5;

  private SetupCheck() {}

  static List<String> warnings(
      List<RulePair> pairs,
      List<RuleGroupView> groups,
      List<Server> servers,
      ShadowRules config,
      Labelling local) {
    var warnings = new ArrayList<String>();
    for (ShadowRules.Selector selector : config.live()) {
      if (groups.stream()
          .noneMatch(group -> selector.matches(group.spec().file(), group.spec().name()))) {
        warnings.add(
            "The entry " + selector.text() + " of shadow_rules.live selects no rule group.");
      }
    }
    servers.forEach(server -> withoutSource(server, pairs).ifPresent(warnings::add));
    servers.forEach(server -> alertRelabeling(server, local, config).ifPresent(warnings::add));
    if (pairs.isEmpty()) {
      warnings.add("Neither side has a rule group that shadow_rules.groups selects.");
    }
    return warnings;
  }

  /// A step may depend on the labels of series, so that no quiet rule shows its effect.
  private static Optional<String> alertRelabeling(
      Server server, Labelling local, ShadowRules config) {
    var external = new HashSet<>(config.ignoredLabels());
    external.addAll(server.labelling().external().toMap().keySet());
    external.addAll(local.external().toMap().keySet());
    return !server.showsConfig()
            || stepsBeyond(external, server.labelling()).equals(stepsBeyond(external, local))
        ? Optional.empty()
        : Optional.of(
            "The alert_relabel_configs of %s differ from those in tocsin.yml, so alerts may get other labels after the switch. Give both the same steps."
                .formatted(server.name()));
  }

  /// Leaves out the steps that only remove or rewrite external labels, such as a replica's.
  private static List<RelabelRule> stepsBeyond(Set<String> external, Labelling side) {
    return side.alertRelabeling().stream()
        .filter(step ->
            step.terms().action() == RelabelRule.Action.LABELDROP
                ? external.stream()
                    .allMatch(name -> step.apply(Labels.of(name, "any")).orElseThrow().has(name))
                : !external.contains(step.terms().result().target())
                    || !external.containsAll(step.terms().sources()))
        .toList();
  }

  /// Warns of a server's groups that Tocsin evaluates only for other sources.
  private static Optional<String> withoutSource(Server server, List<RulePair> pairs) {
    var copied = new HashSet<String>();
    var served = new HashSet<String>();
    for (RulePair pair : pairs) {
      pair.ours()
          .ifPresent(
              ours -> (server.sendsAs(ours.source()) ? served : copied).add(pair.name().group()));
    }
    List<String> groups =
        server.rules().stream()
            .map(rule -> rule.name().group())
            .filter(group -> copied.contains(group) && !served.contains(group))
            .toList();
    return groups.isEmpty()
        ? Optional.empty()
        : Optional.of(
            ("%s shows the external labels %s, which are those of no source of these"
                    + " groups: %s. Check that its samples arrive, and the labels and"
                    + " max_sources of evaluation.per_source.")
                .formatted(server.name(), server.labelling().external(), names(groups)));
  }

  /// Warns of the groups in shadow mode that have alerting rules which no server has.
  static Optional<String> unattended(Collection<ComparisonEntry.Rule> rules, RulesQuery query) {
    List<String> groups =
        rules.stream()
            .filter(rule -> rule.name().alerting() && query.selects(rule.name()))
            .filter(rule ->
                rule.findings().stream()
                    .anyMatch(finding ->
                        finding.result() == ComparisonResult.Result.EXTRA
                            && finding.cause().reason() == Cause.Reason.RULE_MISSING))
            .map(rule -> rule.name().group())
            .sorted()
            .toList();
    return groups.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "Nothing notifies for alerting rules of these groups, because they are in"
                + " shadow mode and no server has the rules: "
                + names(groups)
                + ". Add them to shadow_rules.live."
                + (rules.stream()
                        .anyMatch(rule ->
                            groups.contains(rule.name().group())
                                && !SourceGroups.sourceIn(rule.name().file()).isEmpty())
                    ? " If a file is not meant for every source, set only in"
                        + " its entry of per_source instead."
                    : ""));
  }

  static List<String> notes(
      List<RulePair> pairs, List<Server> servers, ShadowRules config, LocalRules local) {
    var notes = new ArrayList<String>();
    for (Server server : servers) {
      if (!server.showsConfig()) {
        notes.add(
            server.name()
                + " does not show a Prometheus configuration that Tocsin can read,"
                + " so its relabeling is not considered. This is normal for"
                + " vmalert.");
      }
      if (servers.size() == 1 && infersLabels(pairs, local)) {
        continue;
      }
      Labels theirs =
          server
              .labelling()
              .external()
              .without(server.labelling().replicaLabels())
              .without(config.ignoredLabels());
      Labels lacking =
          theirs.filter(name ->
              !local.labelling().external().has(name) && !isAddedBySources(name, server, pairs));
      if (!lacking.isEmpty()) {
        notes.add(
            "%s has the external labels %s, and tocsin.yml does not. Results that aggregate them away will lack them."
                .formatted(server.name(), lacking));
      }
      List<String> sent =
          pairs.stream()
              .filter(pair -> isSentBy(server, pair, local))
              .map(pair -> pair.name().rule())
              .toList();
      if (!sent.isEmpty()) {
        notes.add(
            "%s sends its results of rules that Tocsin also records: %s. Drop them in its write_relabel_configs, or rules that read them see both."
                .formatted(server.name(), names(sent)));
      }
    }
    List<String> live =
        pairs.stream()
            .filter(pair -> pair.mode() == ComparisonEntry.Mode.LIVE)
            .map(pair -> pair.name().group())
            .toList();
    if (!live.isEmpty()) {
      notes.add(
          "These groups are live, and a server still evaluates them: "
              + names(live)
              + ". Remove them from its rule files.");
    }
    return notes;
  }

  /// Whether the rules take an only server's external labels from its samples. They then also
  /// prefer their own results to those that it sends.
  private static boolean infersLabels(List<RulePair> pairs, LocalRules local) {
    return local.labelling().external().isEmpty()
        && pairs.stream()
            .flatMap(pair -> pair.ours().stream())
            .allMatch(ours -> local.readsEmbeddedStore(ours.group().spec()));
  }

  /// Whether all rules that are compared with a server get a label from their source.
  private static boolean isAddedBySources(String label, Server server, List<RulePair> pairs) {
    List<RulePair.Ours> compared =
        pairs.stream()
            .filter(pair ->
                pair.theirs().stream()
                    .anyMatch(theirs -> theirs.server().name().equals(server.name())))
            .flatMap(pair -> pair.ours().stream())
            .toList();
    return !compared.isEmpty() && compared.stream().allMatch(ours -> ours.source().has(label));
  }

  /// Which remote write leads to Tocsin is unknown, so this is true only if all send the metric.
  private static boolean isSentBy(Server server, RulePair pair, LocalRules local) {
    if (pair.name().alerting()
        || pair.ours().filter(ours -> local.readsEmbeddedStore(ours.group().spec())).isEmpty()
        || pair.theirs().stream()
            .noneMatch(theirs -> theirs.server().name().equals(server.name()))) {
      return false;
    }
    List<Optional<Labels>> written =
        server
            .labelling()
            .written(pair.ours().get().labels().with(Labels.METRIC_NAME, pair.name().rule()));
    return !written.isEmpty() && written.stream().allMatch(Optional::isPresent);
  }

  private static String names(List<String> all) {
    List<String> names = all.stream().distinct().toList();
    return names.size() <= MAX_NAMES
        ? String.join(", ", names)
        : String.join(", ", names.subList(0, MAX_NAMES))
            + " and "
            + (names.size() - MAX_NAMES)
            + " more";
  }
}
