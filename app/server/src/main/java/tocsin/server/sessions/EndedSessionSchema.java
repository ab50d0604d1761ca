package tocsin.server.sessions;

import java.time.Duration;
import java.time.Instant;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;
import tocsin.replica.Replication;

/// The replicated map `ended-sessions`: by session, when its cookie expires. All writes of a key
/// have the same value.
public final class EndedSessionSchema implements MapSchema<String, Instant> {
  static final String NAME = "ended-sessions";
  private static final int VERSION = 1;

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public Codec<String> keys() {
    return Codec.text(VERSION);
  }

  @Override
  public Codec<Instant> values() {
    return new Codec<>() {
      @Override
      public byte[] encode(Instant expiry) {
        return new FieldWriter(VERSION).instant(expiry).bytes();
      }

      @Override
      public Instant decode(byte[] bytes) {
        var in = new FieldReader(bytes, VERSION);
        Instant expiry = in.instant();
        in.end();
        return expiry;
      }
    };
  }

  @Override
  public Instant expiresAt(String session, Instant expiry) {
    return expiry.plus(Replication.CLOCKS_APART);
  }

  /// An entry is never revoked, so no absence makes it stale.
  @Override
  public Duration longestAbsence() {
    return Duration.ofDays(3650);
  }

  @Override
  public boolean isAwaited() {
    return false;
  }

  @Override
  public boolean isReadAfterWrite() {
    return true;
  }
}
