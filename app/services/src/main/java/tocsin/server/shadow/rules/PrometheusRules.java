package tocsin.server.shadow.rules;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import tocsin.alert.Alert;
import tocsin.config.settings.AlertRelabeling;
import tocsin.labels.Labels;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleSpec;
import tocsin.yaml.Fields;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlReader;

/// The rules that a Prometheus runs, as its API shows them.
///
/// @param patterns its `rule_files`
/// @param interval that of a group without one

public record PrometheusRules(
    List<RuleGroupSpec> groups, List<String> patterns, Duration interval, Labelling labelling) {
  /// @param config its `prometheus.yml`; empty if it does not show it
  static PrometheusRules of(Server server, String config) {
    var rules = new LinkedHashMap<List<String>, List<Server.Rule>>();
    for (Server.Rule rule : server.rules()) {
      rules
          .computeIfAbsent(List.of(rule.name().file(), rule.name().group()), _ -> new ArrayList<>())
          .add(rule);
    }
    var problems = new Problems();
    Optional<Fields> top =
        YamlReader.read("prometheus.yml", config, problems).map(node -> Fields.of(node, problems));
    return new PrometheusRules(
        rules.values().stream().map(PrometheusRules::group).toList(),
        top.map(fields -> fields.texts("rule_files")).orElse(List.of()),
        top.flatMap(fields -> fields.fields("global"))
            .flatMap(global -> global.duration("evaluation_interval"))
            .orElse(Duration.ofMinutes(1)),
        server.labelling());
  }

  private static RuleGroupSpec group(List<Server.Rule> rules) {
    Server.Rule first = rules.getFirst();
    return new RuleGroupSpec(
        first.name().file(),
        first.name().group(),
        Optional.of(first.group().interval()),
        Optional.empty(),
        first.group().limit().orElse(0),
        rules.stream().map(PrometheusRules::rule).toList());
  }

  private static RuleSpec rule(Server.Rule rule) {
    var labels = new TreeMap<>(rule.labels().toMap());
    if (!rule.name().alerting()) {
      return new RuleSpec.Recording(rule.name().rule(), rule.expression(), labels, 0);
    }
    return new RuleSpec.Alerting(
        rule.name().rule(),
        rule.expression(),
        rule.holdFor(),
        rule.keepFiringFor(),
        labels,
        new TreeMap<>(),
        0);
  }

  /// The alerts as this Prometheus would send them.
  public List<Alert> sent(List<Alert> alerts) {
    return AlertRelabeling.apply(labelling.external(), labelling.alertRelabeling(), alerts);
  }

  /// Whether an alert has no external label of another Prometheus. A replica counts as this one.
  public boolean mayHaveSent(Labels alert) {
    Labels own = labelling.notified(Labels.EMPTY).retain(labelling.external().toMap().keySet());
    return own.filter(alert::has).equals(alert.filter(own::has));
  }
}
