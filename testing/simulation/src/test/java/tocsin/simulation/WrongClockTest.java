package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class WrongClockTest {
  /// The member that flushes a group sets its next flush time for all members.
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void aBrieflyFastClockDelaysNoFlush(int members) {
    try (var cluster = new PipelineCluster(3, members)) {
      cluster.advance(Duration.ofSeconds(10));
      Episode episode = cluster.begin("Down", "1");
      cluster.advance(Duration.ofSeconds(6));
      var clock = cluster.live().get(cluster.names().getLast()).loop();
      clock.skew(Duration.ofHours(1));
      cluster.advance(Duration.ofSeconds(6));
      clock.skew(Duration.ZERO);
      cluster.advance(Duration.ofSeconds(12));
      cluster.end(episode);
      cluster.advance(Duration.ofSeconds(30));
      var pages = new Pages(cluster.receiver.pages());
      assertThat(pages.lastState(episode)).isEqualTo(Optional.of(episode.ends()));
    }
  }
}
