package tocsin.server.reload;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import tocsin.yaml.Problems.Problem;

class InvalidConfigTest {
  /// The seconds at which the alert fires, if the files are invalid in the given period.
  private static IntStream firing(int from, int to) {
    var alert = new InvalidConfig();
    return IntStream.range(0, 300)
        .filter(second ->
            alert
                .check(
                    Instant.ofEpochSecond(second),
                    second >= from && second < to
                        ? List.of(new Problem("a.yml", 1, "", "wrong"))
                        : List.of())
                .isPresent());
  }

  @Test
  void aMistakeAtTheStartIsReportedAtOnceAndUntilItIsCorrected() {
    assertThat(firing(0, 70)).hasSize(70).startsWith(0).endsWith(69);
  }

  @Test
  void aLaterMistakeIsReportedOnlyIfItLasts() {
    assertThat(firing(101, 120)).isEmpty();
    assertThat(firing(101, 170)).hasSize(40).startsWith(130).endsWith(169);
  }
}
