package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.labels.Labels;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.rules.SampleSink.Sample;

/// When a member begins to accept samples.
@Tag("long")
final class RestartTest {
  private static final Duration STEP = Duration.ofMillis(10);

  private SimCluster cluster;

  @AfterEach
  void stop() {
    cluster.close();
  }

  /// A peer's rule waits only 250 ms longer than samples usually take.
  @ParameterizedTest
  @CsvSource({"0, false", "1, false", "2, false", "0, true", "1, true", "2, true"})
  void theFirstSampleAfterARestartReachesBothPeersAtOnce(long seed, boolean losesDisk) {
    runThreeMembers(seed);
    if (losesDisk) {
      cluster.loseDisk("c");
    } else {
      cluster.crash("c");
    }
    cluster.time.advance(Duration.ofSeconds(20));

    assertThat(timeUntilListening("c")).isLessThan(Duration.ofSeconds(5));
    var sample = new Sample(Labels.of("__name__", "load"), cluster.time.now().toEpochMilli(), 1);
    var _ = cluster.live().get("c").write(List.of(sample));
    cluster.time.advance(Duration.ofMillis(250));

    assertThat(cluster.live())
        .allSatisfy((_, member) ->
            assertThat(member.read(Matcher.of(MatchType.EQUAL, "__name__", "load"), 0))
                .containsExactly(sample));
  }

  @Test
  void aMemberWhosePeersAreDownWaitsForThemOnlyOnce() {
    runThreeMembers(0);
    cluster.names().forEach(cluster::crash);

    assertThat(timeUntilListening("c")).isEqualTo(Duration.ofSeconds(5));
    assertThat(cluster.live().get("c").member().isRunning()).isTrue();
  }

  @Test
  void theFirstMemberOfANewClusterRunsAfterTheSameWait() {
    cluster = new SimCluster(new SplittableRandom(0), 3);

    assertThat(timeUntilListening("a")).isEqualTo(Duration.ofSeconds(5));
    assertThat(cluster.live().get("a").member().isRunning()).isTrue();
  }

  private void runThreeMembers(long seed) {
    cluster = new SimCluster(new SplittableRandom(seed), 3);
    cluster.network.noticeUnevenly(Duration.ofSeconds(1));
    cluster.startAll();
    cluster.time.advance(Duration.ofMinutes(1));
  }

  private Duration timeUntilListening(String name) {
    Instant began = cluster.time.now();
    cluster.start(name);
    while (!cluster.live().get(name).isListening()
        && cluster.time.now().isBefore(began.plusSeconds(60))) {
      cluster.time.advance(STEP);
    }
    return Duration.between(began, cluster.time.now());
  }
}
