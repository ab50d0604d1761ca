package tocsin.rules;

import java.time.Duration;
import java.time.Instant;
import java.util.function.Supplier;
import tocsin.replica.Versioned;
import tocsin.rules.replicated.RewindStatus;
import tocsin.rules.replicated.RewindStatusSchema;
import tocsin.testkit.Draw;

class RewindStatusSchemaTest extends SchemaProperties<String, RewindStatus> {
  RewindStatusSchemaTest() {
    super(RewindStatusSchema.MAP, draw -> new Versioned<>(status(draw), stamp(draw)));
  }

  private static RewindStatus status(Draw draw) {
    Supplier<Instant> time = () -> Instant.ofEpochMilli(draw.longBetween(0, 1L << 42));
    return new RewindStatus(
        draw.optional(time), Duration.ofMillis(draw.intBetween(0, 60_000)), time.get());
  }
}
