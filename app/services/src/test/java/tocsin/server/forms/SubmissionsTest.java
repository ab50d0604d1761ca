package tocsin.server.forms;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import tocsin.testkit.PeerNetwork;
import tocsin.testkit.SimLoop;

class SubmissionsTest {
  @Test
  void ofCopiesOnTwoMembersOneActsAndTheOtherGetsItsResult() {
    var loop = new SimLoop(Instant.parse("2027-01-05T09:00:00Z"));
    var network = new PeerNetwork(loop, Duration.ofMillis(5));
    var a = new Submissions(network.start("a"), loop);
    var b = new Submissions(network.start("b"), loop);

    var first = a.claim("form", "first");
    var second = b.claim("form", "second");
    loop.advance(Duration.ofSeconds(1));
    assertThat(first.resultNow().isEmpty()).isNotEqualTo(second.resultNow().isEmpty());

    (first.resultNow().isEmpty() ? a : b).done("form", "./silences", "Silenced");
    loop.advance(Duration.ofSeconds(1));
    var late = (first.resultNow().isEmpty() ? b : a).claim("form", "third");
    loop.advance(Duration.ofSeconds(1));
    assertThat(late.resultNow().map(Submission::notice)).hasValue("Silenced");
  }
}
