package tocsin.server.migration;

import static java.nio.charset.StandardCharsets.UTF_8;
import static tocsin.server.migration.SnapshotWriter.message;
import static tocsin.server.migration.SnapshotWriter.time;

import io.airlift.compress.v3.xxhash.XxHash64JavaHasher;
import java.io.ByteArrayOutputStream;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import tocsin.alert.Alert;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.nflog.LogEntry;
import tocsin.nflog.LogKey;
import tocsin.storage.codec.CorruptDataException;
import tocsin.storage.codec.ProtoOut;

/// The last notification for a group and integration, as Alertmanager's log has it.
///
/// @param firing alerts by their [#hash], which differs from their fingerprint
public record ImportedEntry(
    Instant at,
    Set<Long> firing,
    Set<Long> resolved,
    Map<String, String> receiverData,
    Instant expiresAt) {
  /// The hash that identifies an alert in Alertmanager's notification log.
  public static long hash(Labels alert) {
    var bytes = new ByteArrayOutputStream();
    alert.forEachLabel((name, value) -> {
      bytes.writeBytes(name.getBytes(UTF_8));
      bytes.write(0xff);
      bytes.writeBytes(value.getBytes(UTF_8));
      bytes.write(0xff);
    });
    return XxHash64JavaHasher.hash(bytes.toByteArray(), 0, bytes.size(), 0);
  }

  /// Decodes a record of the `nflog` file.
  static List<Map.Entry<LogKey, ImportedEntry>> decode(SnapshotMessage record)
      throws CorruptDataException {
    SnapshotMessage entry = record.required(1, "entry");
    SnapshotMessage receiver = entry.required(2, "receiver");
    var data = new HashMap<String, String>();
    for (SnapshotMessage pair : entry.messages(8)) {
      data.put(pair.text(1), pair.required(2, "receiver_data").text(1));
    }
    var key =
        new LogKey(entry.text(1), receiver.text(1), receiver.text(2), (int) receiver.number(3));
    return List.of(
        Map.entry(
            key,
            new ImportedEntry(
                entry.time(5, "timestamp"),
                entry.numbers(6),
                entry.numbers(7),
                data,
                record.time(2, "expires_at"))));
  }

  /// Encodes a record of the `nflog` file.
  ProtoOut encode(LogKey key) {
    ProtoOut receiver =
        message().text(1, key.receiver()).text(2, key.integration()).varint(3, key.index());
    ProtoOut entry = message().text(1, key.group()).message(2, receiver).message(5, time(at));
    firing.stream().sorted().forEach(hash -> entry.varint(6, hash));
    resolved.stream().sorted().forEach(hash -> entry.varint(7, hash));
    new TreeMap<>(receiverData)
        .forEach((name, value) ->
            entry.message(8, message().text(1, name).message(2, message().text(1, value))));
    return message().message(1, entry).message(2, time(expiresAt));
  }

  /// An entry from a clock that is ahead must not override Tocsin's later notifications.
  ImportedEntry notAfter(Instant now) {
    return at.isAfter(now)
        ? new ImportedEntry(now, firing, resolved, receiverData, expiresAt)
        : this;
  }

  /// The part of this entry that is about `alerts`, by their fingerprints.
  LogEntry about(List<Alert> alerts) {
    var firingIds = new HashSet<Fingerprint>();
    var resolvedIds = new HashSet<Fingerprint>();
    for (Alert alert : alerts) {
      long hash = hash(alert.labels());
      if (firing.contains(hash)) {
        firingIds.add(alert.fingerprint());
      } else if (resolved.contains(hash)) {
        resolvedIds.add(alert.fingerprint());
      }
    }
    return new LogEntry(at, firingIds, resolvedIds, Set.of(), receiverData, expiresAt);
  }
}
