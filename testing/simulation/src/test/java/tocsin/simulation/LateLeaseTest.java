package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A member stops waiting for a peer's answer and sends. That peer then requests the lease before
/// it knows of the first request, and gets all its answers in time.
final class LateLeaseTest {
  private static final Duration PEER_TIMEOUT = Duration.ofSeconds(1);
  private static final Duration BEFORE_FLUSH = Duration.ofMillis(100);

  /// Ends after the first member's acknowledgement timeout, and before the second one's.
  private static final Duration STALL = Duration.ofMillis(1_700);

  /// The groups differ in the order of the members, and in the time until digests are compared.
  private static final int GROUPS = 12;

  @ParameterizedTest
  @CsvSource({"2, a, b", "3, a, b", "3, a, c", "3, b, c"})
  void theLeaseInUseWins(int members, String one, String other) {
    for (int group = 0; group < GROUPS; group++) {
      try (var cluster = new PipelineCluster(group, members, PEER_TIMEOUT)) {
        cluster.receiver.maxLatency(Duration.ofSeconds(3));
        cluster.advance(Duration.ofSeconds(10).plusMillis(410L * group));

        Episode episode = cluster.begin("Down" + group, "1");
        cluster.advance(PipelineCluster.GROUP_WAIT.minus(BEFORE_FLUSH));
        cluster.network.stall(one, other, STALL);
        cluster.advance(PipelineCluster.GROUP_INTERVAL.plusSeconds(1));

        // This time one of them is the previous holder, so their requests differ in epoch.
        cluster.end(episode);
        cluster.advance(PipelineCluster.GROUP_INTERVAL.minusSeconds(1));
        cluster.network.stall(one, other, STALL);
        cluster.advance(Duration.ofSeconds(30));

        assertThat(cluster.receiver.pages())
            .as("group %d", group)
            .extracting(SimReceiver.Page::alerts)
            .containsExactly(List.of(episode.begins()), List.of(episode.ends()));
      }
    }
  }
}
