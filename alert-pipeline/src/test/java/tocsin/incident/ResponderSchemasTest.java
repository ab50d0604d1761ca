package tocsin.incident;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import tocsin.labels.Labels;
import tocsin.replica.MapSchema;

class ResponderSchemasTest {
  private static final Labels ALERT = Labels.of("alertname", "Down", "team", "zürich");

  private static Instant at(int second) {
    return Instant.ofEpochSecond(second);
  }

  private static <V> void assertRoundTrip(MapSchema<?, V> schema, V value) {
    assertThat(schema.values().decode(schema.values().encode(value))).isEqualTo(value);
  }

  @Test
  void theNegativeTurnOfAJoinedAlertFitsTheReleasedFormat() {
    assertRoundTrip(
        AckSchema.of(Duration.ZERO),
        new Acknowledgement(at(1), Acknowledgement.JOINED, "ana", "", at(2), at(3), false));
  }

  @Test
  void takingsAndNotesAreReadAsWritten() {
    var taking =
        new Taking(
            "ana", "On it", at(1), at(2), at(3), "db", "5m", List.of("team"), List.of(ALERT));
    assertRoundTrip(TakingSchema.MAP, new TakingSchema.Entry(List.of(taking, taking), at(4)));
    assertRoundTrip(
        NoteSchema.MAP,
        new Note("ana", "Failing over", at(2), at(1), ALERT, List.of(ALERT.fingerprint())));
  }
}
