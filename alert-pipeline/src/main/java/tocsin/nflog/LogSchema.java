package tocsin.nflog;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeMap;
import tocsin.labels.Fingerprint;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;
import tocsin.replica.Stamp;
import tocsin.replica.Versioned;

/// The replicated map `nflog`: the last notification of each key, with concurrent ones.
public final class LogSchema implements MapSchema<LogKey, SharedEntry> {
  /// Version 1 had no concurrent entries.
  private static final int VERSION = 2;

  /// A stamp, two instants and no alerts.
  private static final int MIN_ENTRY_BYTES = 16;

  @Override
  public String name() {
    return "nflog";
  }

  @Override
  public Codec<LogKey> keys() {
    return new Keys();
  }

  @Override
  public Codec<SharedEntry> values() {
    return new Values();
  }

  @Override
  public Versioned<SharedEntry> merge(Versioned<SharedEntry> a, Versioned<SharedEntry> b) {
    return SharedEntry.joined(a, b, LogSchema::greater);
  }

  private static LogEntry greater(LogEntry a, LogEntry b) {
    return Arrays.compareUnsigned(Values.bytes(a), Values.bytes(b)) >= 0 ? a : b;
  }

  @Override
  public Duration longestAbsence() {
    return Duration.ofHours(1);
  }

  @Override
  public Instant expiresAt(LogKey key, SharedEntry value) {
    return value.together().expiresAt();
  }

  private static final class Keys implements Codec<LogKey> {
    @Override
    public byte[] encode(LogKey key) {
      return new FieldWriter(VERSION)
          .text(key.group())
          .text(key.receiver())
          .text(key.integration())
          .number(key.index())
          .bytes();
    }

    @Override
    public LogKey decode(byte[] bytes) {
      var fields = new FieldReader(bytes, VERSION);
      var key = new LogKey(fields.text(), fields.text(), fields.text(), (int) fields.number());
      fields.end();
      return key;
    }
  }

  private static final class Values implements Codec<SharedEntry> {
    @Override
    public byte[] encode(SharedEntry entry) {
      var fields = new FieldWriter(VERSION);
      write(fields, entry.latest());
      fields.number(entry.beside().size());
      for (Versioned<LogEntry> version : entry.beside()) {
        fields.fixed(version.stamp().hlc()).text(version.stamp().member());
        write(fields, version.value());
      }
      fields.number(entry.known().size());
      new TreeMap<>(entry.known()).forEach((member, hlc) -> fields.text(member).fixed(hlc));
      return fields.bytes();
    }

    static byte[] bytes(LogEntry version) {
      var fields = new FieldWriter(VERSION);
      write(fields, version);
      return fields.bytes();
    }

    private static void write(FieldWriter fields, LogEntry version) {
      fields.instant(version.at());
      write(fields, version.firing());
      write(fields, version.resolved());
      write(fields, version.needsResolution());
      fields.texts(version.receiverData()).instant(version.expiresAt());
    }

    private static void write(FieldWriter fields, Set<Fingerprint> ids) {
      fields.number(ids.size());
      LogEntry.sorted(ids).forEach(id -> fields.fixed(id.bits()));
    }

    @Override
    public SharedEntry decode(byte[] bytes) {
      var fields = new FieldReader(bytes, VERSION);
      LogEntry latest = version(fields);
      if (fields.version() == 1) {
        fields.end();
        return SharedEntry.first(latest);
      }
      var beside = new ArrayList<Versioned<LogEntry>>();
      for (int left = fields.count(MIN_ENTRY_BYTES); left > 0; left--) {
        var stamp = new Stamp(fields.fixed(), fields.text());
        beside.add(new Versioned<>(version(fields), stamp));
      }
      var known = new HashMap<String, Long>();
      for (int left = fields.count(1 + Long.BYTES); left > 0; left--) {
        known.put(fields.text(), fields.fixed());
      }
      fields.end();
      return new SharedEntry(latest, beside, known);
    }

    private static LogEntry version(FieldReader fields) {
      return new LogEntry(
          fields.instant(),
          read(fields),
          read(fields),
          fields.version() == 1 ? Set.of() : read(fields),
          fields.texts(),
          fields.instant());
    }

    private static Set<Fingerprint> read(FieldReader fields) {
      int count = fields.count(Long.BYTES);
      Set<Fingerprint> ids = HashSet.newHashSet(count);
      for (int i = 0; i < count; i++) {
        ids.add(new Fingerprint(fields.fixed()));
      }
      return ids;
    }
  }
}
