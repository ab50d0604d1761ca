package tocsin.incident;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import tocsin.labels.Fingerprint;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;

/// The replicated map `incidents`. The newest write wins. Members write the same times, and
/// [Escalations] restores one that a member with an old copy has postponed.
public final class IncidentSchema implements MapSchema<IncidentKey, Incident> {
  private static final int VERSION = 1;

  private final Duration retention;

  /// A schema that keeps incidents for `retention` after the last write.
  public IncidentSchema(Duration retention) {
    this.retention = retention;
  }

  @Override
  public String name() {
    return "incidents";
  }

  @Override
  public Codec<IncidentKey> keys() {
    return new Keys();
  }

  @Override
  public Codec<Incident> values() {
    return new Values();
  }

  @Override
  public Instant expiresAt(IncidentKey key, Incident value) {
    return value.at().plus(retention);
  }

  static final class Keys implements Codec<IncidentKey> {
    @Override
    public byte[] encode(IncidentKey key) {
      return new FieldWriter(VERSION).text(key.group()).text(key.receiver()).bytes();
    }

    @Override
    public IncidentKey decode(byte[] bytes) {
      var fields = new FieldReader(bytes, VERSION);
      var key = new IncidentKey(fields.text(), fields.text());
      fields.end();
      return key;
    }
  }

  private static final class Values implements Codec<Incident> {
    private static final int SMALLEST = Long.BYTES + 2;

    @Override
    public byte[] encode(Incident value) {
      var fields = new FieldWriter(VERSION).instant(value.at()).number(value.since().size());
      new TreeMap<>(value.since())
          .forEach((alert, since) -> fields.fixed(alert.bits()).instant(since));
      return fields.bytes();
    }

    @Override
    public Incident decode(byte[] bytes) {
      var fields = new FieldReader(bytes, VERSION);
      Instant at = fields.instant();
      int count = fields.count(SMALLEST);
      Map<Fingerprint, Instant> since = HashMap.newHashMap(count);
      for (int i = 0; i < count; i++) {
        since.put(new Fingerprint(fields.fixed()), fields.instant());
      }
      fields.end();
      return new Incident(since, at);
    }
  }
}
