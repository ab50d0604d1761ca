package tocsin.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import tocsin.alert.Alert;
import tocsin.labels.Matcher;
import tocsin.notify.Delivery;
import tocsin.outbox.Terms;
import tocsin.routing.RouteSpec;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What people are told who ask why they were, or were not, paged.
final class ExplainerTest {
    private final World world = new World();

    @Test
    void whoAsksWhyIsToldWhy() {
        var a = world.start("a");
        Alert down = world.firing("Down", "1");
        a.post(down);
        assertThat(World.why(a, down)).startsWith("not told yet: its group is looked at next at ");
        world.advance(15);
        assertThat(World.why(a, down))
                .startsWith("told as firing at 2026-01-01T00:00:10")
                .contains("by a");
        String id = a.silence(Duration.ofHours(1), Matcher.equal("instance", "1"));
        assertThat(World.why(a, down)).endsWith("not told again: silenced by " + id);
        a.post(world.resolved("Down", "1"));
        assertThat(World.why(a, down)).isEqualTo("the end is not told: silenced by " + id);
        a.pipeline.silences().expire(id);
        world.advance(30);
        assertThat(World.why(a, down)).startsWith("the end was told at 2026-01-01T00:00:40");
    }

    @Test
    void whoWasMutedWhileItsGroupWasToldAgainIsOwedNoEndAndThatIsSaid() {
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
                        "the end is not told: the alert was told as firing at 2026-01-01T00:00:10Z,"
                                + " but it was muted when its group was last told, at"
                                + " 2026-01-01T00:00:40Z");
    }

    @Test
    void whatFiresAnewWasNotToldYet() {
        var a = world.start("a");
        a.post(world.firing("Down", "1"));
        world.advance(15);
        String id = a.silence(Duration.ofHours(1), Matcher.equal("instance", "1"));
        a.post(world.resolved("Down", "1"));
        world.advance(30);
        a.pipeline.silences().expire(id);
        Alert again = world.firing("Down", "1");
        a.post(again);
        assertThat(World.why(a, again)).startsWith("not told yet: its group is looked at next at ");
    }

    @Test
    void whoWasAwayDoesNotSayWhyAnEndWasNotTold() {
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
        assertThat(World.why(a, down)).startsWith("the end was told at ");
        assertThat(World.why(back, down)).doesNotContain("muted");
    }

    @Test
    void aRouteOutsideOfItsActiveTimesSaysSo() {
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
        assertThat(World.why(a, slow)).isEqualTo("not told: outside of office-hours");
    }

    @Test
    void whoStandsInForAReceiverIsAmongThoseWhoMayBeTold() {
        var fallback = new Terms.Fallback("chat", Duration.ofMinutes(1));
        world.outbox = World.outbox(Optional.empty(), Optional.of(fallback));
        world.answer =
                notification ->
                        notification.receiver().equals("chat")
                                ? new Delivery.Delivered(Map.of(), "ok")
                                : new Delivery.TryLater(
                                        Duration.ZERO, Delivery.Reason.OTHER, "down");
        var a = world.start("a");
        Alert down = world.firing("Down", "1");
        a.post(down);
        world.advance(15);
        assertThat(World.ears(a, down))
                .extracting(Explanation.Ear::why)
                .last()
                .isEqualTo("not told: only when pager could not be told for 1m");
        world.advance(75);
        assertThat(World.ears(a, down))
                .extracting(Explanation.Ear::why)
                .last()
                .asString()
                .matches("told at 2026-01-01T00:01:\\d\\dZ: pager could not be told");
    }

    @Test
    void anEndThatWasToldBeforeOthersWereIsKnownAsTold() {
        var a = world.start("a");
        Alert down = world.firing("Down", "1");
        a.post(down, world.firing("Down", "2"));
        world.advance(15);
        a.post(world.resolved("Down", "1"));
        world.advance(30);
        a.post(world.firing("Down", "3"));
        world.advance(30);
        assertThat(world.sent).last().asString().endsWith("new alerts added: +2 +3");
        assertThat(World.why(a, down)).isEqualTo("the end was told at 2026-01-01T00:00:40Z");
    }

    @Test
    void anEndWithoutABeginningIsToldAlongWithOthersOnly() {
        var a = world.start("a");
        a.post(world.firing("Down", "1"));
        world.advance(15);
        Alert shortLived = world.firing("Down", "2");
        a.post(shortLived);
        world.advance(1);
        a.post(world.resolved("Down", "2"));
        assertThat(World.why(a, shortLived))
                .isEqualTo(
                        "the end is told only along with others of its group, at"
                                + " 2026-01-01T00:00:40Z: the alert was not told as firing");
        world.advance(30);
        assertThat(world.sent).last().asString().endsWith("some alerts resolved: +1 -2");
    }
}
