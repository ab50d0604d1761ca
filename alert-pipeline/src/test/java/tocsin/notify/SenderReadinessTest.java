package tocsin.notify;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tocsin.loop.VirtualLoop;
import tocsin.replica.MapSchema;
import tocsin.replica.ReplicatedMap;
import tocsin.routing.Route;
import tocsin.routing.RouteSpec;
import tocsin.testkit.HomeReplication;

/// Peers drop an expired announcement, and then wait for this member whatever its routes are.
final class SenderReadinessTest {
  private final VirtualLoop loop = new VirtualLoop(Instant.parse("2026-01-01T00:00:00Z"));
  private final MapSchema<String, SenderStatusSchema.SenderStatus> schema = SenderStatusSchema.MAP;
  private final ReplicatedMap<String, SenderStatusSchema.SenderStatus> map =
      new HomeReplication("a").open(schema, loop);
  private final SenderReadiness readiness =
      new SenderReadiness(Peers.alone("a"), map, loop, Route.tree(RouteSpec.to("old")));

  @BeforeEach
  void begin() {
    readiness.begin();
  }

  @Test
  void aReloadAfterDaysAnnouncesItsRoutes() {
    int before = map.get("a").orElseThrow().routes();
    loop.advance(Duration.ofHours(77));

    readiness.use(Route.tree(RouteSpec.to("new")));

    SenderStatusSchema.SenderStatus announced = map.get("a").orElseThrow();
    assertThat(announced.routes()).isNotEqualTo(before);
    assertThat(schema.expiresAt("a", announced)).isAfter(loop.now().plus(Duration.ofHours(1)));
  }

  @Test
  void theAnnouncementOfARunningMemberNeverExpires() {
    for (int hour = 0; hour < 100; hour++) {
      loop.advance(Duration.ofHours(1));

      SenderStatusSchema.SenderStatus announced = map.get("a").orElseThrow();
      assertThat(announced.begun()).isTrue();
      assertThat(announced.since()).isBefore(loop.now().minus(Duration.ofMinutes(59)));
      assertThat(schema.expiresAt("a", announced)).isAfter(loop.now().plus(Duration.ofHours(1)));
    }
  }
}
