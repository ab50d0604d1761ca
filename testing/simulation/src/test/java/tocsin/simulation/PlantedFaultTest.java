package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import tocsin.simulation.MemberScenario.Faults;
import tocsin.simulation.MemberScenario.Holds;

import java.util.List;
import java.util.function.Function;

/// Shows that [MemberScenario] can fail. Each case empties one method of the product, and runs the
/// seed that [MemberScenarioTest] shows to pass with the method intact.
@Tag("long")
final class PlantedFaultTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    store       | storage.local.Replay#sample                  | CRASHES | WRONG_RECORD
                    replication | storage.replication.PeerStream#apply         | NONE    | WRONG_RECORD
                    rules       | rules.internal.replicated.RuleStates#put     | CRASHES | FALSE_PAGE
                    alert queue | server.member.rules.RuleAlertQueue#addMissed | LAG     | MISSED_PAGE
                    pipeline    | inhibit.Inhibitor#observe                    | NONE    | INHIBITED_PAGE
                    mesh        | mesh.MapReplica#receive                      | NONE    | DUPLICATE
                    """)
    void theScenarioFindsAFaultIn(String part, String method, Faults faults, String kind)
            throws ReflectiveOperationException {
        var loader = new EmptiedMethodLoader("tocsin." + method);

        @SuppressWarnings("unchecked")
        var run =
                (Function<String, List<String>>)
                        loader.loadClass(Violations.class.getName()).getConstructor().newInstance();

        assertThat(run.apply(faults.name())).as(part).contains(kind);
    }

    /// Runs a seed with the classes of its own loader, so it takes and returns only the JDK's
    /// types.
    public static final class Violations implements Function<String, List<String>> {
        @Override
        public List<String> apply(String faults) {
            return MemberScenario.run(MemberScenarioTest.SEED, Faults.valueOf(faults), Holds.ON)
                    .kinds()
                    .stream()
                    .map(Enum::name)
                    .toList();
        }
    }
}
