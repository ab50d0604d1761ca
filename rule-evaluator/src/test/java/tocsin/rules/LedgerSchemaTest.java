package tocsin.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import tocsin.replica.Stamp;
import tocsin.replica.Versioned;
import tocsin.rules.replicated.LedgerEntry;
import tocsin.rules.replicated.LedgerSchema;
import tocsin.testkit.Draw;

class LedgerSchemaTest extends SchemaProperties<LedgerSchema.Key, LedgerEntry> {
  LedgerSchemaTest() {
    super(LedgerSchema.MAP, draw -> new Versioned<>(entry(draw), stamp(draw)));
  }

  @Test
  void theFirstOfTwoResolutionsStands() {
    var schema = LedgerSchema.MAP;
    Versioned<LedgerEntry> first = resolvedAt(100);
    Versioned<LedgerEntry> second = resolvedAt(200);

    assertThat(schema.merge(first, second)).isEqualTo(first);
    assertThat(schema.merge(second, first)).isEqualTo(first);
  }

  private static Versioned<LedgerEntry> resolvedAt(long second) {
    Instant end = Instant.ofEpochSecond(second);
    return new Versioned<>(
        LedgerEntry.of(Instant.EPOCH, new LedgerEntry.Closed(end, false), end),
        new Stamp(second, "a"));
  }

  private static LedgerEntry entry(Draw draw) {
    Supplier<Instant> time = () -> Instant.ofEpochMilli(draw.longBetween(0, 1L << 42));
    LedgerEntry.Status status =
        switch (draw.random().nextInt(3)) {
          case 0 -> new LedgerEntry.Open();
          case 1 -> new LedgerEntry.Held(time.get(), time.get());
          default -> new LedgerEntry.Closed(time.get(), draw.random().nextBoolean());
        };
    return new LedgerEntry(
        time.get(), time.get(), time.get(), draw.random().nextBoolean(), status, time.get());
  }
}
