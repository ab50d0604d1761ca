package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import tocsin.cluster.ClusterTiming;
import tocsin.loop.EventLoop;
import tocsin.mesh.Mesh;
import tocsin.mesh.MeshTiming;
import tocsin.mesh.swim.Network;
import tocsin.mesh.swim.Observer;
import tocsin.mesh.swim.Swim;
import tocsin.mesh.swim.SwimTiming;
import tocsin.replica.Codec;
import tocsin.replica.MapSchema;
import tocsin.server.forms.SubmissionSchema;
import tocsin.testkit.SimLoop;

/// Each timer that fires wakes a thread, so an idle member has few.
final class IdleMeshTest {
  private static final List<String> MEMBERS = List.of("a:1", "b:1", "c:1");

  private final SimLoop time = new SimLoop();
  private final Map<String, Swim> swims = new HashMap<>();
  private int timers;

  @Test
  void anIdleMapTicksOnceASecond() {
    var random = new SplittableRandom(1);
    var network = new SimNetwork(time, random.split());
    for (String name : MEMBERS) {
      var mesh =
          new Mesh(
              network.plug(name, time),
              new SimDisk(time, random.split()),
              MeshTiming.defaults(),
              new PrometheusRegistry(),
              Optional.empty());
      var _ = mesh.open(Register.MAP, new Counting()).put(name, new Register.Value(1, name));
    }
    assertThat(timersOfAMemberInASecond()).isBetween(1.0, 1.1);
  }

  @Test
  void anIdleMapOfFormsTicksOnlyToCompare() {
    var random = new SplittableRandom(1);
    var network = new SimNetwork(time, random.split());
    for (String name : MEMBERS) {
      var _ =
          new Mesh(
                  network.plug(name, time),
                  new SimDisk(time, random.split()),
                  MeshTiming.defaults(),
                  new PrometheusRegistry(),
                  Optional.empty())
              .open(SubmissionSchema.MAP, new Counting());
    }
    assertThat(timersOfAMemberInASecond()).isLessThan(1.0);
  }

  @Test
  void anUnusedMapIsRarelyComparedButItsFirstEntryIsRepairedAsSoonAsAny() {
    var random = new SplittableRandom(1);
    var network = new SimNetwork(time, random.split());
    var maps =
        MEMBERS.stream()
            .map(name ->
                new Mesh(
                        network.plug(name, time),
                        new SimDisk(time, random.split()),
                        MeshTiming.defaults(),
                        new PrometheusRegistry(),
                        Optional.empty())
                    .open(
                        MapSchema.of("feature", MapSchema.Sync.BACKGROUND, Codec.TEXT, Codec.TEXT),
                        time))
            .toList();
    time.advance(Duration.ofSeconds(10));
    long before = network.bytes();
    time.advance(Duration.ofSeconds(51));
    assertThat(network.bytes()).isEqualTo(before);

    // The write reaches only the member with the higher name, which seldom starts a comparison.
    network.cut("c:1", "a:1");
    var _ = maps.getLast().put("key", "value");
    time.advance(Duration.ofSeconds(1));
    network.unplug("c:1");
    assertThat(maps.getFirst().get("key")).isEmpty();
    time.advance(Duration.ofSeconds(5));
    assertThat(maps.getFirst().get("key")).hasValue("value");
  }

  @Test
  void membershipWakesOnlyToProbe() {
    for (String name : MEMBERS) {
      var wire = new Wire();
      var swim =
          new Swim(
              name,
              name,
              SwimTiming.defaults(),
              ClusterTiming.DEFAULT.silenceTimeout(),
              new Counting(),
              wire,
              new Swim.IntegrationStatuses(wire, new Random(1)));
      swims.put(name, swim);
      swim.seeds(Set.copyOf(MEMBERS));
      swim.start();
    }
    assertThat(timersOfAMemberInASecond()).isBetween(2.0, 2.5);
    assertThat(swims.values()).allMatch(swim -> swim.members().size() == 2);
  }

  private double timersOfAMemberInASecond() {
    time.advance(Duration.ofMinutes(1));
    timers = 0;
    time.advance(Duration.ofSeconds(100));
    return timers / 100.0 / MEMBERS.size();
  }

  private final class Counting implements EventLoop {
    @Override
    public Instant now() {
      return time.now();
    }

    @Override
    public long monotonicNanos() {
      return time.monotonicNanos();
    }

    @Override
    public Timer after(Duration delay, Runnable task) {
      return time.after(
          delay,
          () -> {
            timers++;
            task.run();
          });
    }

    @Override
    public void execute(Runnable task) {
      time.execute(task);
    }
  }

  private final class Wire implements Network, Observer {
    @Override
    public void send(String address, byte[] packet) {
      time.after(Duration.ofMillis(1), () -> swims.get(address).received(packet));
    }

    @Override
    public void renew(String address) {}

    @Override
    public void hangUp(String address) {}

    @Override
    public void changed() {}

    @Override
    public void refused(String reason) {}

    @Override
    public void impostor(String address) {}
  }
}
