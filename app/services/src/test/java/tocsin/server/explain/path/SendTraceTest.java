package tocsin.server.explain.path;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tocsin.silence.Silence;

final class SendTraceTest {
  @Test
  void aSilenceThatOutlastsTheNotificationIsNotSaidToHaveExpired() {
    Instant start = Instant.parse("2026-01-01T00:00:00Z");
    Instant end = start.plusSeconds(3_600);
    var silence = new Silence("s1", List.of(), start, end, start, "ops", "", Map.of(), false);

    assertThat(SendTrace.passed(silence, start.plusSeconds(20)))
        .contains("due before the silence s1")
        .doesNotContain("expired");
    assertThat(SendTrace.passed(silence, end.plusSeconds(20))).contains("expired at");
  }
}
