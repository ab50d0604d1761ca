package tocsin.notify;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import tocsin.loop.VirtualLoop;
import tocsin.replica.ReplicatedMap;
import tocsin.routing.Route;
import tocsin.routing.RouteSpec;
import tocsin.testkit.HomeReplication;

import java.time.Duration;
import java.time.Instant;

/// Peers drop an expired announcement, and then wait for this member whatever its routes are.
final class DutyTest {
    private final VirtualLoop loop = new VirtualLoop(Instant.parse("2026-01-01T00:00:00Z"));
    private final DutySchema schema = new DutySchema();
    private final ReplicatedMap<String, DutySchema.Shift> map =
            new HomeReplication("a").open(schema, loop);
    private final Duty duty =
            new Duty(Peers.alone("a"), map, loop, Route.tree(RouteSpec.to("old")));

    @BeforeEach
    void begin() {
        duty.begin();
    }

    @Test
    void aReloadAfterDaysAnnouncesItsRoutes() {
        int before = map.get("a").orElseThrow().routes();
        loop.advance(Duration.ofHours(77));

        duty.use(Route.tree(RouteSpec.to("new")));

        DutySchema.Shift announced = map.get("a").orElseThrow();
        assertThat(announced.routes()).isNotEqualTo(before);
        assertThat(schema.expiresAt("a", announced)).isAfter(loop.now().plus(Duration.ofHours(1)));
    }

    @Test
    void theAnnouncementOfARunningMemberNeverExpires() {
        for (int hour = 0; hour < 100; hour++) {
            loop.advance(Duration.ofHours(1));

            DutySchema.Shift announced = map.get("a").orElseThrow();
            assertThat(announced.begun()).isTrue();
            assertThat(announced.since()).isBefore(loop.now().minus(Duration.ofMinutes(59)));
            assertThat(schema.expiresAt("a", announced))
                    .isAfter(loop.now().plus(Duration.ofHours(1)));
        }
    }
}
