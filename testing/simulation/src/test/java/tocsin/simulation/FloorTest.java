package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tocsin.simulation.MemberScenario.Faults;

/// Holds and rewinds must never page worse than their absence.
final class FloorTest {
  @ParameterizedTest
  @EnumSource(names = {"CRASHES_AND_LAG", "PARTITION"})
  @Tag("long")
  void everyPageOfAPlainMemberIsSentInTime(Faults faults) {
    Floor floor = Floor.of(Floor.MODES.indexOf(faults));

    assertThat(floor.breaches()).as(floor.verdict().trace()).isEmpty();
    assertThat(floor.plain().notified()).isNotEmpty();
    if (faults == Faults.CRASHES_AND_LAG) {
      assertThat(Floor.breaches(floor.plain(), floor.verdict().pages()))
          .as("the reverse, which shows that the comparison can fail")
          .isNotEmpty();
    }
  }

  /// A run without a fault must pass, and every run must keep the floor. Of all runs, one in a
  /// hundred may have another violation.
  @Test
  @Tag("soak")
  void aSweepMeetsTheRuleForStopping() {
    long first = Long.getLong("tocsin.seed", 0);
    long runs = Long.getLong("tocsin.member.seeds", 100);
    var mustBeFixed = new ArrayList<String>();
    var others = new ArrayList<String>();
    for (long seed = first; seed < first + runs; seed++) {
      Floor floor = Floor.of(seed);
      String line = "seed %d %s %s".formatted(seed, Floor.faultsOf(seed), floor.summary());
      System.out.println(line);
      boolean failed = !floor.verdict().violations().isEmpty();
      if (!floor.breaches().isEmpty() || (failed && Floor.faultsOf(seed).isFaultless())) {
        mustBeFixed.add(line);
      } else if (failed) {
        others.add(line);
      }
    }

    assertThat(mustBeFixed).isEmpty();
    assertThat(others).hasSizeLessThanOrEqualTo((int) (runs / 100));
  }
}
