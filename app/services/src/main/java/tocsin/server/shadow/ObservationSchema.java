package tocsin.server.shadow;

import java.time.Duration;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;
import tocsin.replica.MapSchema.Sync;

/// The replicated map `shadow`. Each entry is written once, under a random key.
public final class ObservationSchema {
  private static final Duration RETENTION = Duration.ofDays(7);

  public static final MapSchema<String, Observation> MAP =
      MapSchema.of(
              "shadow",
              Sync.BACKGROUND,
              Codec.TEXT,
              Codec.of(1, ObservationSchema::write, ObservationSchema::read))
          .expiring((_, value) -> value.at().plus(RETENTION));

  private ObservationSchema() {}

  private static void write(FieldWriter out, Observation value) {
    out.flag(value.fromAlertmanager())
        .instant(value.at())
        .text(value.receiver())
        .text(value.groupKey());
    out.number(value.firing()).number(value.resolved()).number(value.truncated());
    out.fixed(value.digest()).text(value.example()).text(value.diagnosis());
  }

  private static Observation read(FieldReader in) {
    return new Observation(
        in.flag(),
        in.instant(),
        in.text(),
        in.text(),
        (int) in.number(),
        (int) in.number(),
        (int) in.number(),
        in.fixed(),
        in.text(),
        in.text());
  }
}
