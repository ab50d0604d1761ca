package tocsin.simulation;

import java.time.Instant;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;
import tocsin.replica.Versioned;

/// The scenarios' schema: a number that merges by maximum, and a text for which the newest write
/// wins.
final class Register implements MapSchema<String, Register.Value> {
  /// @param highest never decreases
  /// @param text of the newest write
  /// @param end when the entry may expire
  record Value(long highest, String text, Instant end) {
    Value(long highest, String text) {
      this(highest, text, Instant.MAX);
    }
  }

  @Override
  public String name() {
    return "registers";
  }

  @Override
  public Codec<String> keys() {
    return new Codec<>() {
      @Override
      public byte[] encode(String value) {
        return new FieldWriter(1).text(value).bytes();
      }

      @Override
      public String decode(byte[] bytes) {
        return new FieldReader(bytes, 1).text();
      }
    };
  }

  @Override
  public Codec<Value> values() {
    return new Codec<>() {
      @Override
      public byte[] encode(Value value) {
        return new FieldWriter(1)
            .number(value.highest())
            .text(value.text())
            .instant(value.end())
            .bytes();
      }

      @Override
      public Value decode(byte[] bytes) {
        var in = new FieldReader(bytes, 1);
        return new Value(in.number(), in.text(), in.instant());
      }
    };
  }

  @Override
  public Versioned<Value> merge(Versioned<Value> a, Versioned<Value> b) {
    Versioned<Value> newest = MapSchema.super.merge(a, b);
    long highest = Math.max(a.value().highest(), b.value().highest());
    return new Versioned<>(
        new Value(highest, newest.value().text(), newest.value().end()), newest.stamp());
  }

  @Override
  public Instant expiresAt(String key, Value value) {
    return value.end();
  }
}
