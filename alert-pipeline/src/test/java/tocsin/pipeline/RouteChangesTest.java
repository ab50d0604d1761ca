package tocsin.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.labels.Labels;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.notify.Notification;
import tocsin.notify.SendResult;
import tocsin.routing.RouteSpec;

/// Muting and edited routes neither cancel a page nor close an incident too early or never.
final class RouteChangesTest {
  private static final SendResult OK = new SendResult.Delivered(Map.of(), "ok");
  private static final SendResult DOWN =
      new SendResult.Retryable(Duration.ZERO, SendResult.FailureReason.SERVER_ERROR, "503");
  private static final String FIRING = "pager, first notification: +1";
  private static final String RESOLVED = "pager, all alerts resolved: -1";

  private final World world = new World();

  private static RouteSpec twin(List<String> active) {
    return new RouteSpec(
        Optional.of("pager"),
        List.of(),
        true,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        List.of(),
        active,
        Map.of(),
        List.of());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aMutedRouteDoesNotCancelTheRetriesOfItsTwin(boolean mutedFirst) {
    world.timeIntervals = Map.of("never", List.of());
    RouteSpec muted = twin(List.of("never"));
    RouteSpec active = twin(List.of());
    var a =
        world.start(
            "a",
            world.config(
                mutedFirst
                    ? World.groupedByName(muted, active)
                    : World.groupedByName(active, muted)));
    world.answer = _ -> DOWN;
    a.post(world.firing("Down", "1"));
    world.advance(10);
    world.answer = _ -> OK;
    world.advance(1);
    assertThat(world.delivered()).containsExactly(FIRING);
    a.post(world.resolved("Down", "1"));
    world.advance(90);
    assertThat(world.delivered()).containsExactly(FIRING, RESOLVED);
  }

  @ParameterizedTest
  @ValueSource(strings = {"1|2", "2"})
  void anIncidentStaysOpenWhileASilencedAlertFires(String silenced) {
    world.closesIncidents = true;
    var a = world.start("a");
    a.post(world.firing("Down", "1"), world.firing("Down", "2"));
    world.advance(15);
    a.silence(Duration.ofHours(1), Matcher.of(MatchType.MATCHES, "instance", silenced));
    a.post(world.resolved("Down", "1"));
    world.advance(90);
    assertThat(world.delivered()).hasSize(1);
    a.post(world.resolved("Down", "2"));
    world.advance(90);
    assertThat(world.delivered()).hasSize(2).last().isEqualTo("pager, all alerts resolved: -2");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theIncidentOfAnEditedRouteIsClosedWithItsLastAlert(boolean restart) {
    world.closesIncidents = true;
    var a =
        world.start(
            "a",
            world.config(
                World.groupedByName(RouteSpec.to("chat", Matcher.equal("alertname", "Down")))));
    a.post(world.firing("Down", "1"), world.firing("Down", "2"));
    world.advance(15);
    if (restart) {
      a.kill();
      a = world.start("a");
    } else {
      a.pipeline.use(world.config(World.groupedByName()));
    }
    a.post(world.resolved("Down", "1"));
    world.advance(60);
    assertThat(toChat()).hasSize(1);
    a.post(world.resolved("Down", "2"));
    world.advance(60);
    assertThat(toChat()).extracting(Notification::isFiring).containsExactly(true, false);
    assertThat(toChat().getLast().groupKey()).isEqualTo(toChat().getFirst().groupKey());
    assertThat(toChat().getLast().groupLabels()).isEqualTo(Labels.of("alertname", "Down"));
  }

  private List<Notification> toChat() {
    return world.requests.stream().filter(request -> request.receiver().equals("chat")).toList();
  }
}
