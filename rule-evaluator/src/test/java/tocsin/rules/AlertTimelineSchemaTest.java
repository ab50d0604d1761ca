package tocsin.rules;

import java.time.Instant;
import java.util.function.Supplier;
import tocsin.replica.Versioned;
import tocsin.rules.replicated.AlertTimeline;
import tocsin.rules.replicated.AlertTimelineSchema;
import tocsin.testkit.Draw;

class AlertTimelineSchemaTest extends SchemaProperties<RuleAlertKey, AlertTimeline> {
  AlertTimelineSchemaTest() {
    super(AlertTimelineSchema.MAP, draw -> new Versioned<>(timeline(draw), stamp(draw)));
  }

  private static AlertTimeline timeline(Draw draw) {
    Supplier<Instant> time = () -> Instant.ofEpochMilli(draw.longBetween(0, 1L << 42));
    return new AlertTimeline(
        draw.optional(() -> new AlertTimeline.Hold(time.get(), draw.optional(time))),
        draw.list(
            0, 3, () -> new AlertTimeline.Episode(time.get(), draw.optional(time), time.get())),
        draw.list(0, 3, () -> new AlertTimeline.Span(time.get(), time.get())),
        time.get());
  }
}
