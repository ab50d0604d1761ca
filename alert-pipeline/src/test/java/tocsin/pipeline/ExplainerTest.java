package tocsin.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tocsin.alert.Alert;
import tocsin.labels.Matcher;
import tocsin.notify.SendResult;
import tocsin.notify.plan.MuteAction;
import tocsin.outbox.DeliveryPolicy;
import tocsin.routing.RouteSpec;

/// The current status of an alert at each integration.
final class ExplainerTest {
  private final World world = new World();

  @Test
  void theStatusFollowsAnAlertFromGroupingToResolution() {
    var a = world.start("a");
    Alert down = world.firing("Down", "1");
    a.post(down);
    assertThat(World.why(a, down)).startsWith("Not sent yet: the next group flush is at ");
    world.advance(15);
    assertThat(World.why(a, down))
        .startsWith("Sent to pager at 2026-01-01T00:00:10")
        .contains("will repeat");
    String id = a.silence(Duration.ofHours(1), Matcher.equal("instance", "1"));
    assertThat(World.why(a, down)).contains("not repeated: silenced by me (quiet) until");
    a.post(world.resolved("Down", "1"));
    assertThat(World.why(a, down))
        .startsWith(
            "Resolved notification will be sent at 2026-01-01T00:00:40Z, although"
                + " silenced by me");
    a.pipeline.silences().expire(id);
    world.advance(30);
    assertThat(World.why(a, down))
        .startsWith("Resolved notification sent to pager at 2026-01-01T00:00:40");
  }

  @Test
  void anIgnoredResolutionIsExplainedByTheLastFlush() {
    world.muteAction = MuteAction.IGNORE;
    var a = world.start("a");
    Alert muted = world.firing("Down", "1");
    a.post(muted, world.firing("Down", "2"));
    world.advance(15);
    String id = a.silence(Duration.ofHours(1), Matcher.equal("instance", "1"));
    a.post(world.resolved("Down", "2"));
    world.advance(30);
    a.pipeline.silences().expire(id);
    a.post(world.resolved("Down", "1"));
    world.advance(60);
    assertThat(world.sent).last().asString().endsWith("all alerts resolved: -2");
    assertThat(World.why(a, muted))
        .isEqualTo(
            "Resolved notification not sent: the alert was muted when its group was"
                + " flushed at 2026-01-01T00:00:40Z");
  }

  @Test
  void anAlertThatFiresAgainIsNotSentYet() {
    var a = world.start("a");
    a.post(world.firing("Down", "1"));
    world.advance(15);
    String id = a.silence(Duration.ofHours(1), Matcher.equal("instance", "1"));
    a.post(world.resolved("Down", "1"));
    world.advance(30);
    a.pipeline.silences().expire(id);
    Alert again = world.firing("Down", "1");
    a.post(again);
    assertThat(World.why(a, again)).startsWith("Not sent yet: the next group flush is at ");
  }

  @Test
  void missingHistoryIsNotReportedAsMuting() {
    var a = world.start("a");
    var b = world.start("b");
    Alert down = world.firing("Down", "1");
    a.post(down, world.firing("Down", "2"));
    world.advance(15);
    b.kill();
    a.post(world.resolved("Down", "1"));
    world.advance(30);
    a.post(world.resolved("Down", "2"));
    world.advance(30);
    var back = world.start("b");
    world.advance(1);
    assertThat(World.why(a, down)).startsWith("Resolved notification sent to pager at ");
    assertThat(World.why(back, down)).doesNotContain("muted");
  }

  @Test
  void anInactiveRouteNamesItsInterval() {
    var office =
        new RouteSpec(
            Optional.of("chat"),
            List.of(),
            false,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            List.of(),
            List.of("office-hours"),
            Map.of(),
            List.of());
    world.timeIntervals = Map.of("office-hours", List.of());
    var a = world.start("a", world.config(World.groupedByName(office)));
    Alert slow = world.firing("Slow", "1");
    a.post(slow);
    world.advance(15);
    assertThat(World.why(a, slow)).isEqualTo("Not sent: outside of office-hours");
  }

  @Test
  void theFallbackIsListed() {
    var fallback = new DeliveryPolicy.Fallback("chat", Duration.ofMinutes(1));
    world.outbox = World.outbox(Optional.empty(), Optional.of(fallback));
    world.answer =
        notification ->
            notification.receiver().equals("chat")
                ? new SendResult.Delivered(Map.of(), "ok")
                : new SendResult.Retryable(Duration.ZERO, SendResult.FailureReason.OTHER, "down");
    var a = world.start("a");
    Alert down = world.firing("Down", "1");
    a.post(down);
    world.advance(15);
    assertThat(World.integrations(a, down))
        .extracting(Explanation.IntegrationStatus::why)
        .last()
        .isEqualTo("Fallback: used only if pager cannot be notified for 1m");
    world.advance(75);
    assertThat(World.integrations(a, down))
        .extracting(Explanation.IntegrationStatus::why)
        .last()
        .asString()
        .matches("Sent to chat at 2026-01-01T00:01:\\d\\dZ; .*");
  }

  @Test
  void anEarlierResolutionIsFoundInTheHistory() {
    var a = world.start("a");
    Alert down = world.firing("Down", "1");
    a.post(down, world.firing("Down", "2"));
    world.advance(15);
    a.post(world.resolved("Down", "1"));
    world.advance(30);
    a.post(world.firing("Down", "3"));
    world.advance(30);
    assertThat(world.sent).last().asString().endsWith("new alerts added: +2 +3");
    assertThat(World.why(a, down))
        .isEqualTo("Resolved notification sent to pager at 2026-01-01T00:00:40Z");
  }

  @Test
  void anUnnotifiedAlertResolvesOnlyWithItsGroup() {
    var a = world.start("a");
    a.post(world.firing("Down", "1"));
    world.advance(15);
    Alert shortLived = world.firing("Down", "2");
    a.post(shortLived);
    world.advance(1);
    a.post(world.resolved("Down", "2"));
    assertThat(World.why(a, shortLived))
        .isEqualTo(
            "Resolved notification will be sent at 2026-01-01T00:00:40Z only with other"
                + " alerts of its group: no firing notification is on record");
    world.advance(30);
    assertThat(world.sent).last().asString().endsWith("some alerts resolved: +1 -2");
  }
}
