package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tocsin.server.configs.Change;
import tocsin.server.configs.Content;
import tocsin.server.configs.DocumentKey;
import tocsin.server.configs.History;
import tocsin.server.configs.Tenant;
import tocsin.simulation.ConfigChecker.Outcome;
import tocsin.simulation.ConfigChecker.Write;

/// Stored configuration under faults.
final class ConfigScenarioTest {
  private static final long SEEDS = Long.getLong("tocsin.config.seeds", 100);
  private static final DocumentKey KEY = DocumentKey.alertmanager(Tenant.DEFAULT);

  @Test
  @Tag("long")
  void nothingAcknowledgedIsLostAndNothingDeletedReturns() {
    var all = new ArrayList<Write>();
    for (long seed = 0; seed < SEEDS; seed++) {
      var scenario = new ConfigScenario(seed);
      scenario.runWithFaults();
      assertThat(ConfigChecker.check(scenario.writes(), scenario.members()))
          .as("seed %d", seed)
          .isEmpty();
      all.addAll(scenario.writes());
    }
    assertThat(all).map(Write::outcome).contains(Outcome.values());
    assertThat(all)
        .filteredOn(each -> each.content().isEmpty() && each.outcome() == Outcome.ACKNOWLEDGED)
        .hasSizeGreaterThan((int) SEEDS);
  }

  @Test
  void anAcknowledgedWriteCanBeReadFromSlowMembers() {
    for (long seed = 0; seed < SEEDS / 10; seed++) {
      var scenario = new ConfigScenario(seed);
      assertThat(scenario.runWithDelays()).as("seed %d", seed).isEmpty();
      assertThat(scenario.writes())
          .hasSize(10)
          .allMatch(write -> write.outcome() == Outcome.ACKNOWLEDGED);
    }
  }

  @Test
  void theCheckerFindsEachKindOfViolation() {
    var saved =
        new Write("saved", KEY, Optional.of(Content.of("x")), Set.of(), Outcome.ACKNOWLEDGED);
    var deleted =
        new Write("deleted", KEY, Optional.empty(), Set.of("saved"), Outcome.ACKNOWLEDGED);
    List<Write> both = List.of(saved, deleted);

    assertThat(ConfigChecker.check(both, List.of(holding(deleted, saved)))).isEmpty();
    assertThat(ConfigChecker.check(both, List.of(holding(saved))))
        .containsExactly("deleted was acknowledged, and is lost");
    assertThat(ConfigChecker.check(both, List.of(holding(saved, deleted))))
        .containsExactly("deleted deleted a version that has returned");
    assertThat(ConfigChecker.check(List.of(saved.with(Outcome.REFUSED)), List.of(holding(saved))))
        .containsExactly("saved was refused, and took effect");
    assertThat(ConfigChecker.check(List.of(saved), List.of(holding(saved), holding())))
        .containsExactly("members disagree about " + KEY);
  }

  private static Function<DocumentKey, History> holding(Write... newestFirst) {
    return _ ->
        new History(
            Stream.of(newestFirst)
                .map(each -> new Change("", 0, "", each.author(), Instant.EPOCH, each.content()))
                .toList(),
            0);
  }
}
