package tocsin.rules;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import tocsin.replica.Stamp;
import tocsin.replica.Versioned;
import tocsin.rules.RuleGroupMark.Kind;
import tocsin.rules.RuleGroupMark.RuleMark;
import tocsin.rules.RuleGroupMark.Tick;
import tocsin.testkit.Draw;

class RuleGroupSchemaTest extends SchemaProperties<String, RuleGroupMark> {
  RuleGroupSchemaTest() {
    super(RuleGroupSchema.MAP, RuleGroupSchemaTest::entry);
  }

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
    return new Versioned<>(mark, new Stamp(draw.longBetween(1, 3), draw.oneOf(List.of("a", "b"))));
  }
}
