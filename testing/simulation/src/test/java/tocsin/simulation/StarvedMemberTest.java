package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A member that is starved of CPU runs in short bursts, and its peers drop it now and then.
@Tag("long")
final class StarvedMemberTest {
  private static final int SEEDS = Integer.getInteger("tocsin.starved.seeds", 4);
  private static final Duration STARVATION = Duration.ofMinutes(4);
  private static final int ALERTS = 20;

  @Test
  void oneStarvedMemberRepeatsNoNotification() {
    for (int seed = 0; seed < SEEDS; seed++) {
      try (var cluster = new PipelineCluster(seed, 3)) {
        List<Episode> episodes = run(cluster, List.of("b"), new SplittableRandom(seed));

        var pages = new Pages(cluster.receiver.pages());
        assertThat(pages.copies()).as("seed %d", seed).isEmpty();
        assertOnTime(pages, episodes, Duration.ofSeconds(30), seed);
      }
    }
  }

  /// Nobody is left to whom a starved member could leave its notifications. The last in the order
  /// waits for four peer timeouts and one sync timeout, and is paused meanwhile.
  @Test
  void membersThatAreAllStarvedStillNotify() {
    for (int seed = 0; seed < SEEDS; seed++) {
      try (var cluster = new PipelineCluster(seed, 3)) {
        List<Episode> episodes = run(cluster, cluster.names(), new SplittableRandom(seed));

        assertOnTime(new Pages(cluster.receiver.pages()), episodes, Duration.ofSeconds(80), seed);
      }
    }
  }

  @Test
  void aShortPauseDelaysAPageByNoMoreThanItsLength() {
    assertDelayedByAtMost(Duration.ofMillis(1_500), List.of("a", "b", "c"), Duration.ofSeconds(1));
  }

  /// A full garbage collection on a busy machine takes this long. The page is due just after it.
  @Test
  void aMemberSendsAgainOnceItsPeersConfirmItsState() {
    for (String member : List.of("a", "b", "c")) {
      assertDelayedByAtMost(Duration.ofMillis(2_100), List.of(member), Duration.ZERO);
    }
  }

  /// Members with the same data collect their heaps at about the same time. The member whose turn
  /// it is keeps it through its own pause, and does not wait for that of a peer.
  @Test
  void thePausesOfTwoMembersDoNotAddUp() {
    String first = senderWithoutFaults();
    for (List<String> pair : List.of(List.of("a", "b"), List.of("b", "c"), List.of("c", "a"))) {
      try (var cluster = new PipelineCluster(0, 3)) {
        cluster.advance(Duration.ofSeconds(10));
        Episode episode = cluster.begin("Down", "i");
        cluster.advance(Duration.ofMillis(500));
        cluster.members.pause(pair.getFirst(), Duration.ofMillis(2_100));
        cluster.advance(Duration.ofMillis(2_100));
        cluster.members.pause(pair.getLast(), Duration.ofSeconds(4));
        cluster.advance(Duration.ofSeconds(20));
        cluster.end(episode);
        cluster.advance(Duration.ofMinutes(1));

        var pages = new Pages(cluster.receiver.pages());
        assertThat(pages.copies()).isEmpty();
        Duration limit = Duration.ofSeconds(first.equals(pair.getLast()) ? 7 : 5);
        assertOnTime(pages, List.of(episode), limit, 0);
      }
    }
  }

  private static String senderWithoutFaults() {
    try (var cluster = new PipelineCluster(0, 3)) {
      cluster.advance(Duration.ofSeconds(10));
      cluster.begin("Down", "i");
      cluster.advance(Duration.ofSeconds(10));
      return cluster.receiver.pages().getFirst().from();
    }
  }

  /// During a storm the members' copies are never equal, so each wait for a peer's state lasts its
  /// whole timeout.
  @Test
  void aPeerThatKeepsDroppingOutDuringAStormDelaysNoPage() {
    try (var cluster = new PipelineCluster(0, 3)) {
      cluster.advance(Duration.ofSeconds(10));
      Duration silence = SimNetwork.SILENCE_TIMEOUT;
      for (int second = 0; second < 20; second += 3) {
        cluster.time.after(
            Duration.ofSeconds(second),
            () -> cluster.network.unresponsive("b", silence.plusMillis(100)));
      }
      // The peer is first dropped two seconds into the storm, and then every three seconds.
      cluster.advance(silence.minusSeconds(2));
      var episodes = new ArrayList<Episode>();
      for (int i = 0; i < 2_000; i++) {
        if (i % 100 == 50) {
          episodes.add(cluster.begin("Down" + i, "i"));
        }
        cluster.begin("Storm", "i" + i);
        cluster.advance(Duration.ofMillis(10));
      }
      episodes.forEach(
          episode -> cluster.time.after(Duration.ofSeconds(10), () -> cluster.end(episode)));
      cluster.advance(Duration.ofSeconds(30));

      assertOnTime(
          new Pages(cluster.receiver.pages()),
          episodes,
          PipelineCluster.GROUP_WAIT.plusSeconds(1),
          0);
    }
  }

  private static void assertDelayedByAtMost(
      Duration pause, List<String> paused, Duration afterAlert) {
    try (var cluster = new PipelineCluster(0, 3)) {
      cluster.advance(Duration.ofSeconds(10));
      Episode episode = cluster.begin("Down", "i");
      cluster.advance(afterAlert);
      paused.forEach(name -> cluster.members.pause(name, pause));
      cluster.advance(Duration.ofSeconds(20));
      cluster.end(episode);
      cluster.advance(Duration.ofMinutes(1));

      var pages = new Pages(cluster.receiver.pages());
      assertThat(pages.copies()).isEmpty();
      assertOnTime(pages, List.of(episode), PipelineCluster.GROUP_WAIT.plus(pause), 0);
    }
  }

  private static List<Episode> run(
      PipelineCluster cluster, List<String> starved, RandomGenerator random) {
    cluster.advance(Duration.ofSeconds(10));
    Instant from = cluster.time.now();
    starved.forEach(name -> cluster.members.starve(name, from, from.plus(STARVATION), random));
    var episodes = new ArrayList<Episode>();
    for (int i = 0; i < ALERTS; i++) {
      Episode episode = cluster.begin("Down" + i, "i" + i);
      episodes.add(episode);
      cluster.time.after(Duration.ofSeconds(90), () -> cluster.end(episode));
      cluster.advance(Duration.ofMillis(random.nextLong(8_000)));
    }
    cluster.advance(Duration.between(cluster.time.now(), from.plus(STARVATION).plusSeconds(20)));
    return episodes;
  }

  private static void assertOnTime(Pages pages, List<Episode> episodes, Duration limit, int seed) {
    for (Episode episode : episodes) {
      assertThat(pages.first(episode.begins()))
          .as("seed %d: %s%s", seed, episode, pages)
          .hasValueSatisfying(page ->
              assertThat(page.at())
                  .as("seed %d: %s", seed, episode)
                  .isBefore(episode.start().plus(limit)));
      assertThat(pages.lastState(episode)).as("seed %d", seed).contains(episode.ends());
    }
  }
}
