package tocsin.silence;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.testkit.PeerNetwork;
import tocsin.testkit.SimLoop;

final class SilencesTest {
  private static final Labels ALERT = Labels.of("alertname", "Down");

  private final SimLoop loop = new SimLoop();
  private final Silences silences =
      new Silences(
          new PeerNetwork(loop, Duration.ofMillis(5))
              .start("a")
              .open(SilenceSchema.of(Duration.ofDays(5)), loop),
          loop,
          () -> "made",
          new SilenceLimits(0, 0, Duration.ofDays(5)),
          ALERT.fingerprint()::equals);

  @BeforeEach
  void silenceForAnHour() {
    Instant now = loop.now();
    silences.put(
        new SilenceRequest(
            Optional.empty(),
            List.of(Matcher.equal("alertname", "Down")),
            Optional.empty(),
            now.plus(Duration.ofHours(1)),
            "me",
            "quiet",
            Map.of()));
    loop.settle();
  }

  @Test
  void anAlertThatIsNoLongerStoredIsMutedButNotCached() {
    assertThat(silences.muting(ALERT, loop.now())).containsExactly("made");
    assertThat(silences.muting(ALERT.with("pod", "gone"), loop.now())).containsExactly("made");
    assertThat(silences.cachedAlerts()).isEqualTo(1);
  }

  @Test
  void aSilenceAppliesAgainAfterTheClockStepsBack() {
    Instant now = loop.now();
    assertThat(silences.muting(ALERT, now)).containsExactly("made");
    assertThat(silences.muting(ALERT, now.plus(Duration.ofHours(2)))).isEmpty();
    assertThat(silences.muting(ALERT, now.plusSeconds(9))).containsExactly("made");
  }
}
