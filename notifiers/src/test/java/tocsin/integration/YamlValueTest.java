package tocsin.integration;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class YamlValueTest {
  /// Structured fields parse annotations, which can hold 64 KiB of arbitrary text.
  @Test
  void deeplyNestedInputStaysAString() {
    assertThat(YamlValue.parse("[".repeat(64 * 1024))).isEmpty();
    assertThat(YamlValue.parse("[1, 2]")).isPresent();
  }

  @Test
  void anOverflowingNumberStaysAString() {
    String long400 = "9".repeat(400);
    assertThat(YamlValue.parse("[" + long400 + "]").orElseThrow().value())
        .isEqualTo(List.of(long400));
  }

  @Test
  void onlyANumberLosesItsQuotes() {
    assertThat(YamlValue.parse("\"015129\"")).contains(new YamlValue.Tree("015129"));
    assertThat(YamlValue.parse("'1.10'\n")).contains(new YamlValue.Tree("1.10"));
    assertThat(YamlValue.parse("\"full\"")).isEmpty();
    assertThat(YamlValue.parse("\"5\" # of 7")).isEmpty();
  }
}
