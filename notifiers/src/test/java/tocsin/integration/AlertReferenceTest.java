package tocsin.integration;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class AlertReferenceTest {
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 12, 100, 101})
  void aSelectorFitsAButtonAndATruncatedOneIsRejected(int alerts) {
    AlertReference selector = AlertReference.of(Fixtures.group(alerts, "")).orElseThrow();
    String text = selector.encode();
    assertThat(text).hasSizeLessThan(2_000);
    assertThat(AlertReference.parse(text)).contains(selector);
    for (int end = 0; end < text.length(); end++) {
      assertThat(AlertReference.parse(text.substring(0, end))).isEmpty();
    }
  }
}
