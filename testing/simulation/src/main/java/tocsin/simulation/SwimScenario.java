package tocsin.simulation;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tocsin.cluster.ClusterTiming;
import tocsin.mesh.swim.SwimTiming;

/// Members join, leave, crash, pause and are partitioned at random. After healing, they must agree
/// on the membership and keep agreeing.
public final class SwimScenario {
  private static final Duration ROUND = Duration.ofMillis(900);
  private static final Duration AGREE_WITHIN = Duration.ofSeconds(20);

  private final Random random;
  private final SwimMesh mesh;
  private final List<String> names;

  private SwimScenario(long seed) {
    random = new Random(seed);
    // Many of the faults outlast the shortest silence timeout.
    mesh =
        new SwimMesh(
            random.nextLong(), SwimTiming.defaults(), ClusterTiming.DEFAULT.pauseThreshold());
    int count = 2 + random.nextInt(7);
    names = IntStream.range(0, count).mapToObj(i -> "m" + i).toList();
  }

  /// Runs a seed, and returns the violation or null.
  public static @Nullable String run(long seed) {
    var scenario = new SwimScenario(seed);
    scenario.names.forEach(scenario::start);
    for (int round = 0; round < 40; round++) {
      scenario.breakSomething();
      scenario.mesh.advance(ROUND);
    }
    return scenario.judge();
  }

  private void start(String name) {
    if (!mesh.living().contains(name)) {
      mesh.start(name, names);
    }
  }

  private String anyone() {
    return names.get(random.nextInt(names.size()));
  }

  private void breakSomething() {
    switch (random.nextInt(11)) {
      case 0, 1 -> mesh.kill(anyone());
      case 2, 3 -> names.forEach(this::start);
      case 4 -> mesh.leave(anyone());
      case 5 -> mesh.pause(anyone(), Duration.ofMillis(random.nextInt(12_000)));
      case 6 -> mesh.cut(anyone(), anyone());
      case 7 -> isolate(anyone());
      case 8 -> mesh.heal();
      case 9 -> mesh.lose(random.nextInt(4) * 0.1);
      default -> mesh.slowest(Duration.ofMillis(1 + random.nextInt(400)));
    }
  }

  private void isolate(String name) {
    for (String other : names) {
      mesh.cut(name, other);
      mesh.cut(other, name);
    }
  }

  private @Nullable String judge() {
    mesh.heal();
    mesh.slowest(Duration.ofMillis(2));
    mesh.advance(Duration.ofSeconds(12));
    names.forEach(this::start);
    mesh.until(AGREE_WITHIN, mesh::isAgreed);
    if (!mesh.isAgreed()) {
      return "no agreement: " + views();
    }
    for (int i = 0; i < 100; i++) {
      mesh.advance(Duration.ofMillis(200));
      if (!mesh.isAgreed()) {
        return "agreement was lost: " + views();
      }
    }
    return null;
  }

  private String views() {
    var text = new StringBuilder();
    names.forEach(name -> text.append(name).append(mesh.view(name)).append(' '));
    return text.toString();
  }
}
