package tocsin.server.adapters;

import io.prometheus.metrics.core.metrics.Summary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import tocsin.alert.Alert;
import tocsin.alert.EventLabels;
import tocsin.alerts.AlertMerge;
import tocsin.alerts.AlertSchema;
import tocsin.labels.Labels;
import tocsin.mesh.Mesh;
import tocsin.server.cli.export.Exporter;
import tocsin.server.configs.DocumentKey;
import tocsin.server.configs.HistorySchema;
import tocsin.server.migration.AlertmanagerExport;
import tocsin.server.reload.RollbackWarnings;

/// Provides `tocsin export`.
public final class DirectoryExporter implements Exporter {
  @Override
  public boolean hasUnimportedFiles(Path directory) throws IOException {
    return AlertmanagerExport.hasUnimportedFiles(directory);
  }

  @Override
  public Summary export(Path data, Path target, Duration retention) throws IOException {
    AlertmanagerExport.Summary written =
        AlertmanagerExport.export(data, target, retention, Instant.now());
    var warnings = new ArrayList<>(written.warnings());
    warnings.addAll(new RollbackWarnings(data).read());
    warnings.addAll(uploadedConfiguration(data));
    return new Summary(written.silences(), written.notifications(), warnings);
  }

  @Override
  public List<Alert> openEvents(Path data) throws IOException {
    var schema = AlertSchema.of(Duration.ZERO);
    Path log = data.resolve("state").resolve(schema.name());
    var newest = new TreeMap<Labels, Alert>();
    if (Files.exists(log)) {
      var _ =
          Mesh.read(
              log,
              schema,
              (_, alert) -> {
                if (EventLabels.isEvent(alert.labels())) {
                  newest.merge(
                      alert.labels(), alert, (a, b) -> AlertMerge.of(List.of(a, b), Instant.now()));
                }
              });
    }
    return newest.values().stream().filter(alert -> !alert.isResolved(Instant.now())).toList();
  }

  /// Names the documents of the configuration API, which exist in no file. They may hold secrets,
  /// so their content is not shown.
  private static List<String> uploadedConfiguration(Path data) {
    Path log = data.resolve("state").resolve(HistorySchema.MAP.name());
    var documents = new TreeSet<DocumentKey>();
    try {
      if (Files.exists(log)) {
        var _ =
            Mesh.read(
                log,
                HistorySchema.MAP,
                (key, history) -> history.content().ifPresent(_ -> documents.add(key)));
      }
    } catch (IOException | IllegalArgumentException e) {
      // The silences and the log are written, and a rollback must go on.
      return List.of("Cannot list the uploaded configuration in " + log + ": " + e.getMessage());
    }
    return documents.stream().map(DirectoryExporter::notExported).toList();
  }

  private static String notExported(DocumentKey key) {
    if (key.isOnCall()) {
      return "Uploaded schedules and escalations "
          + key
          + " are not exported. Alertmanager has none";
    }
    return key.isGroup()
        ? "Uploaded rule group " + key + " is not exported. Add it to Prometheus's rule files"
        : "Uploaded routes "
            + key
            + " are not exported. Add them to Alertmanager's configuration file";
  }
}
