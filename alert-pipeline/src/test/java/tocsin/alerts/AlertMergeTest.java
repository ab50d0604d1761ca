package tocsin.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import tocsin.alert.Alert;
import tocsin.labels.Labels;

class AlertMergeTest {
  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
  private static final Instant END = START.plusSeconds(60);
  private static final Instant NOW = START.plusSeconds(90);

  private static Alert fires(Instant since, Instant received) {
    return alert(since, received.plus(Duration.ofMinutes(4)), received);
  }

  private static Alert ended(Instant received) {
    return alert(START, END, received);
  }

  private static Alert alert(Instant since, Instant until, Instant received) {
    return new Alert(
        Labels.of("alertname", "Down"), Labels.EMPTY, since, until, received, "", false);
  }

  private static boolean mergesToResolved(Alert... versions) {
    boolean resolved = AlertMerge.of(List.of(versions), NOW).isResolved(NOW);
    assertThat(AlertMerge.of(List.of(versions).reversed(), NOW).isResolved(NOW))
        .as("in reverse order")
        .isEqualTo(resolved);
    return resolved;
  }

  @Test
  void theNewerVersionWins() {
    assertThat(mergesToResolved(fires(START, START), ended(END))).isTrue();
    assertThat(mergesToResolved(ended(END), fires(START, END.plusSeconds(20)))).isFalse();
  }

  @Test
  void aResolutionWinsAgainstASlightlyFastClock() {
    assertThat(mergesToResolved(ended(END), fires(START, END.plusSeconds(3)))).isTrue();
  }

  /// To a slow clock the end time is in the future at first.
  @Test
  void aPeersResolutionWinsWhenTheLocalClockIsSlow() {
    Alert last = fires(START, END.minusSeconds(3));
    Alert merged = AlertMerge.of(List.of(last, ended(END.plusSeconds(3))), START);
    assertThat(merged.endsAt()).isEqualTo(END);
  }

  /// The rule moved to another member, which held the resolution for five minutes.
  @Test
  void theExpiryOfAVersionThatWasLeftBehindIsNotTheEnd() {
    Instant later = END.plus(Duration.ofMinutes(5));
    assertThat(AlertMerge.of(List.of(fires(START, END), ended(later)), later).endsAt())
        .isEqualTo(END);
  }

  @Test
  void aNewOccurrenceWinsAgainstAResolution() {
    assertThat(mergesToResolved(ended(END), fires(END.plusSeconds(1), END.plusSeconds(1))))
        .isFalse();
  }

  @Test
  void anAlertPostedAfterItsResolutionFires() {
    Alert again = AlertMerge.after(ended(END), fires(START, END.plusSeconds(3)), NOW);
    assertThat(mergesToResolved(ended(END), again)).isFalse();
  }
}
