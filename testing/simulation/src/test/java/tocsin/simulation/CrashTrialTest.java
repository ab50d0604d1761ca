package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tocsin.simulation.CrashTrial.Plan;
import tocsin.simulation.CrashTrial.Verdict;

/// Kills a member before and after each of its steps, with a short and a long downtime.
/// `-Dtocsin.crash.seeds=N` runs N seeds of about a minute each.
@Tag("long")
final class CrashTrialTest {
  private static final long SEEDS = Long.getLong("tocsin.crash.seeds", 1);
  private static final Duration SOON = Duration.ofSeconds(1);
  private static final Duration LATE = Duration.ofSeconds(12);

  @Test
  void aMemberAloneMayDieAnywhere() {
    assertThat(steps(1, "a", false, LATE)).contains("alerts", "claims", "groups", "nflog", "send");
    steps(1, "a", false, SOON);
  }

  @Test
  void anyOfThreeMayDieAnywhere() {
    var seen = new TreeSet<String>();
    for (String victim : List.of("a", "b", "c")) {
      seen.addAll(steps(3, victim, false, LATE));
    }
    assertThat(seen).contains("alerts", "claims", "groups", "nflog", "send");
    steps(3, "a", false, SOON);
  }

  @Test
  void allMayDieAtOnce() {
    steps(3, "a", true, LATE);
    steps(3, "b", true, SOON);
  }

  /// Crashes the victim at each step, and returns the kinds of step.
  private static SortedSet<String> steps(int members, String victim, boolean all, Duration away) {
    var seen = new TreeSet<String>();
    for (long seed = 1; seed <= SEEDS; seed++) {
      Map<Long, String> steps =
          CrashTrial.run(new Plan(seed, members, victim, all, 0, away)).steps();
      steps.values().forEach(what -> seen.addAll(List.of(what.split(" "))));
      var plans = new ArrayList<Plan>();
      for (long step : steps.keySet()) {
        plans.add(new Plan(seed, members, victim, all, step, away));
        plans.add(new Plan(seed, members, victim, all, step + 1, away));
      }
      List<Verdict> verdicts = plans.stream().map(CrashTrial::run).toList();
      assertThat(verdicts).allMatch(Verdict::died);
      assertThat(verdicts.stream().flatMap(verdict -> verdict.problem().stream())).isEmpty();
    }
    return seen;
  }
}
