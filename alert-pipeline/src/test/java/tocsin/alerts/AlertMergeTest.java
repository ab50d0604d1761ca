package tocsin.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import tocsin.alert.Alert;
import tocsin.labels.Labels;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

class AlertMergeTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final Instant END = START.plusSeconds(60);
    private static final Instant NOW = START.plusSeconds(90);

    private static Alert fires(Instant since, Instant heard) {
        return alert(since, heard.plus(Duration.ofMinutes(4)), heard);
    }

    private static Alert ended(Instant heard) {
        return alert(START, END, heard);
    }

    private static Alert alert(Instant since, Instant until, Instant heard) {
        return new Alert(
                Labels.of("alertname", "Down"), Labels.EMPTY, since, until, heard, "", false);
    }

    private static boolean isOver(Alert... accounts) {
        boolean over = AlertMerge.of(List.of(accounts), NOW).isResolved(NOW);
        assertThat(AlertMerge.of(List.of(accounts).reversed(), NOW).isResolved(NOW))
                .as("in whatever order they come")
                .isEqualTo(over);
        return over;
    }

    @Test
    void theNewerVersionWins() {
        assertThat(isOver(fires(START, START), ended(END))).isTrue();
        assertThat(isOver(ended(END), fires(START, END.plusSeconds(20)))).isFalse();
    }

    @Test
    void aResolutionWinsAgainstASlightlyFastClock() {
        assertThat(isOver(ended(END), fires(START, END.plusSeconds(3)))).isTrue();
    }

    /// To a slow clock the end time is in the future at first.
    @Test
    void aPeersResolutionWinsWhenTheLocalClockIsSlow() {
        Alert last = fires(START, END.minusSeconds(3));
        Alert merged = AlertMerge.of(List.of(last, ended(END.plusSeconds(3))), START);
        assertThat(merged.endsAt()).isEqualTo(END);
    }

    @Test
    void aNewOccurrenceWinsAgainstAResolution() {
        assertThat(isOver(ended(END), fires(END.plusSeconds(1), END.plusSeconds(1)))).isFalse();
    }

    @Test
    void anAlertPostedAfterItsResolutionFires() {
        Alert again = AlertMerge.after(ended(END), fires(START, END.plusSeconds(3)), NOW);
        assertThat(isOver(ended(END), again)).isFalse();
    }
}
