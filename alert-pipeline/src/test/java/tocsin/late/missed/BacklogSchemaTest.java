package tocsin.late.missed;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.late.missed.BacklogEntry.Skip;
import tocsin.notify.Muting;
import tocsin.replica.Codec;

final class BacklogSchemaTest {
  private final Codec<BacklogEntry> codec = BacklogSchema.of(Duration.ZERO).values();

  @Test
  void skipsThatAreNoMutesKeepTheBytesOfReleasedVersions() {
    assertStoredAs(Skip.TOO_SHORT, "group_wait", "it ended within group_wait");
    assertStoredAs(Skip.NOTIFIED, "notified", "it was notified as it began");
  }

  @Test
  void aTimeIntervalWithSuchANameStaysAMute() {
    Skip mute = Skip.muted(Muting.Cause.MUTE_TIME, List.of("notified"), "muted by notified");

    assertThat(codec.decode(encode(mute)).skips()).containsValue(mute);
  }

  private void assertStoredAs(Skip skip, String by, String text) {
    byte[] released = encode(Skip.muted(Muting.Cause.MUTE_TIME, List.of(by), text));

    assertThat(encode(skip)).isEqualTo(released);
    assertThat(codec.decode(released).skips()).containsValue(skip);
  }

  private byte[] encode(Skip skip) {
    Instant at = Instant.EPOCH;
    var alert = new Alert(Labels.of("a", "b"), Labels.EMPTY, at, at, at, "", false);
    return codec.encode(BacklogEntry.waiting(alert, at, "member").skipping(Map.of("route", skip)));
  }
}
