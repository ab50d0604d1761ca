package tocsin.server.migration;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import tocsin.alerts.AlertSchema;
import tocsin.files.PrivateFiles;
import tocsin.labels.Fingerprint;
import tocsin.mesh.Mesh;
import tocsin.nflog.LogEntry;
import tocsin.nflog.LogKey;
import tocsin.nflog.LogSchema;
import tocsin.outbox.OutboxEntry;
import tocsin.outbox.OutboxSchema;
import tocsin.replica.MapSchema;
import tocsin.silence.RecurringEntry;
import tocsin.silence.RecurringSchema;
import tocsin.silence.Silence;
import tocsin.silence.SilenceSchema;

/// Writes Alertmanager's files from the replicated maps in a data directory, which it only reads.
public final class AlertmanagerExport {
  /// What was written.
  public record Summary(int silences, int notifications, List<String> warnings) {}

  private AlertmanagerExport() {}

  /// Whether a directory has files of Alertmanager that Tocsin neither imported nor wrote.
  public static boolean hasUnimportedFiles(Path directory) throws IOException {
    return AlertmanagerFiles.read(directory).isNew();
  }

  /// Writes `silences` and `nflog` into `target`.
  ///
  /// @param retention how long Alertmanager keeps a silence after its end
  public static Summary export(Path data, Path target, Duration retention, Instant now)
      throws IOException {
    var maps = new StoredMaps(data.resolve("state"), new ArrayList<>());
    List<Silence> silences = silences(maps, now.minus(retention));
    Map<LogKey, ImportedEntry> log = notifications(maps, now);
    warnOfWhatStaysBehind(maps);
    PrivateFiles.createFolder(target);
    new AlertmanagerFiles(
            target,
            SnapshotWriter.file(
                silences.stream().map(each -> SilenceSnapshot.encode(each, retention, now))),
            SnapshotWriter.file(
                log.entrySet().stream()
                    .sorted(Map.Entry.comparingByKey(Comparator.comparing(LogKey::toString)))
                    .map(each -> each.getValue().encode(each.getKey()))))
        .write();
    try {
      SecondSwitch.markExported(data, now);
    } catch (IOException _) {
      maps.warnings().add(data + " is not writable. Empty it before you switch to Tocsin again");
    }
    return new Summary(silences.size(), log.size(), maps.warnings());
  }

  private static List<Silence> silences(StoredMaps maps, Instant endedAfter) throws IOException {
    var byId = new TreeMap<String, Silence>();
    maps.read(SilenceSchema.of(Duration.ZERO), byId::put);
    return byId.values().stream().filter(each -> each.endsAt().isAfter(endedAfter)).toList();
  }

  /// Reads the alerts last, so that those of a running member cover its log.
  private static Map<LogKey, ImportedEntry> notifications(StoredMaps maps, Instant now)
      throws IOException {
    var own = new HashMap<LogKey, LogEntry>();
    maps.read(LogSchema.MAP, (key, entry) -> own.put(key, entry.together()));
    var imported = new HashMap<LogKey, ImportedEntry>();
    maps.read(ImportedLogSchema.MAP, imported::put);
    var hashes = new HashMap<Fingerprint, Long>();
    maps.read(
        AlertSchema.of(Duration.ZERO),
        (_, alert) -> hashes.put(alert.fingerprint(), ImportedEntry.hash(alert.labels())));
    return new ExportedLog(hashes).entries(own, imported, now);
  }

  private static void warnOfWhatStaysBehind(StoredMaps maps) throws IOException {
    maps.warnOf(
        OutboxSchema.MAP,
        OutboxEntry::isOpen,
        "Undelivered notifications: %d. Alertmanager will send only those whose alerts it"
            + " receives again");
    maps.warnOf(
        RecurringSchema.MAP,
        entry -> entry.status() != RecurringEntry.Status.DELETED,
        "Recurring silences: %d. Only their current and next windows are exported");
  }

  /// The logs of a member's maps, and the warnings that reading them gave.
  private record StoredMaps(Path state, List<String> warnings) {
    <K, V> void read(MapSchema<K, V> schema, BiConsumer<K, V> each) throws IOException {
      Path log = state.resolve(schema.name());
      try {
        long corrupt = Files.exists(log) ? Mesh.read(log, schema, each) : 0;
        if (corrupt > 0) {
          warnings.add(
              "Skipped %d damaged bytes in %s. Prefer the export of another member"
                  .formatted(corrupt, log));
        }
      } catch (IllegalArgumentException e) {
        throw new IOException(log + ": " + e.getMessage(), e);
      }
    }

    <K, V> void warnOf(MapSchema<K, V> schema, Predicate<V> counts, String format)
        throws IOException {
      var values = new ArrayList<V>();
      read(schema, (_, value) -> values.add(value));
      long count = values.stream().filter(counts).count();
      if (count > 0) {
        warnings.add(format.formatted(count));
      }
    }
  }
}
