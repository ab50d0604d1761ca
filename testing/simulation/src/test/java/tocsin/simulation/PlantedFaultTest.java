package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.simulation.MemberScenario.Faults;

/// Shows that [MemberScenario] can fail. Each case empties one method of the product, and runs a
/// seed that [MemberScenarioTest] shows to pass with the method intact. The mechanisms for late
/// data have [LateDataScripts] instead, because a seed may cease to reach them.
@Tag("long")
final class PlantedFaultTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          store       | storage.local.Replay#sample                  | CRASHES_AND_LAG | 1 | WRONG_RECORD
          replication | storage.replication.PeerStream#apply         | NONE            | 0 | WRONG_RECORD FALSE_PAGE
          rules       | rules.replicated.RuleStates#put              | CRASHES         | 0 | MISSED_PAGE
          alert queue | server.member.rules.RuleAlertQueue#add       | LAG             | 6 | MISSED_PAGE
          pipeline    | inhibit.Inhibitor#observe                    | NONE            | 0 | INHIBITED_PAGE
          mesh        | mesh.MapReplica#receive                      | NONE            | 0 | DUPLICATE
          """)
  void theScenarioFindsAFaultIn(
      String part, String method, Faults faults, long seed, String kinds) {
    BiFunction<String, Long, List<String>> run =
        new EmptiedMethodLoader(method).create(Violations.class);

    assertThat(run.apply(faults.name(), seed)).as(part).contains(kinds.split(" "));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          RIVAL_STATE     | rules.replicated.RivalChanges#follow                 | +High       | +High -High +High
          RESTART_IN_LAG  | rules.backlog.LagStarts#fellBehind                   | +High -High | ''
          OLD_SPIKE       | rules.backlog.SteadyAge#isKnown                      | ''          | +High -High
          STALE_INHIBITOR | late.hidden.HiddenIncidents#search                   | +High -High | ''
          """)
  void aScriptNeedsItsMechanism(String script, String method, String intact, String without) {
    UnaryOperator<String> faulty = new EmptiedMethodLoader(method).create(LateDataScripts.class);

    assertThat(new LateDataScripts().apply(script)).as("the control").isEqualTo(intact);
    assertThat(faulty.apply(script)).as("without %s", method).isEqualTo(without);
  }

  /// Runs a seed with the classes of its own loader, so it takes and returns only the JDK's types.
  public static final class Violations implements BiFunction<String, Long, List<String>> {
    @Override
    public List<String> apply(String faults, Long seed) {
      return MemberScenario.run(seed, Faults.valueOf(faults)).kinds().stream()
          .map(Enum::name)
          .toList();
    }
  }
}
