package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import tocsin.mesh.Mesh;
import tocsin.mesh.MeshTiming;
import tocsin.replica.ReplicatedMap;
import tocsin.testkit.SimLoop;

/// A member that shuts down must wait until all peers have its last writes.
final class HeardTest {
  private final SimLoop loop = new SimLoop();
  private final SplittableRandom random = new SplittableRandom(1);
  private final SimNetwork network = new SimNetwork(loop, random.split());

  private Mesh member(String name) {
    return new Mesh(
        network.plug(name, loop),
        new SimDisk(loop, random.split()),
        MeshTiming.defaults(),
        new PrometheusRegistry(),
        Optional.empty());
  }

  @Test
  void aWriteIsReplicatedOnceTheLastPeerHasIt() {
    Mesh leaving = member("a");
    ReplicatedMap<String, Register.Value> map = leaving.open(Register.MAP, loop);
    member("b").open(Register.MAP, loop);
    member("c").open(Register.MAP, loop);
    loop.advance(Duration.ofSeconds(10));
    assertThat(leaving.isHeard(loop)).isTrue();
    network.cut("a", "c");
    var safe = map.put("told", new Register.Value(1, "yes")).toCompletableFuture();
    loop.advance(Duration.ofMillis(900));
    assertThat(safe).isCompleted();
    assertThat(leaving.isHeard(loop)).isFalse();
    network.healAll();
    loop.advance(Duration.ofSeconds(5));
    assertThat(leaving.isHeard(loop)).isTrue();
  }
}
