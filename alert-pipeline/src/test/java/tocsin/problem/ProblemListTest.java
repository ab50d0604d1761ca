package tocsin.problem;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import tocsin.labels.Labels;

final class ProblemListTest {
  private final ProblemList list =
      new ProblemList(_ -> Optional.empty(), _ -> Optional.empty(), new PrometheusRegistry());
  private final List<Problem> found = new ArrayList<>();

  private void fail(String team, int receiver) {
    found.add(
        new Problem(
            ProblemKind.RECEIVER_FAILING,
            Labels.of("team", team, "receiver", "r" + receiver),
            Problem.State.FIRING,
            "",
            ""));
  }

  private List<String> teamsWithAlertsAfter(int... seconds) {
    for (int second : seconds) {
      list.update(found, _ -> true, Optional.of("team"), Instant.ofEpochSecond(second));
    }
    return list.current().stream()
        .filter(each -> each.problem().state() == Problem.State.FIRING)
        .map(each -> each.team().orElseThrow())
        .toList();
  }

  @Test
  void oneTeamCannotUseUpTheAlertsOfAnother() {
    IntStream.range(0, 50).forEach(i -> fail("a", i));
    fail("b", 0);
    assertThat(teamsWithAlertsAfter(0, 30, 60, 90)).hasSize(21).contains("b");
    assertThat(list.current()).hasSize(51);
  }

  @Test
  void eachOfTooManyAlarmsCountsTheOthersOfItsTeam() {
    IntStream.range(0, 1000).forEach(i -> fail("a", i));
    fail("b", 0);
    teamsWithAlertsAfter(0, 30, 60, 90);
    assertThat(list.current())
        .filteredOn(each -> each.problem().summary().contains("999 more"))
        .hasSize(20)
        .allMatch(each -> each.team().equals(Optional.of("a")));
  }

  @Test
  void aPauseDoesNotCountTowardsTheDelay() {
    fail("a", 0);
    assertThat(teamsWithAlertsAfter(0, 600, 630)).isEmpty();
    assertThat(teamsWithAlertsAfter(660)).hasSize(1);
  }

  @Test
  void aDetectorThatFailsResolvesNothing() {
    fail("a", 0);
    var detectors = new Detectors(List.of(_ -> List.of(found.removeFirst())));
    detectors.find(Instant.EPOCH);
    assertThat(detectors.find(Instant.EPOCH))
        .map(Problem::kind)
        .containsExactly(ProblemKind.RECEIVER_FAILING, ProblemKind.CHECK_FAILED);
  }
}
