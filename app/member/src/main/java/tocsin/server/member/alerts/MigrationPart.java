package tocsin.server.member.alerts;

import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.loop.EventLoop;
import tocsin.oncall.ReceiverGraph;
import tocsin.pipeline.AlertPipeline;
import tocsin.server.member.cluster.MeshPart;
import tocsin.server.member.environment.Environment;
import tocsin.server.member.environment.MemberSettings;
import tocsin.server.member.environment.StartException;
import tocsin.server.migration.AlertmanagerImport;
import tocsin.server.migration.ImportedLog;
import tocsin.server.migration.SecondSwitch;
import tocsin.server.shadow.MemberModes;
import tocsin.server.shadow.ObservationSchema;
import tocsin.server.shadow.ShadowMode;

/// Connects the import of Alertmanager's files, and shadow mode, to the pipeline.
final class MigrationPart {
  private static final Logger LOG = LoggerFactory.getLogger(MigrationPart.class);

  private final EventLoop loop;
  private final AlertPipeline pipeline;
  private final MemberModes modes;
  private final ImportedLog imported;
  private final Optional<ShadowMode> shadow;
  private Optional<AlertmanagerImport> pending;

  MigrationPart(
      MemberSettings settings,
      Optional<AlertmanagerImport> files,
      EventLoop loop,
      AlertPipeline pipeline,
      Supplier<ReceiverGraph> reach,
      MeshPart mesh,
      MemberModes modes,
      Environment environment)
      throws StartException {
    PrometheusRegistry registry = environment.registry();
    this.loop = loop;
    this.pipeline = pipeline;
    this.modes = modes;
    modes.monitor(loop, registry);
    pending = files;
    imported = loop.ask(() -> new ImportedLog(mesh.replication(), loop)).join();
    // Also open outside shadow mode, so that the entries of a past trial expire.
    var observations = loop.ask(() -> mesh.replication().open(ObservationSchema.MAP, loop)).join();
    if (settings.shadowMode()) {
      var mode =
          new ShadowMode(
              environment.outputs().shadowedAlertmanager(),
              loop,
              pipeline,
              reach,
              modes,
              observations,
              (key, copy) -> imported.add(key, copy.firing(), copy.resolved()),
              imported::addNothingFurther,
              registry);
      shadow = Optional.of(environment.opened("shadow mode", mode));
    } else {
      // In shadow mode this would suppress the notifications that are to be compared.
      loop.execute(() -> pipeline.notifications().inherit(imported));
      shadow = Optional.empty();
    }
    Gauge.builder()
        .name("tocsin_shadow_mode")
        .help("1 in shadow mode, in which no notifications are sent.")
        .register(registry)
        .set(shadow.isPresent() ? 1 : 0);
    if (settings.cluster().peers().isEmpty()) {
      importFiles();
    }
  }

  /// Reads Alertmanager's files and clears what they outdate, before the pipeline opens its maps.
  static Optional<AlertmanagerImport> prepare(MemberSettings settings) throws StartException {
    Path directory = settings.directory();
    Optional<AlertmanagerImport> files = readFiles(directory);
    boolean follows = settings.shadowMode();
    try {
      SecondSwitch.prepare(
          directory,
          follows || files.isPresent(),
          follows || files.filter(AlertmanagerImport::hasSilences).isPresent());
    } catch (IOException e) {
      throw new StartException("cannot use the data directory " + directory + ": " + e, e);
    }
    return files;
  }

  /// A damaged file stops only the first start: a leftover must not take down a member that has
  /// been paging.
  private static Optional<AlertmanagerImport> readFiles(Path directory) throws StartException {
    try {
      return AlertmanagerImport.read(directory);
    } catch (IOException e) {
      if (!Files.exists(directory.resolve("state/silences"))) {
        throw new StartException(String.valueOf(e.getMessage()), e);
      }
      LOG.atError()
          .addKeyValue("err", e.getMessage())
          .log("Import from Alertmanager failed; continuing with Tocsin's own state");
      return Optional.empty();
    }
  }

  /// Call this once the peers' state has arrived, so that old files cannot undo newer edits.
  void importFiles() {
    pending.ifPresent(files -> files.apply(loop, pipeline.silences(), imported));
    pending = Optional.empty();
  }

  MemberModes modes() {
    return modes;
  }

  Optional<ShadowMode> shadow() {
    return shadow;
  }
}
