package tocsin.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import tocsin.notify.Delivery;
import tocsin.notify.Notification;
import tocsin.pipeline.World.Member;
import tocsin.receipt.internal.DeferredRecipients;
import tocsin.routing.RouteSpec;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Three members send to `duty`, and to `away`, whose mailbox is full.
final class DeferredRecipientsTest {
    private final World world = new World();
    private final Map<String, Member> members = new HashMap<>();
    private final List<String> duty = new ArrayList<>();
    private final List<String> away = new ArrayList<>();
    private boolean full = true;

    @BeforeEach
    void fire() {
        world.answer = this::receive;
        List.of("a", "b", "c").forEach(this::start);
        members.get("a").post(world.firingForADay("Down", "1"));
        world.advance(45);
    }

    @Test
    void theOtherRecipientGetsEachNotificationOnceAndOnTime() {
        members.get("a").post(world.resolved("Down", "1"));
        world.advance(45);
        members.get("a").post(world.firingForADay("Down", "1"));
        world.advance(600);
        assertThat(duty).containsExactly("10s firing", "70s resolved", "100s firing");
    }

    @ParameterizedTest
    @ValueSource(strings = {"stays", "dies", "restarts"})
    void theDeferredRecipientGetsItOnceWhateverTheSenderDoes(String fate) {
        String sender = world.senders.values().iterator().next().iterator().next();
        if (!fate.equals("stays")) {
            members.get(sender).kill();
        }
        if (fate.equals("restarts")) {
            start(sender);
        }
        full = false;
        world.advance(600);
        assertThat(away).containsExactly("firing");
        assertThat(duty).hasSize(1);
        assertThat(world.requests.getLast().alerts()).isEqualTo(world.requests.getFirst().alerts());
    }

    @Test
    void aRetryNeverFollowsANewerNotification() {
        members.get("a").post(world.resolved("Down", "1"));
        world.advance(24);
        full = false;
        world.advance(600);
        assertThat(away).containsExactly("resolved");
    }

    @Test
    void retriesEndAfterFifteenMinutes() {
        world.advance(900);
        full = false;
        world.advance(600);
        assertThat(away).isEmpty();
        assertThat(world.requests).hasSizeBetween(10, 25);
    }

    private void start(String name) {
        RouteSpec route =
                World.groupedByName(
                        Optional.of(Duration.ofSeconds(10)),
                        Optional.of(Duration.ofSeconds(30)),
                        Optional.empty());
        members.put(name, world.start(name, world.config(route)));
    }

    private Delivery receive(Notification sent) {
        String state = sent.isFiring() ? "firing" : "resolved";
        if (DeferredRecipients.in(sent.receiverData()).isEmpty()) {
            duty.add(Duration.between(world.start, world.loop.now()).toSeconds() + "s " + state);
        } else if (full) {
            return new Delivery.TryLater(Duration.ZERO, Delivery.Reason.SERVER_ERROR, "452");
        }
        if (!full) {
            away.add(state);
        }
        return new Delivery.Delivered(
                DeferredRecipients.with(Map.of(), full ? List.of("away") : List.of()), "ok");
    }
}
