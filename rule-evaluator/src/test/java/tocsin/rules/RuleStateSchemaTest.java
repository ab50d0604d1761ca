package tocsin.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static tocsin.testkit.Seeded.forAll;
import static tocsin.testkit.Seeded.several;

import org.junit.jupiter.api.Test;

import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.replica.Stamp;
import tocsin.replica.Versioned;
import tocsin.testkit.Draw;

import java.time.Instant;
import java.util.Arrays;
import java.util.List;

class RuleStateSchemaTest {
    private final RuleStateSchema schema = new RuleStateSchema();

    private static Instant instant(Draw draw) {
        return Instant.ofEpochSecond(draw.longBetween(0, 5));
    }

    private static AlertState state(Draw draw) {
        return switch (draw.random().nextInt(3)) {
            case 0 -> new AlertState.Pending(instant(draw));
            case 1 ->
                    new AlertState.Firing(
                            instant(draw), instant(draw), draw.optional(() -> instant(draw)));
            default -> new AlertState.Resolved(instant(draw), instant(draw), instant(draw));
        };
    }

    private static Versioned<RuleAlert> entry(Draw draw) {
        var alert =
                new RuleAlert(
                        Labels.of("alertname", "A"),
                        Labels.of("summary", "s"),
                        draw.doubleBetween(0, 2),
                        draw.optional(() -> state(draw)),
                        draw.optional(() -> instant(draw)),
                        instant(draw));
        return new Versioned<>(
                alert, new Stamp(draw.longBetween(1, 3), draw.oneOf(List.of("a", "b"))));
    }

    @Test
    void mergeIsCommutative() {
        forAll(
                1000,
                several(2, RuleStateSchemaTest::entry),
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
                several(3, RuleStateSchemaTest::entry),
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
        forAll(1000, RuleStateSchemaTest::entry, a -> assertThat(schema.merge(a, a)).isEqualTo(a));
    }

    @Test
    void aValueReadsBackFromItsBytes() {
        forAll(
                1000,
                RuleStateSchemaTest::entry,
                entry -> {
                    byte[] bytes = schema.values().encode(entry.value());
                    assertThat(schema.values().decode(bytes)).isEqualTo(entry.value());
                });
    }

    @Test
    void truncatedValuesAreRejected() {
        forAll(
                1000,
                RuleStateSchemaTest::entry,
                entry -> {
                    byte[] bytes = schema.values().encode(entry.value());
                    for (int length = 0; length < bytes.length; length++) {
                        byte[] cut = Arrays.copyOf(bytes, length);
                        assertThatThrownBy(() -> schema.values().decode(cut))
                                .isInstanceOf(IllegalArgumentException.class);
                    }
                });
    }

    @Test
    void aKeyReadsBackFromItsBytes() {
        var key = new RuleAlertKey("rules.yml;g;alert A {};1", new Fingerprint(7));
        assertThat(schema.keys().decode(schema.keys().encode(key))).isEqualTo(key);
    }
}
