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

final class PeerAdmissionTest {
  private final SimLoop loop = new SimLoop();
  private final SplittableRandom random = new SplittableRandom(1);
  private final SimNetwork network = new SimNetwork(loop, random.split());

  private ReplicatedMap<String, Register.Value> member(String name) {
    return new Mesh(
            network.plug(name, loop),
            new SimDisk(loop, random.split()),
            MeshTiming.defaults(),
            new PrometheusRegistry(),
            Optional.empty())
        .open(Register.MAP, loop);
  }

  @Test
  void aFullMemberTakesUpdatesAndCatchesUpOnNewKeysLater() {
    var large = member("a");
    var small = member("b");
    large.put("known", new Register.Value(1, "first"));
    loop.advance(Duration.ofSeconds(10));

    small.admitFromPeers((_, _) -> false);
    large.put("new", new Register.Value(1, "first"));
    large.put("known", new Register.Value(2, "second"));
    loop.advance(Duration.ofSeconds(30));
    assertThat(small.get("new")).isEmpty();
    assertThat(small.get("known")).isEqualTo(large.get("known"));

    small.admitFromPeers((_, _) -> true);
    loop.advance(Duration.ofMinutes(2));
    assertThat(small.get("new")).isPresent();
  }
}
