package tocsin.server.environment;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.alerts.AlertSchema;
import tocsin.dispatch.GroupSchema;
import tocsin.durable.NewerFormatException;
import tocsin.events.EventSchema;
import tocsin.history.DiskHistory;
import tocsin.incident.AckSchema;
import tocsin.incident.IncidentSchema;
import tocsin.incident.NoteSchema;
import tocsin.incident.TakingSchema;
import tocsin.incident.continuity.UptimeSchema;
import tocsin.inhibit.ChoiceSchema;
import tocsin.late.LateAlerts;
import tocsin.mesh.Mesh;
import tocsin.nflog.LogSchema;
import tocsin.notify.ClaimSchema;
import tocsin.notify.SenderStatusSchema;
import tocsin.oncall.AnnouncedSchema;
import tocsin.oncall.CalendarSchema;
import tocsin.oncall.FetchSchema;
import tocsin.oncall.HeartbeatSchema;
import tocsin.oncall.OverrideSchema;
import tocsin.outbox.OutboxSchema;
import tocsin.outbox.PauseSchema;
import tocsin.pipeline.DeferredSchema;
import tocsin.problem.AbsenceSchema;
import tocsin.problem.RetirementSchema;
import tocsin.receipt.ReceiptSchema;
import tocsin.replica.MapSchema;
import tocsin.rules.schedule.RuleMaps;
import tocsin.server.configs.HistorySchema;
import tocsin.server.forms.SubmissionSchema;
import tocsin.server.member.configuration.VariablesSchema;
import tocsin.server.member.environment.StartException;
import tocsin.server.migration.ImportedLogSchema;
import tocsin.server.notebooks.NotebookSchema;
import tocsin.server.sessions.EndedSessionSchema;
import tocsin.server.shadow.ObservationSchema;
import tocsin.server.shadow.rules.ComparisonSchema;
import tocsin.silence.RecurringSchema;
import tocsin.silence.SilenceSchema;
import tocsin.storage.ha.ElectionSchema;
import tocsin.storage.local.LocalStore;
import tocsin.storage.remote.RemoteWriteSink;

/// Stops start-up on data of a newer format, before any component can repair or compact it.
public final class DataFormat {
  /// The format of the data directory that this version writes. A directory without a marker has
  /// format 1.
  public static final int VERSION = 1;

  private static final Logger LOG = LoggerFactory.getLogger(DataFormat.class);
  private static final String MARKER = "format-version";

  private DataFormat() {}

  /// The schemas of all replicated maps. Only for decoding: their retention is not configured.
  public static List<MapSchema<?, ?>> maps() {
    var maps = new ArrayList<>(RuleMaps.schemas());
    maps.addAll(LateAlerts.schemas());
    maps.addAll(
        List.of(
            AbsenceSchema.MAP,
            AckSchema.of(Duration.ZERO),
            AlertSchema.of(Duration.ZERO),
            ChoiceSchema.MAP,
            NoteSchema.MAP,
            TakingSchema.MAP,
            ClaimSchema.MAP,
            ComparisonSchema.MAP,
            DeferredSchema.MAP,
            SenderStatusSchema.MAP,
            ElectionSchema.MAP,
            EndedSessionSchema.MAP,
            EventSchema.MAP,
            SubmissionSchema.MAP,
            GroupSchema.MAP,
            HistorySchema.MAP,
            IncidentSchema.of(Duration.ZERO),
            ImportedLogSchema.MAP,
            LogSchema.MAP,
            ObservationSchema.MAP,
            NotebookSchema.MAP,
            OutboxSchema.MAP,
            OverrideSchema.MAP,
            HeartbeatSchema.MAP,
            AnnouncedSchema.MAP,
            CalendarSchema.MAP,
            FetchSchema.MAP,
            PauseSchema.MAP,
            ReceiptSchema.MAP,
            RecurringSchema.MAP,
            RetirementSchema.MAP,
            SilenceSchema.of(Duration.ZERO),
            UptimeSchema.MAP,
            VariablesSchema.MAP));
    return maps;
  }

  /// Checks the directory without changing it, then adds the marker if it is missing. The caller
  /// holds the directory's lock.
  static void checkAndMark(Path folder) throws IOException, StartException {
    Path marker = folder.resolve(MARKER);
    int version = readMarker(marker);
    if (version > VERSION) {
      throw new NewerFormatException(marker, "data format version", version, VERSION);
    }
    for (Path log : subdirectories(folder.resolve("state"))) {
      checkMap(log);
    }
    for (Path queue : subdirectories(folder.resolve("remote-write"))) {
      RemoteWriteSink.checkFormat(queue);
    }
    DiskHistory.checkFormat(folder.resolve("history"));
    LocalStore.checkFormat(folder.resolve("samples"));
    if (version < VERSION) {
      writeMarker(marker);
    }
  }

  private static void checkMap(Path log) throws IOException {
    for (MapSchema<?, ?> schema : maps()) {
      if (log.endsWith(schema.name())) {
        Mesh.checkFormat(log, schema);
        return;
      }
    }
    LOG.atWarn()
        .addKeyValue("dir", log)
        .log(
            "Found a replicated map that this version does not use; it will be left"
                + " unchanged");
  }

  /// Returns 0 if the marker is missing, or blank after an interrupted write.
  private static int readMarker(Path marker) throws IOException, StartException {
    String text =
        Files.exists(marker) ? Files.readString(marker, StandardCharsets.ISO_8859_1).trim() : "";
    try {
      return text.isEmpty() ? 0 : Integer.parseInt(text);
    } catch (NumberFormatException e) {
      throw new StartException(
          marker
              + " does not contain a format version (this version of Tocsin supports "
              + VERSION
              + "). Delete the file if no newer version has used the directory",
          e);
    }
  }

  /// Format 1 is valid without a marker, so a full disk does not stop the member.
  private static void writeMarker(Path marker) {
    try {
      Files.writeString(marker, VERSION + "\n");
    } catch (IOException e) {
      LOG.atWarn()
          .addKeyValue("file", marker)
          .addKeyValue("err", e)
          .log("Writing the data format marker failed; the next start will try again");
    }
  }

  /// Leaves out directories that this process cannot read, such as a volume's `lost+found`.
  private static List<Path> subdirectories(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> children = Files.list(folder)) {
      return children.filter(Files::isDirectory).filter(Files::isReadable).sorted().toList();
    }
  }
}
