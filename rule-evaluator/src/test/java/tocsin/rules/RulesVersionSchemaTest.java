package tocsin.rules;

import java.time.Instant;
import tocsin.replica.Versioned;
import tocsin.rules.replicated.RulesVersion;
import tocsin.rules.replicated.RulesVersionSchema;
import tocsin.testkit.Draw;

class RulesVersionSchemaTest extends SchemaProperties<String, RulesVersion> {
  RulesVersionSchemaTest() {
    super(RulesVersionSchema.MAP, draw -> new Versioned<>(version(draw), stamp(draw)));
  }

  private static RulesVersion version(Draw draw) {
    return new RulesVersion(
        draw.random().nextLong(), Instant.ofEpochMilli(draw.longBetween(0, 1L << 42)));
  }
}
