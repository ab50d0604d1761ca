package tocsin.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import tocsin.notify.Delivery;
import tocsin.pipeline.World.Member;
import tocsin.ratelimit.internal.TokenBucket;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// A provider that responds with 429, and without `Retry-After`, gets a storm at its own pace.
final class ThrottlingTest {
    private static final Delivery OVER_RATE =
            new Delivery.TryLater(Duration.ZERO, Delivery.Reason.RATE_LIMITED, "429");

    private final World world = new World();
    private final List<Instant> accepted = new ArrayList<>();

    private Member storm(int members, int groups, BooleanSupplier accepts) {
        world.peerStep = Duration.ofSeconds(15);
        world.answer =
                _ -> {
                    if (!accepts.getAsBoolean()) {
                        return OVER_RATE;
                    }
                    accepted.add(world.loop.now());
                    return new Delivery.Delivered(Map.of(), "ok");
                };
        var config =
                world.config(
                        World.groupedByName(Optional.empty(), Optional.empty(), Optional.empty()));
        Member first = world.start("m0", config);
        for (int i = 1; i < members; i++) {
            world.start("m" + i, config);
        }
        world.advance(1);
        for (int i = 0; i < groups; i++) {
            first.post(world.firingForADay("Down" + i, "x"));
        }
        world.advance(1_800);
        return first;
    }

    private Duration took() {
        return accepted.getFirst().until(accepted.getLast());
    }

    @ParameterizedTest
    @CsvSource({
        "1, 45, 1000, 1, 5",
        "3, 45, 1000, 1, 5",
        "1, 45, 1000, 1, 300",
        "3, 45, 1000, 1, 300",
        "1, 60, 1000, 10, 100",
        "3, 60, 1000, 10, 100",
        "1, 40, 10000, 1, 100",
        "3, 40, 10000, 1, 100",
        "1, 500, 50, 20, 300",
        "3, 500, 50, 20, 300"
    })
    void aStormTakesAtMostAFifthLongerThanTheLimitNeeds(
            int members, int groups, long intervalMillis, int burst, long latencyMillis) {
        var bucket = new TokenBucket(burst);
        Duration interval = Duration.ofMillis(intervalMillis);
        world.sendTakes = Duration.ofMillis(latencyMillis);
        storm(
                members,
                groups,
                () -> {
                    boolean isFree = !bucket.delay(world.loop.now(), interval).isPositive();
                    if (isFree) {
                        bucket.take(world.loop.now(), interval);
                    }
                    return isFree;
                });

        assertThat(accepted).hasSize(groups);
        assertThat(took()).isLessThan(interval.multipliedBy((groups - burst) * 6L).dividedBy(5));
        assertThat(world.sent.size()).isLessThan(groups * 8 * members);
    }

    @ParameterizedTest
    @CsvSource({"1", "3"})
    void aQuotaForEachMinuteIsUsedUp(int members) {
        world.sendTakes = Duration.ofMillis(100);
        storm(
                members,
                300,
                () -> accepted.size() < 60 * (1 + world.start.until(world.loop.now()).toMinutes()));

        assertThat(accepted).hasSize(300);
        assertThat(accepted.getLast()).isBefore(world.start.plusSeconds(240 * 6 / 5));
    }

    @Test
    void aProviderThatAcceptsNothingIsDownAndGetsFewRequests() {
        var notifications = storm(1, 100, () -> false).pipeline.notifications();

        assertThat(notifications.isDown(notifications.letters().open().getFirst().key())).isTrue();
        assertThat(world.sent).hasSizeLessThan(600);
    }
}
