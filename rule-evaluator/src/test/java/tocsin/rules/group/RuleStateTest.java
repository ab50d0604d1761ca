package tocsin.rules.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import org.junit.jupiter.api.Test;
import tocsin.labels.Labels;

class RuleStateTest {
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final Set<Labels> SERIES = Set.of(Labels.of("job", "a"));

  private final RuleState before = new RuleState();

  private RuleState reloaded() {
    return new RuleState().continuedFrom(before, true);
  }

  @Test
  void aReloadHandsOnWhatTheRuleHasLearned() {
    before.definedSince(NOW);
    before.wrote(SERIES, Instant.EPOCH);
    before.succeeded(NOW, MINUTE, 1);
    before.fired(NOW);
    before.withhold();
    before.awaitRestoration(NOW);
    before.history().add(EvaluationHistory.Evaluation.skipped(NOW, NOW, "paused"));
    assertThat(reloaded()).usingRecursiveComparison().isEqualTo(before);
  }

  @Test
  void aChangedExpressionHasNoPastToRewind() {
    before.definedSince(NOW);
    assertThat(new RuleState().continuedFrom(before, false).definedSince()).isEqualTo(Instant.MAX);
  }

  @Test
  void whatBelongsToOneVersionIsNotHandedOn() {
    before.wrote(SERIES, Instant.EPOCH);
    before.unconfirmedSince(NOW);
    before.keepAlive(NOW, MINUTE);
    before.moved();
    RuleState next = reloaded();
    assertThat(next.unconfirmedSince()).isEqualTo(Instant.MAX);
    assertThat(next.keepAlive(NOW, MINUTE)).isTrue();
    assertThat(next.abandonedSeries()).isEqualTo(SERIES);
  }

  @Test
  void anEvaluationThatEndsInTheOldGroupDoesNotChangeTheSuccessor() {
    before.wrote(SERIES, Instant.EPOCH);
    RuleState next = reloaded();
    before.forgetSeries();
    before.history().add(EvaluationHistory.Evaluation.skipped(NOW, NOW, "paused"));
    assertThat(next.written()).isEqualTo(SERIES);
    assertThat(next.history().newestFirst()).isEmpty();
  }
}
