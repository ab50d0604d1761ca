package tocsin.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.replica.Stamp;
import tocsin.replica.Versioned;
import tocsin.testkit.Draw;

class RuleStateSchemaTest extends SchemaProperties<RuleAlertKey, RuleAlert> {
  RuleStateSchemaTest() {
    super(RuleStateSchema.MAP, RuleStateSchemaTest::entry);
  }

  private static Instant instant(Draw draw) {
    return Instant.ofEpochSecond(draw.longBetween(0, 5));
  }

  private static AlertState state(Draw draw) {
    return switch (draw.random().nextInt(3)) {
      case 0 -> new AlertState.Pending(instant(draw));
      case 1 ->
          new AlertState.Firing(instant(draw), instant(draw), draw.optional(() -> instant(draw)));
      default -> new AlertState.Resolved(instant(draw), instant(draw), instant(draw));
    };
  }

  private static Versioned<RuleAlert> entry(Draw draw) {
    var alert =
        new RuleAlert(
            Labels.of("alertname", "A"),
            Labels.of("alertname", "A"),
            Labels.of("summary", "s"),
            draw.doubleBetween(0, 2),
            draw.optional(() -> state(draw)),
            draw.optional(() -> instant(draw)),
            instant(draw));
    return new Versioned<>(alert, new Stamp(draw.longBetween(1, 3), draw.oneOf(List.of("a", "b"))));
  }

  @Test
  void theLabelsOfAnAlertsResultReadBack() {
    var alert =
        new RuleAlert(
            Labels.of("alertname", "A", "cluster", "eu"),
            Labels.of("alertname", "A"),
            Labels.EMPTY,
            1,
            Optional.empty(),
            Optional.empty(),
            Instant.EPOCH);
    assertThat(schema.values().decode(schema.values().encode(alert))).isEqualTo(alert);
  }

  @Test
  void aKeyReadsBackFromItsBytes() {
    var key = new RuleAlertKey("rules.yml;g;alert A {};1", new Fingerprint(7));
    assertThat(schema.keys().decode(schema.keys().encode(key))).isEqualTo(key);
  }
}
