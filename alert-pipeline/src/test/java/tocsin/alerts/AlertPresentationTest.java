package tocsin.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import tocsin.alert.Alert;
import tocsin.alert.AlertPool;
import tocsin.labels.Labels;
import tocsin.labels.TextPool;
import tocsin.outbox.OutboxEntry;
import tocsin.outbox.OutboxSchema;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.MapSchema;

class AlertPresentationTest {
  private static final Instant AT = Instant.parse("2026-01-02T03:04:05.678Z");
  private static final Alert PLAIN = alert(Labels.EMPTY);
  private static final Alert POSTED =
      alert(Labels.annotations("description", ""))
          .withOffsets(ZoneOffset.ofHours(8), ZoneOffset.of("-03:30"));
  private final MapSchema<AlertKey, Alert> schema =
      AlertSchema.of(Duration.ZERO, AlertPool.small());

  private static Alert alert(Labels annotations) {
    return new Alert(Labels.of("a", "b"), annotations, AT, AT.plusSeconds(60), AT, "", false);
  }

  @Test
  void offsetsAndEmptyAnnotationsAreStored() {
    assertThat(schema.values().decode(schema.values().encode(POSTED))).isEqualTo(POSTED);
  }

  @Test
  void theCopiesInTheOutboxHaveThemToo() {
    var entry =
        new OutboxEntry(
            OutboxEntry.State.DEAD, AT, AT, 1, Set.of(), Set.of(), "", "", List.of(POSTED));
    Codec<OutboxEntry> codec = OutboxSchema.MAP.values();
    assertThat(codec.decode(codec.encode(entry)).ends()).containsExactly(POSTED);
  }

  @Test
  void theReleasedDecoderReadsTheSameInstants() {
    var fields = new FieldReader(schema.values().encode(POSTED), 1);
    var pool = new TextPool();
    var read =
        new Alert(
            fields.labels(pool),
            fields.labels(pool),
            fields.instant(),
            fields.instant(),
            fields.instant(),
            fields.text(),
            fields.flag());
    fields.end();
    assertThat(read).isEqualTo(PLAIN);
  }

  @Test
  void aRefreshKeepsTheOffsetOfTheEarlierStart() {
    Instant next = AT.plusSeconds(1);
    var refresh =
        new Alert(PLAIN.labels(), Labels.EMPTY, next, next.plusSeconds(60), next, "", false);
    assertThat(AlertMerge.onto(POSTED, refresh).offsets())
        .isEqualTo(new Alert.Offsets(ZoneOffset.ofHours(8), ZoneOffset.UTC));
  }
}
