package tocsin.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tocsin.rules.replicated.AlertTimeline;
import tocsin.rules.replicated.AlertTimeline.Episode;

class AlertTimelineTest {
  private static final AlertTimeline TIMELINE =
      AlertTimeline.EMPTY.with(episode(0, 10)).with(episode(100, 200));

  @Test
  void anEpisodeReplacesOneWithTheSameStart() {
    assertThat(TIMELINE.with(episode(100, 150)).episodes())
        .containsExactly(episode(0, 10), episode(100, 150));
  }

  /// A rewind takes its first state from there, and would otherwise start the timer again.
  @Test
  void theEarlierPartOfAnOverlappingEpisodeStays() {
    assertThat(TIMELINE.with(episode(180, 250)).episodes())
        .containsExactly(episode(0, 10), episode(100, 180), episode(180, 250));
  }

  private static Episode episode(long start, long end) {
    Instant activeAt = Instant.ofEpochSecond(start);
    return new Episode(activeAt, Optional.of(activeAt), Instant.ofEpochSecond(end));
  }
}
