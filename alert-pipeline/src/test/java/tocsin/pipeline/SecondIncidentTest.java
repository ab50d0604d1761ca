package tocsin.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.alert.Alert;
import tocsin.labels.Matcher;

/// A host fails twice, while another keeps its group firing. No integration gets resolutions.
final class SecondIncidentTest {
  private final OnCallWorld team = new OnCallWorld();

  @BeforeEach
  void sendNoResolutions() {
    team.world.sendResolved = false;
  }

  @ParameterizedTest
  @CsvSource({
    "true, true, 400, ana",
    "true, true, 2, ana",
    "true, false, 400, ana",
    "true, false, 2, ''",
    "false, true, 400, pager",
    "false, true, 2, pager",
    "false, false, 400, ''",
    "false, false, 2, ''"
  })
  void itIsNotifiedIfItIsNew(boolean hasSteps, boolean acknowledged, int pause, String expected) {
    if (!hasSteps) {
      team.steps.clear();
      team.empty.clear();
    }
    team.start(3);
    Alert lasting = team.fire("db1");
    Alert first = team.fire("db2");
    team.until(60);
    team.acknowledge(lasting, 86_400);
    if (acknowledged) {
      team.acknowledge(first, 86_400);
    }
    team.resolve(first);
    team.world.advance(pause);
    team.delivered.clear();
    team.fire("db2");
    team.until(900);
    assertThat(String.join(" ", receivers())).isEqualTo(expected);
  }

  @Test
  void explainSaysWhyItWasSentAgain() {
    team.start(1);
    Alert first = team.fire("db2");
    team.until(60);
    team.acknowledge(first, 86_400);
    Alert second = team.flap(first);
    team.until(400);
    assertThat(team.verdict(second))
        .startsWith("Sent to ana")
        .endsWith("(a new incident: it fired again after an acknowledged one)");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void itInheritsNoTimersFromARouteOrStepsThatWereRemoved(boolean route) {
    team.start(1);
    Alert first = team.fire("db2");
    team.until(60);
    var steps = Map.copyOf(team.steps);
    if (route) {
      team.routes = List.of(OnCallWorld.route("sms", Matcher.equal("alertname", "Down")));
    } else {
      team.steps.clear();
    }
    team.reload();
    team.resolve(first);
    team.until(7200);
    team.routes = List.of();
    team.steps.putAll(steps);
    team.reload();
    team.delivered.clear();
    team.fire("db2");
    team.until(7800);
    assertThat(receivers()).containsExactly("ana");
  }

  private List<String> receivers() {
    return team.delivered.stream().map(OnCallWorld.Sent::receiver).toList();
  }
}
