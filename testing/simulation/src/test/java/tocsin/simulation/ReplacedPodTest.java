package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A member returns with an empty disk while nothing changes. The Prometheus Operator gives it its
/// old name, and without `--cluster.peer-name` it takes a new one.
@Tag("long")
final class ReplacedPodTest {
  private static final int SEEDS = Integer.getInteger("tocsin.replaced.seeds", 6);

  @Test
  void nothingIsNotifiedAgain() {
    for (int seed = 0; seed < SEEDS; seed++) {
      var random = new SplittableRandom(seed);
      try (var cluster = new PipelineCluster(seed, 3)) {
        cluster.advance(Duration.ofSeconds(10));
        makeGroupsBusy(cluster, random);
        cluster.advance(Duration.ofSeconds(random.nextInt(20, 300)));
        List<SimReceiver.Page> before = List.copyOf(cluster.receiver.pages());

        String name = cluster.names().get(random.nextInt(3));
        cluster.members.loseDisk(name);
        cluster.advance(Duration.ofSeconds(random.nextInt(30)));
        cluster.members.start(seed % 2 == 0 ? name : "d");
        cluster.advance(Duration.ofMinutes(2));

        assertThat(before).isNotEmpty();
        assertThat(cluster.receiver.pages()).as("seed %d", seed).isEqualTo(before);
      }
    }
  }

  private static void makeGroupsBusy(PipelineCluster cluster, SplittableRandom random) {
    var firing = new ArrayList<Episode>();
    for (int i = 0; i < 60; i++) {
      firing.add(cluster.begin("Group" + random.nextInt(6), "i" + i));
      cluster.advance(Duration.ofSeconds(3));
      if (random.nextBoolean()) {
        cluster.end(firing.remove(random.nextInt(firing.size())));
      }
    }
  }
}
