package tocsin.server.shadow;

import java.time.Duration;
import java.time.Instant;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;

/// The replicated map `shadow`. Each entry is written once, under a random key.
public final class ObservationSchema implements MapSchema<String, Observation> {
  private static final int VERSION = 1;
  private static final Duration RETENTION = Duration.ofDays(7);

  @Override
  public String name() {
    return "shadow";
  }

  @Override
  public Codec<String> keys() {
    return Codec.TEXT;
  }

  @Override
  public Codec<Observation> values() {
    return new Values();
  }

  @Override
  public Instant expiresAt(String key, Observation value) {
    return value.at().plus(RETENTION);
  }

  @Override
  public boolean isAwaited() {
    return false;
  }

  private static final class Values implements Codec<Observation> {
    @Override
    public byte[] encode(Observation value) {
      return new FieldWriter(VERSION)
          .flag(value.fromAlertmanager())
          .instant(value.at())
          .text(value.receiver())
          .text(value.groupKey())
          .number(value.firing())
          .number(value.resolved())
          .number(value.truncated())
          .fixed(value.digest())
          .text(value.example())
          .text(value.diagnosis())
          .bytes();
    }

    @Override
    public Observation decode(byte[] bytes) {
      var in = new FieldReader(bytes, VERSION);
      var value =
          new Observation(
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
      in.end();
      return value;
    }
  }
}
