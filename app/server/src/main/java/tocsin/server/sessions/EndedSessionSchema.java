package tocsin.server.sessions;

import java.time.Duration;
import java.time.Instant;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;
import tocsin.replica.MapSchema.Sync;
import tocsin.replica.MapSchema.Trait;
import tocsin.replica.Replication;

/// The replicated map `ended-sessions`: by session, when its cookie expires. All writes of a key
/// have the same value.
public final class EndedSessionSchema {
  /// An entry is never revoked, so no absence makes it stale.
  public static final MapSchema<String, Instant> MAP =
      MapSchema.of(
              "ended-sessions",
              Sync.BACKGROUND,
              Codec.text(1),
              Codec.of(1, FieldWriter::instant, FieldReader::instant))
          .expiring((_, expiry) -> expiry.plus(Replication.CLOCKS_APART))
          .survivingAbsenceOf(Duration.ofDays(3650))
          .with(Trait.READ_AFTER_WRITE);

  private EndedSessionSchema() {}
}
