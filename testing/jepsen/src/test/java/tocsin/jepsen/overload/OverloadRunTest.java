package tocsin.jepsen.overload;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class OverloadRunTest {
  private static final Set<String> RESPONSES =
      Set.of("series 204", "series 400", "alerts 200", "alerts 503", "queries 422");

  @Test
  void floodsThatAreAcceptedAndThenRejectedAreValid() {
    assertThat(OverloadRun.missingResponses(RESPONSES)).isEmpty();
  }

  @Test
  void eachMissingResponseIsFound() {
    for (String missing : RESPONSES) {
      var seen = new HashSet<>(RESPONSES);
      seen.remove(missing);
      assertThat(OverloadRun.missingResponses(seen))
          .containsExactly("expected the response: " + missing);
    }
  }
}
