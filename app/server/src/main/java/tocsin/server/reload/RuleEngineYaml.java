package tocsin.server.reload;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tocsin.alertmanagers.Alerting;
import tocsin.alertmanagers.AlertmanagerSet;
import tocsin.alertmanagers.Discovery;
import tocsin.alertmanagers.Discovery.TargetGroup;
import tocsin.config.settings.Settings;
import tocsin.duration.DurationText;
import tocsin.labels.Quoting;
import tocsin.relabel.RelabelRule;

/// Prints the rule engine's settings in Prometheus's format, for `/status/config`.
final class RuleEngineYaml {
  private RuleEngineYaml() {}

  static String print(Settings own, List<String> globs) {
    var yaml = new StringBuilder("global:\n");
    yaml.append("  evaluation_interval: ")
        .append(DurationText.format(own.evaluation().interval()))
        .append('\n');
    if (!own.evaluation().queryOffset().isZero()) {
      yaml.append("  rule_query_offset: ")
          .append(DurationText.format(own.evaluation().queryOffset()))
          .append('\n');
    }
    if (!own.externalLabels().isEmpty()) {
      yaml.append("  external_labels:\n");
      own.externalLabels()
          .forEachLabel((name, value) ->
              yaml.append("    ")
                  .append(quoted(name))
                  .append(": ")
                  .append(quoted(value))
                  .append('\n'));
    }
    if (!globs.isEmpty()) {
      yaml.append("rule_files:\n");
      globs.forEach(glob -> yaml.append("- ").append(quoted(glob)).append('\n'));
    }
    alerting(own.outgoing().alerting(), yaml);
    return yaml.toString();
  }

  /// Omits secrets.
  private static void alerting(Alerting alerting, StringBuilder yaml) {
    if (alerting.alertmanagers().isEmpty() && alerting.relabel().isEmpty()) {
      return;
    }
    yaml.append("alerting:\n");
    if (!alerting.relabel().isEmpty()) {
      yaml.append("  alert_relabel_configs:\n");
      alerting.relabel().forEach(rule -> relabel(rule.terms(), yaml));
    }
    if (!alerting.alertmanagers().isEmpty()) {
      yaml.append("  alertmanagers:\n");
    }
    for (AlertmanagerSet set : alerting.alertmanagers()) {
      yaml.append("  - scheme: ")
          .append(set.endpoint().scheme())
          .append("\n    path_prefix: ")
          .append(quoted(set.endpoint().pathPrefix()))
          .append("\n    timeout: ")
          .append(DurationText.format(set.endpoint().timeout()))
          .append("\n    api_version: v2\n");
      for (Discovery discovery : set.discoveries()) {
        yaml.append("    ").append(found(discovery)).append('\n');
      }
    }
  }

  /// Omits defaults, which some actions must not be given.
  private static void relabel(RelabelRule.Terms terms, StringBuilder yaml) {
    yaml.append("  - action: ").append(terms.action()).append('\n');
    Map<String, String> defaults = fields(RelabelRule.Terms.DEFAULT);
    fields(terms)
        .forEach((key, value) -> {
          if (!value.equals(defaults.get(key))) {
            yaml.append("    ").append(key).append(": ").append(value).append('\n');
          }
        });
  }

  private static Map<String, String> fields(RelabelRule.Terms terms) {
    return new TreeMap<>(
        Map.of(
            "source_labels", terms.sources().stream().map(Quoting::quote).toList().toString(),
            "separator", Quoting.quote(terms.separator()),
            "regex", Quoting.quote(terms.regex()),
            "modulus", Long.toUnsignedString(terms.modulus()),
            "target_label", Quoting.quote(terms.result().target()),
            "replacement", Quoting.quote(terms.result().replacement())));
  }

  private static String found(Discovery discovery) {
    return switch (discovery) {
      case Discovery.Static(List<TargetGroup> groups) ->
          "static_configs:"
              + groups.stream()
                  .map(group -> "\n    - targets: " + quoted(group.targets()))
                  .collect(Collectors.joining());
      case Discovery.Dns dns ->
          "dns_sd_configs:\n    - names: "
              + quoted(dns.names())
              + "\n      refresh_interval: "
              + DurationText.format(dns.refresh())
              + "\n      type: "
              + dns.kind()
              + (dns.port() == 0 ? "" : "\n      port: " + dns.port());
      case Discovery.Files files ->
          "file_sd_configs:\n    - files: "
              + quoted(files.globs())
              + "\n      refresh_interval: "
              + DurationText.format(files.refresh());
      case Discovery.Http http ->
          "http_sd_configs:\n    - url: <secret>\n      refresh_interval: "
              + DurationText.format(http.refresh());
    };
  }

  private static String quoted(List<String> texts) {
    return texts.stream().map(RuleEngineYaml::quoted).collect(Collectors.joining(", ", "[", "]"));
  }

  private static String quoted(String text) {
    return text.matches("[A-Za-z_/][A-Za-z0-9_./-]*") ? text : "'" + text.replace("'", "''") + "'";
  }
}
