package tocsin.storage.ha;

import java.time.Duration;
import java.time.Instant;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;
import tocsin.replica.Versioned;

/// The replicated map `ha-elections`, from a pair's identifying labels to its elected replica.
public final class ElectionSchema implements MapSchema<String, Election> {
  private static final int VERSION = 1;
  private static final Duration RETENTION = Duration.ofDays(1);

  @Override
  public String name() {
    return "ha-elections";
  }

  @Override
  public Codec<String> keys() {
    return new Codec<>() {
      @Override
      public byte[] encode(String pair) {
        return new FieldWriter(VERSION).text(pair).bytes();
      }

      @Override
      public String decode(byte[] bytes) {
        var fields = new FieldReader(bytes, VERSION);
        String pair = fields.text();
        fields.end();
        return pair;
      }
    };
  }

  @Override
  public Codec<Election> values() {
    return new Codec<>() {
      @Override
      public byte[] encode(Election election) {
        return new FieldWriter(VERSION)
            .number(election.epoch())
            .text(election.replica())
            .instant(election.lastSeen())
            .bytes();
      }

      @Override
      public Election decode(byte[] bytes) {
        var fields = new FieldReader(bytes, VERSION);
        var election = new Election(fields.number(), fields.text(), fields.instant());
        fields.end();
        return election;
      }
    };
  }

  @Override
  public Versioned<Election> merge(Versioned<Election> a, Versioned<Election> b) {
    int order = a.value().compareTo(b.value());
    if (order == 0) {
      return MapSchema.super.merge(a, b);
    }
    return order > 0 ? a : b;
  }

  @Override
  public Instant expiresAt(String pair, Election election) {
    return election.lastSeen().plus(RETENTION);
  }

  @Override
  public boolean isAwaited() {
    return false;
  }
}
