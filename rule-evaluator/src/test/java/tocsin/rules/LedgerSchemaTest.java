package tocsin.rules;

import tocsin.replica.Versioned;
import tocsin.rules.internal.replicated.LedgerEntry;
import tocsin.rules.internal.replicated.LedgerSchema;
import tocsin.testkit.Draw;

import java.time.Instant;
import java.util.function.Supplier;

class LedgerSchemaTest extends SchemaProperties<LedgerSchema.Key, LedgerEntry> {
    LedgerSchemaTest() {
        super(new LedgerSchema(), draw -> new Versioned<>(entry(draw), stamp(draw)));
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
                time.get(),
                time.get(),
                time.get(),
                draw.random().nextBoolean(),
                status,
                time.get());
    }
}
