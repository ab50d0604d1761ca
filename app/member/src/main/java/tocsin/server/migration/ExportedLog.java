package tocsin.server.migration;

import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tocsin.labels.Fingerprint;
import tocsin.nflog.LogEntry;
import tocsin.nflog.LogKey;

/// Translates Tocsin's notification log into Alertmanager's.
///
/// Alertmanager suppresses a firing alert whose hash is in the entry, and sends a group's
/// resolution only if the entry has any firing hash. So an alert that needs a resolution but must
/// be sent if it fires, or whose labels are no longer known, is written as a number that is no
/// alert's hash.
///
/// @param hashes the [ImportedEntry#hash] of each stored alert
record ExportedLog(Map<Fingerprint, Long> hashes) {
  /// The unexpired entries.
  ///
  /// @param imported these count too, because Tocsin copies only the alerts that it has received
  Map<LogKey, ImportedEntry> entries(
      Map<LogKey, LogEntry> own, Map<LogKey, ImportedEntry> imported, Instant now) {
    var entries = new HashMap<>(imported);
    own.forEach(
        (key, entry) -> entries.put(key, newest(entry, Optional.ofNullable(imported.get(key)))));
    entries.values().removeIf(entry -> !entry.expiresAt().isAfter(now));
    entries.replaceAll((_, entry) -> entry.notAfter(now));
    return entries;
  }

  private ImportedEntry newest(LogEntry own, Optional<ImportedEntry> imported) {
    if (imported.filter(entry -> entry.at().isAfter(own.at())).isPresent()) {
      return imported.get();
    }
    var firing = new HashSet<Long>();
    var resolved = new HashSet<Long>();
    imported
        .filter(entry -> entry.at().equals(own.at()))
        .ifPresent(same -> {
          firing.addAll(same.firing());
          resolved.addAll(same.resolved());
        });
    Set<Fingerprint> notified = own.notified();
    own.needsResolution().forEach(id -> firing.remove(hash(id)));
    own.awaited().forEach(id -> firing.add(notified.contains(id) ? hash(id) : id.bits()));
    own.resolved().forEach(id -> resolved.add(hash(id)));
    return new ImportedEntry(own.at(), firing, resolved, own.receiverData(), own.expiresAt());
  }

  private long hash(Fingerprint id) {
    return hashes.getOrDefault(id, id.bits());
  }
}
