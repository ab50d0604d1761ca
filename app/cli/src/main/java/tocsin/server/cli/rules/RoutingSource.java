package tocsin.server.cli.rules;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tocsin.config.alertmanager.AlertmanagerFile;
import tocsin.labels.Labels;
import tocsin.oncall.OnCallConfig;
import tocsin.pipeline.ConfiguredReach;
import tocsin.pipeline.PipelineConfig;
import tocsin.relabel.RelabelReader;
import tocsin.relabel.RelabelRule;
import tocsin.server.cli.command.ConfigFiles;
import tocsin.server.cli.command.Globals;
import tocsin.server.cli.command.TocsinApi;
import tocsin.server.responses.StepsResponse;
import tocsin.server.rulecheck.AlertRouting;
import tocsin.yaml.Fields;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlReader;

/// Finds the routing that the alerts of checked rules would take.
final class RoutingSource {
  private static final Path SERVED = Path.of("the server's configuration");

  private static final String STEPS = "/receivers/steps";

  private RoutingSource() {}

  /// Takes the routing tree from a file, from `--alertmanager.url`, or from the queried server if
  /// that routes its own alerts. External labels and relabelling come from the queried server.
  static Optional<AlertRouting> read(
      @Nullable Path file, Globals globals, PrometheusTarget target) {
    var problems = new Problems();
    Optional<Fields> engine =
        YamlReader.read(
                SERVED.toString(),
                target.optional("/api/v1/status/config").path("data").path("yaml").asText(),
                problems)
            .map(top -> Fields.of(top, problems));
    Optional<Fields> alerting = engine.flatMap(top -> top.fields("alerting"));
    Labels external =
        engine
            .flatMap(top -> top.fields("global"))
            .map(global -> Labels.of(global.textMap("external_labels")))
            .orElse(Labels.EMPTY);
    List<RelabelRule> relabel =
        alerting
            .map(fields -> RelabelReader.read(fields, "alert_relabel_configs"))
            .orElse(List.of());
    boolean sendsElsewhere =
        alerting.filter(fields -> !fields.items("alertmanagers").isEmpty()).isPresent();
    return tree(file, globals, target, sendsElsewhere)
        .map(AlertmanagerFile.Read::pipeline)
        .map(config ->
            new AlertRouting(
                config.route(),
                discarding(config, file == null, globals, target),
                external,
                relabel));
  }

  /// Steps are not in `alertmanager.yml`, so only the server knows which receivers without
  /// integrations page somebody.
  private static Set<String> discarding(
      PipelineConfig config, boolean isServed, Globals globals, PrometheusTarget target) {
    var names =
        new HashSet<>(
            ConfiguredReach.offline(config.receivers(), config.outbox(), OnCallConfig.NONE)
                .discarding());
    if (!names.isEmpty()) {
      JsonNode served =
          globals.url != null && !globals.url.isEmpty()
              ? globals.own().optional(STEPS)
              : target.optional("/api/tocsin/v1" + STEPS);
      for (StepsResponse each : TocsinApi.readAll(served, StepsResponse.class)) {
        // A file that empties a receiver is judged by itself, unless that receiver has
        // steps.
        if (!each.discards() && (isServed || !each.steps().isEmpty())) {
          names.remove(each.receiver());
        }
      }
    }
    return names;
  }

  private static Optional<AlertmanagerFile.Read> tree(
      @Nullable Path file, Globals globals, PrometheusTarget target, boolean sendsElsewhere) {
    if (file != null) {
      return Optional.of(ConfigFiles.read(file, ConfigFiles.text(file)));
    }
    if (globals.url != null && !globals.url.isEmpty()) {
      return Optional.of(
          ConfigFiles.read(SERVED, globals.api().status().at("/config/original").asText()));
    }
    return Optional.of(
            sendsElsewhere ? "" : target.optional("/api/v2/status").at("/config/original").asText())
        .filter(text -> !text.isEmpty())
        .map(text -> ConfigFiles.read(SERVED, text));
  }
}
