package tocsin.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static tocsin.testkit.Seeded.forAll;
import static tocsin.testkit.Seeded.several;

import org.junit.jupiter.api.Test;

import tocsin.replica.Stamp;
import tocsin.replica.Versioned;
import tocsin.rules.RuleGroupMark.Kind;
import tocsin.rules.RuleGroupMark.RuleMark;
import tocsin.rules.RuleGroupMark.Tick;
import tocsin.testkit.Draw;

import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;

class RuleGroupSchemaTest {
    private final RuleGroupSchema schema = new RuleGroupSchema();

    private static Instant instant(Draw draw) {
        return Instant.ofEpochSecond(draw.longBetween(0, 5));
    }

    private static Duration duration(Draw draw) {
        return Duration.ofMillis(draw.longBetween(0, 5_000));
    }

    private static RuleMark rule(Draw draw) {
        return new RuleMark(
                draw.anyLong(),
                draw.oneOf(List.of(RuleHealth.values())),
                draw.text(5),
                draw.optional(() -> instant(draw)),
                duration(draw),
                draw.intBetween(0, 9),
                draw.random().nextBoolean(),
                draw.optional(() -> instant(draw)));
    }

    private static Tick tick(Draw draw) {
        return new Tick(
                instant(draw),
                draw.oneOf(List.of("a", "b")),
                duration(draw),
                duration(draw),
                draw.intBetween(0, 9),
                draw.oneOf(List.of(Kind.values())));
    }

    private static Versioned<RuleGroupMark> entry(Draw draw) {
        var mark =
                new RuleGroupMark(
                        instant(draw),
                        duration(draw),
                        draw.list(0, 2, () -> rule(draw)),
                        draw.list(0, 2, () -> tick(draw)));
        return new Versioned<>(
                mark, new Stamp(draw.longBetween(1, 3), draw.oneOf(List.of("a", "b"))));
    }

    @Test
    void mergeIsCommutative() {
        forAll(
                1000,
                several(2, RuleGroupSchemaTest::entry),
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
                several(3, RuleGroupSchemaTest::entry),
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
        forAll(1000, RuleGroupSchemaTest::entry, a -> assertThat(schema.merge(a, a)).isEqualTo(a));
    }

    @Test
    void aValueReadsBackFromItsBytes() {
        forAll(
                1000,
                RuleGroupSchemaTest::entry,
                entry -> {
                    byte[] bytes = schema.values().encode(entry.value());
                    assertThat(schema.values().decode(bytes)).isEqualTo(entry.value());
                });
    }

    @Test
    void truncatedValuesAreRejected() {
        forAll(
                200,
                RuleGroupSchemaTest::entry,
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
