package tocsin.rules;

import java.time.Instant;
import java.util.function.Supplier;
import tocsin.replica.Versioned;
import tocsin.rules.replicated.LagStart;
import tocsin.rules.replicated.LagStartSchema;
import tocsin.testkit.Draw;

class LagStartSchemaTest extends SchemaProperties<String, LagStart> {
  LagStartSchemaTest() {
    super(LagStartSchema.MAP, draw -> new Versioned<>(start(draw), stamp(draw)));
  }

  private static LagStart start(Draw draw) {
    Supplier<Instant> time = () -> Instant.ofEpochMilli(draw.longBetween(0, 1L << 42));
    return new LagStart(draw.optional(time), time.get());
  }
}
