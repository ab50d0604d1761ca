package tocsin.server.cli.check;

import com.google.common.collect.SetMultimap;
import com.google.common.collect.TreeMultimap;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tocsin.config.alertmanager.AlertmanagerFile;
import tocsin.config.alertmanager.TeamRoutesReader;
import tocsin.labels.Labels;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.routing.Route;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleSpec;
import tocsin.server.cli.command.Finding;
import tocsin.server.files.JoinedFiles;
import tocsin.text.Spelling;
import tocsin.yaml.Diagnostic;
import tocsin.yaml.Fields;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlNode;

/// Compares the labels that routes require with those that rules set.
///
/// Most labels come from series, which no file shows. So a label that no rule mentions is reported
/// only if rules usually set it, if it resembles one that they set, or if they set its value under
/// another name.
final class RoutingLabels {
  private static final Set<String> USUALLY_SET = Set.of("severity", "priority", "team", "owner");

  private final JoinedFiles server;
  private final SetMultimap<String, String> set = TreeMultimap.create();
  private final Set<String> mentioned = new HashSet<>();
  private final List<Finding> findings = new ArrayList<>();
  private boolean hasAlerts;

  RoutingLabels(JoinedFiles server, List<RuleGroupSpec> groups) {
    this.server = server;
    for (RuleGroupSpec group : groups) {
      for (RuleSpec rule : group.rules()) {
        rule.labels().forEach(set::put);
        mention(rule.expression());
        if (rule instanceof RuleSpec.Alerting alerting) {
          hasAlerts = true;
          set.put(Labels.ALERT_NAME, rule.name());
          alerting.annotations().values().forEach(this::mention);
        }
      }
    }
    server.settings().externalLabels().forEachLabel(set::put);
    server.onCall().heartbeats().values().forEach(each -> each.labels().forEachLabel(set::put));
    server.settings().eventSenders().forEach(each -> each.labels().forEachLabel(set::put));
  }

  private void mention(String text) {
    mentioned.addAll(List.of(text.split("\\W+")));
  }

  List<Finding> findings() {
    AlertmanagerFile.Read routing = server.server().routing();
    if (hasAlerts
        && TeamRoutesReader.of(routing).serverDocument() instanceof YamlNode.Mapping top) {
      top.find("route").ifPresent(node -> visit(routing.pipeline().route(), node));
    }
    return findings;
  }

  private void visit(Route route, YamlNode at) {
    for (Matcher matcher : route.matchers()) {
      if (matcher.type() == MatchType.EQUAL && !matcher.value().isEmpty()) {
        check(matcher.name(), matcher.value(), at);
      }
    }
    List<YamlNode> children = Fields.of(at, new Problems()).items("routes");
    for (int i = 0; i < Math.min(children.size(), route.children().size()); i++) {
      visit(route.children().get(i), children.get(i));
    }
  }

  private void check(String label, String value, YamlNode at) {
    if (set.containsKey(label)) {
      set.get(label).stream()
          .filter(known -> known.equalsIgnoreCase(value) && !set.containsEntry(label, value))
          .findFirst()
          .ifPresent(known ->
              add(
                  at,
                  "value-never-set",
                  new Diagnostic(
                      "no rule sets %s=\"%s\"".formatted(label, value),
                      "write \"%s\"".formatted(known))));
    } else if (!mentioned.contains(label)) {
      Spelling.nearest(label, set.keySet())
          .or(() ->
              set.keySet().stream()
                  .filter(name -> !name.equals(Labels.ALERT_NAME) && set.containsEntry(name, value))
                  .findFirst())
          .map(other -> "did you mean " + other + "?")
          .or(() ->
              USUALLY_SET.contains(label)
                  ? Optional.of("add it to the rules, unless your targets have it")
                  : Optional.empty())
          .ifPresent(correction ->
              add(
                  at,
                  "label-never-set",
                  new Diagnostic("no rule sets the label " + label, correction)));
    }
  }

  private void add(YamlNode at, String code, Diagnostic found) {
    findings.add(
        Finding.of(
            at.file(), at.line(), Finding.Level.ADVISORY, code, found.after(at.path() + ": ")));
  }
}
