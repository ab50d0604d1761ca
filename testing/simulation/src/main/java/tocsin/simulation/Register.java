package tocsin.simulation;

import java.time.Instant;
import tocsin.replica.Codec;
import tocsin.replica.MapSchema;
import tocsin.replica.MapSchema.Sync;
import tocsin.replica.Versioned;

/// The scenarios' schema: a number that merges by maximum, and a text for which the newest write
/// wins.
final class Register {
  private static final Codec<Value> VALUES =
      Codec.of(
          1,
          (out, value) -> out.number(value.highest()).text(value.text()).instant(value.end()),
          in -> new Value(in.number(), in.text(), in.instant()));

  static final MapSchema<String, Value> MAP =
      MapSchema.of("registers", Sync.AWAITED, Codec.text(1), VALUES)
          .expiring((_, value) -> value.end())
          .merging(Register::merge);

  /// @param highest never decreases
  /// @param text of the newest write
  /// @param end when the entry may expire
  record Value(long highest, String text, Instant end) {
    Value(long highest, String text) {
      this(highest, text, Instant.MAX);
    }
  }

  private Register() {}

  private static Versioned<Value> merge(Versioned<Value> a, Versioned<Value> b) {
    Versioned<Value> newest = Versioned.newest(a, b, VALUES);
    long highest = Math.max(a.value().highest(), b.value().highest());
    return new Versioned<>(
        new Value(highest, newest.value().text(), newest.value().end()), newest.stamp());
  }
}
