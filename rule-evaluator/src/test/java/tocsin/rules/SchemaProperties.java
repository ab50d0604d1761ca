package tocsin.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static tocsin.testkit.Seeded.forAll;
import static tocsin.testkit.Seeded.several;

import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import tocsin.replica.MapSchema;
import tocsin.replica.Stamp;
import tocsin.replica.Versioned;
import tocsin.testkit.Draw;

/// The properties of every replicated map's merge and encoding.
abstract class SchemaProperties<K, V> {
  final MapSchema<K, V> schema;
  private final Function<Draw, Versioned<V>> generator;

  SchemaProperties(MapSchema<K, V> schema, Function<Draw, Versioned<V>> generator) {
    this.schema = schema;
    this.generator = generator;
  }

  static Stamp stamp(Draw draw) {
    return new Stamp(draw.longBetween(0, 3), draw.oneOf(List.of("a", "b")));
  }

  @Test
  void mergeIsCommutative() {
    forAll(
        1000,
        several(2, generator),
        entries -> {
          var a = entries.get(0);
          var b = entries.get(1);
          assertThat(schema.merge(a, b)).isEqualTo(schema.merge(b, a));
        });
  }

  @Test
  void mergeIsAssociative() {
    forAll(
        1000,
        several(3, generator),
        entries -> {
          var a = entries.get(0);
          var b = entries.get(1);
          var c = entries.get(2);
          assertThat(schema.merge(schema.merge(a, b), c))
              .isEqualTo(schema.merge(a, schema.merge(b, c)));
        });
  }

  @Test
  void mergeIsIdempotent() {
    forAll(1000, generator, a -> assertThat(schema.merge(a, a)).isEqualTo(a));
  }

  @Test
  void aValueReadsBackFromItsBytes() {
    forAll(
        1000,
        generator,
        entry -> {
          byte[] bytes = schema.values().encode(entry.value());
          assertThat(schema.values().decode(bytes)).isEqualTo(entry.value());
        });
  }

  @Test
  void truncatedValuesAreRejected() {
    forAll(
        1000,
        generator,
        entry -> {
          byte[] bytes = schema.values().encode(entry.value());
          for (int length = 0; length < bytes.length; length++) {
            byte[] cut = Arrays.copyOf(bytes, length);
            assertThatThrownBy(() -> schema.values().decode(cut))
                .isInstanceOf(IllegalArgumentException.class);
          }
        });
  }
}
