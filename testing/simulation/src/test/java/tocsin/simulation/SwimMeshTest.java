package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tocsin.cluster.ClusterTiming;
import tocsin.mesh.swim.SwimTiming;

final class SwimMeshTest {
  private static final long SEEDS = Long.getLong("tocsin.swim.seeds", 200);
  private static final Duration GOAL = Duration.ofSeconds(3);
  private static final Duration SILENCE_TIMEOUT = ClusterTiming.DEFAULT.silenceTimeout();
  private static final List<String> THREE = List.of("a", "b", "c");

  private SwimMesh mesh = new SwimMesh(1, SwimTiming.defaults());

  private void formed(List<String> names) {
    names.forEach(name -> mesh.start(name, names));
    mesh.advance(Duration.ofSeconds(5));
    assertThat(mesh.isAgreed()).isTrue();
  }

  @Test
  void membersStartedTogetherFormInLessThanASecond() {
    THREE.forEach(name -> mesh.start(name, THREE));
    mesh.advance(Duration.ofMillis(900));
    assertThat(mesh.isAgreed()).isTrue();
  }

  @Test
  void aJoinIsKnownToAllAtOnce() {
    for (String name : THREE) {
      mesh.start(name, THREE);
      mesh.advance(Duration.ofMillis(300));
      assertThat(mesh.isAgreed()).as(name).isTrue();
      mesh.advance(Duration.ofSeconds(4));
    }
  }

  @Test
  void anEarlyMemberIsFoundByLaterOnes() {
    mesh.start("a", THREE);
    mesh.advance(Duration.ofMinutes(3));
    mesh.start("b", List.of("a"));
    mesh.advance(Duration.ofMillis(300));
    assertThat(mesh.view("a")).containsExactly("b");
  }

  @Test
  void aPausedMemberIsDroppedAfterTheSilenceTimeoutAndReadmitted() {
    for (long seed = 0; seed < 20; seed++) {
      mesh = new SwimMesh(seed, SwimTiming.defaults());
      formed(THREE);
      mesh.advance(Duration.ofMillis(61 * seed));
      mesh.pause("c", SILENCE_TIMEOUT.plusSeconds(8));
      mesh.advance(SILENCE_TIMEOUT.minusSeconds(1));
      assertThat(mesh.isAgreed()).as("early, seed %d", seed).isTrue();
      mesh.advance(Duration.ofSeconds(2));
      assertThat(mesh.view("a")).as("seed %d", seed).containsExactly("b");
      assertThat(mesh.view("b")).as("seed %d", seed).containsExactly("a");
      mesh.advance(Duration.ofMillis(7_700));
      assertThat(mesh.isAgreed()).as("back, seed %d", seed).isTrue();
    }
  }

  @Test
  void aPausedMemberSuspectsNoPeer() {
    formed(THREE);
    mesh.pause("c", Duration.ofSeconds(30));
    mesh.advance(Duration.ofMillis(29_500));
    for (int i = 0; i < 100; i++) {
      mesh.advance(Duration.ofMillis(50));
      assertThat(mesh.view("c")).containsExactly("a", "b");
    }
  }

  @Test
  void twoSimultaneousCrashesAreDetected() {
    formed(THREE);
    mesh.kill("a");
    mesh.kill("b");
    mesh.advance(GOAL);
    assertThat(mesh.view("c")).isEmpty();
  }

  @Test
  void aLeavingMemberIsRemovedAtOnceAndMayRejoin() {
    formed(THREE);
    mesh.leave("b");
    mesh.advance(Duration.ofMillis(20));
    assertThat(mesh.isGone("b")).isTrue();
    mesh.start("b", THREE);
    mesh.advance(Duration.ofMillis(500));
    assertThat(mesh.isAgreed()).isTrue();
  }

  @Test
  void aRestartedMemberWithoutSeedsIsFound() {
    mesh.start("a", List.of());
    mesh.start("b", List.of("a"));
    mesh.advance(Duration.ofSeconds(5));
    mesh.leave("a");
    mesh.advance(Duration.ofSeconds(2));
    mesh.start("a", List.of());
    mesh.advance(Duration.ofSeconds(15));
    assertThat(mesh.isAgreed()).isTrue();
  }

  @Test
  @Tag("long")
  void cpuStarvationCausesNoFalseDeaths() {
    formed(List.of("a", "b", "c", "d", "e"));
    var random = new Random(5);
    for (int i = 0; i < 1_800; i++) {
      mesh.pause("a", Duration.ofMillis(random.nextInt(1_400)));
      mesh.advance(Duration.ofSeconds(2));
      assertThat(mesh.isAgreed()).as("after %d s", 2 * i).isTrue();
    }
  }

  @Test
  void anHourOfPacketLossCausesNoFalseDeaths() {
    formed(List.of("a", "b", "c", "d", "e"));
    mesh.lose(0.05);
    for (int i = 0; i < 3_600; i++) {
      mesh.advance(Duration.ofSeconds(1));
      assertThat(mesh.isAgreed()).as("after %d s", i).isTrue();
    }
  }

  @Test
  void aPartlyReachableMemberStaysAlive() {
    formed(THREE);
    mesh.cut("a", "b");
    mesh.cut("b", "a");
    for (int i = 0; i < 300; i++) {
      mesh.advance(Duration.ofMillis(200));
      assertThat(mesh.isAgreed()).as("after %d ms", 200 * i).isTrue();
    }
  }

  @Test
  void halvesFindEachOtherAgain() {
    List<String> six = List.of("a", "b", "c", "d", "e", "f");
    formed(six);
    for (String left : six.subList(0, 3)) {
      for (String right : six.subList(3, 6)) {
        mesh.cut(left, right);
        mesh.cut(right, left);
      }
    }
    mesh.advance(SILENCE_TIMEOUT.plusSeconds(4));
    assertThat(mesh.view("a")).containsExactly("b", "c");
    assertThat(mesh.view("f")).containsExactly("d", "e");
    mesh.heal();
    mesh.advance(Duration.ofSeconds(2));
    assertThat(mesh.isAgreed()).isTrue();
  }

  @Test
  @Tag("long")
  void membershipConvergesAfterRandomFaults() {
    List<String> problems =
        LongStream.range(0, SEEDS)
            .parallel()
            .mapToObj(seed -> new Told(seed, SwimScenario.run(seed)))
            .filter(told -> told.problem() != null)
            .map(Told::toString)
            .toList();
    assertThat(problems).isEmpty();
  }

  private record Told(long seed, @org.jspecify.annotations.Nullable String problem) {}

  @Test
  @Tag("soak")
  void aFreshSeedPasses() {
    long seed = Long.getLong("tocsin.seed", System.nanoTime() & Long.MAX_VALUE);
    assertThat(SwimScenario.run(seed)).as("replay with -Dtocsin.seed=%d", seed).isNull();
  }
}
