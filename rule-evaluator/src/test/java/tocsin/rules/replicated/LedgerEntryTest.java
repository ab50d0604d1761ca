package tocsin.rules.replicated;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tocsin.labels.Labels;
import tocsin.rules.AlertState;
import tocsin.rules.RuleAlert;

/// Times are seconds. The entry was opened at 10, and the alert was last sent at 70.
class LedgerEntryTest {
  private static final LedgerEntry OPEN = LedgerEntry.of(at(10), new LedgerEntry.Open(), at(10));

  @Test
  void aRefreshConfirmsIt() {
    var firing = new AlertState.Firing(at(10), at(10), Optional.empty());
    assertThat(OPEN.lastConfirmed(sentAs(firing))).isEqualTo(at(70));
  }

  @Test
  void aResolutionThatArrivesBeforeItsEntryDoesNot() {
    var resolved = new AlertState.Resolved(at(10), at(10), at(70));
    assertThat(OPEN.lastConfirmed(sentAs(resolved))).isEqualTo(at(10));
  }

  private static RuleAlert sentAs(AlertState state) {
    return new RuleAlert(
        Labels.of("alertname", "Down"),
        Labels.of("alertname", "Down"),
        Labels.EMPTY,
        1,
        Optional.of(state),
        Optional.of(at(70)),
        at(70));
  }

  private static Instant at(long second) {
    return Instant.ofEpochSecond(second);
  }
}
