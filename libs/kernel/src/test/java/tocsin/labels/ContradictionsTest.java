package tocsin.labels;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ContradictionsTest {
  @ParameterizedTest
  @CsvSource({
    "EQUAL, a, EQUAL, b, true",
    "EQUAL, a, NOT_EQUAL, a, true",
    "MATCHES, db.*, EQUAL, web, true",
    "MATCHES, a|b, MATCHES, c|d, true",
    "MATCHES, db.*, NOT_MATCHES, db.*, true",
    "EQUAL, a, EQUAL, a, false",
    "MATCHES, a|b, NOT_EQUAL, a, false",
    "MATCHES, db.*, NOT_MATCHES, db1.*, false",
    "NOT_EQUAL, a, NOT_EQUAL, b, false"
  })
  void onlyMatchersOfOneLabelThatNoValueSatisfiesGetAWarning(
      MatchType firstType, String first, MatchType secondType, String second, boolean warns) {
    Matcher one = Matcher.of(firstType, "job", first);
    assertThat(
            Contradictions.warning(List.of(one, Matcher.of(secondType, "job", second))).isPresent())
        .isEqualTo(warns);
    assertThat(Contradictions.warning(List.of(one, Matcher.of(secondType, "team", second))))
        .isEmpty();
  }
}
