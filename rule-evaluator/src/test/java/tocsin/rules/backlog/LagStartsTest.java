package tocsin.rules.backlog;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import tocsin.labels.Labels;
import tocsin.testkit.PeerNetwork;
import tocsin.testkit.SimLoop;

class LagStartsTest {
  private static final Labels SERIES = Labels.of("__name__", "up");

  private final SimLoop loop = new SimLoop();
  private final long since = loop.now().toEpochMilli();
  private final PeerNetwork network = new PeerNetwork(loop, Duration.ZERO);
  private final LagStarts first = startAMinuteLater("a");

  private LagStarts startAMinuteLater(String name) {
    loop.advance(Duration.ofMinutes(1));
    var member = new LagStarts(network.start(name), loop);
    loop.settle();
    return member;
  }

  @Test
  void aLaterMemberDoesNotMoveTheStart() {
    first.fellBehind(SERIES, since);
    startAMinuteLater("b").fellBehind(SERIES, since + 60_000);

    assertThat(startAMinuteLater("c").takeInherited(SERIES)).contains(since);
  }

  @Test
  void aMemberKeepsAStartIfAPeerIsFirstToSeeTheEnd() {
    first.fellBehind(SERIES, since);
    LagStarts second = startAMinuteLater("b");

    first.caughtUp(SERIES);

    assertThat(startAMinuteLater("c").takeInherited(SERIES)).isEmpty();
    assertThat(second.takeInherited(SERIES)).contains(since);
  }

  /// A known limit follows: if all series of the sample end, nothing dates the backlog.
  @Test
  void aLargeSenderLeavesASmallSampleAndRoomForTheNext() {
    List<Labels> many =
        IntStream.range(0, 200_000)
            .mapToObj(pod -> Labels.of("__name__", "up", "pod", "p" + pod))
            .toList();
    many.forEach(series -> first.fellBehind(series, since));
    loop.advance(Duration.ofMinutes(1));
    first.fellBehind(SERIES, since);

    LagStarts second = startAMinuteLater("b");

    assertThat(
            many.stream()
                .filter(each -> second.takeInherited(each).equals(Optional.of(since)))
                .count())
        .isBetween(16L, 400L);
    assertThat(second.takeInherited(SERIES)).contains(since);
  }
}
