package tocsin.incident;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.testkit.Seeded.forAll;
import static tocsin.testkit.Seeded.several;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tocsin.labels.Fingerprint;
import tocsin.replica.MapSchema;
import tocsin.replica.Stamp;
import tocsin.replica.Versioned;

final class AckSchemaTest {
  private static final Instant NOW = Instant.parse("2026-08-16T10:00:30.123Z");

  private final MapSchema<Fingerprint, Acknowledgement> schema = AckSchema.of(Duration.ofDays(5));

  /// Few distinct values, so that all kinds of ties occur.
  private static Versioned<Acknowledgement> ack(int choice) {
    var value =
        new Acknowledgement(
            NOW.plusSeconds(choice & 1),
            choice >> 1 & 1,
            "ann" + (choice >> 2 & 1),
            "",
            NOW,
            NOW.plusSeconds(60),
            (choice >> 3 & 1) == 1);
    return new Versioned<>(value, Stamp.of(1000 + (choice >> 4 & 1), 0, "a" + (choice >> 5)));
  }

  @Test
  void mergeOrderDoesNotMatter() {
    forAll(
        1000,
        several(3, draw -> ack(draw.intBetween(0, 127))),
        acks -> {
          var one = acks.get(0);
          var two = acks.get(1);
          var three = acks.get(2);
          assertThat(schema.merge(one, one)).isEqualTo(one);
          assertThat(schema.merge(one, two)).isEqualTo(schema.merge(two, one));
          assertThat(schema.merge(schema.merge(one, two), three))
              .isEqualTo(schema.merge(one, schema.merge(two, three)));
        });
  }

  @Test
  void encodingRoundTrips() {
    for (int choice = 0; choice < 128; choice++) {
      Acknowledgement value = ack(choice).value();
      assertThat(schema.values().decode(schema.values().encode(value))).isEqualTo(value);
      var alert = new Fingerprint(choice * 0x9e3779b97f4a7c15L);
      assertThat(schema.keys().decode(schema.keys().encode(alert)))
          .as("choice %d", choice)
          .isEqualTo(alert);
      var incidents = IncidentSchema.of(Duration.ofDays(5));
      var incident = new Incident(Map.of(alert, NOW, new Fingerprint(7), NOW.plusNanos(1)), NOW);
      assertThat(incidents.values().decode(incidents.values().encode(incident)))
          .isEqualTo(incident);
    }
  }
}
