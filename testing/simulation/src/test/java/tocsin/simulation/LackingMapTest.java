package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import tocsin.cluster.ClusterView;
import tocsin.mesh.Mesh;
import tocsin.mesh.MeshClusterView;
import tocsin.mesh.MeshTiming;
import tocsin.replica.Codec;
import tocsin.replica.MapSchema;
import tocsin.replica.ReplicatedMap;
import tocsin.testkit.SimLoop;

/// A member of a later release has an awaited map that its peer lacks.
final class LackingMapTest {
  private static final Map<String, Set<String>> CAPABILITIES =
      Map.of("old:1", Set.of(Mesh.REPAIR_ROUNDS), "new:1", Set.of(Mesh.REPAIR_ROUNDS));

  private final SimLoop time = new SimLoop();
  private final SplittableRandom random = new SplittableRandom(1);
  private final SimNetwork network = new SimNetwork(time, random.split());

  private record Member(Mesh mesh, ClusterView view, List<ReplicatedMap<String, String>> maps) {}

  private Member start(String name, String... maps) {
    var links = new SimConnection(network.plug(name, time), 2, CAPABILITIES);
    var mesh =
        new Mesh(
            links,
            new SimDisk(time, random.split()),
            MeshTiming.defaults(),
            new PrometheusRegistry(),
            Optional.empty());
    return new Member(
        mesh,
        new MeshClusterView(links, mesh, time),
        List.of(maps).stream()
            .map(map ->
                mesh.open(MapSchema.of(map, MapSchema.Sync.AWAITED, Codec.TEXT, Codec.TEXT), time))
            .toList());
  }

  private boolean isInSyncAfterFiveSeconds(Member member) {
    time.advance(Duration.ofMillis(4_900));
    CompletableFuture<Boolean> inSync = member.mesh().inSync();
    time.advance(Duration.ofMillis(100));
    return inSync.resultNow();
  }

  @Test
  void theMemberIsReadyWithinFiveSecondsAndItsPeerGoesOnSending() {
    var _ = start("old:1", "first", "second").maps().getFirst().put("key", "value");
    time.advance(Duration.ofMinutes(1));
    Member upgraded = start("new:1", "first", "second", "added");
    var _ = upgraded.maps().getLast().put("key", "value");

    assertThat(isInSyncAfterFiveSeconds(upgraded)).isTrue();
    assertThat(upgraded.maps().getFirst().get("key")).hasValue("value");
    assertThat(upgraded.view().isStarting("old:1")).isFalse();
    assertThat(upgraded.mesh().isHeard(time)).isTrue();
  }

  @Test
  void aPeerThatIsStillOpeningItsMapsLacksNone() {
    start("old:1", "first");
    Member member = start("new:1", "first", "second", "third");

    assertThat(isInSyncAfterFiveSeconds(member)).isFalse();
    assertThat(member.view().isStarting("old:1")).isTrue();
  }
}
