package tocsin.labels;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

final class TextPoolTest {
  private final TextPool pool = new TextPool();

  private String ofAscii(String text) {
    byte[] bytes = ("…" + text + "…").getBytes(StandardCharsets.UTF_8);
    return pool.ofAscii(bytes, 3, bytes.length - 3);
  }

  @Test
  void repeatedStringsAreInterned() {
    int same = 0;
    for (int i = 0; i < 1_000; i++) {
      String text =
          switch (i % 4) {
            case 0 -> "Only a few percent are left on /var of node-" + i;
            case 1 -> i + " nodes are down in this cluster";
            case 2 -> "n" + i;
            default -> "of " + i + " requests, all have failed";
          };
      assertThat(ofAscii(text)).isEqualTo(text);
      String known = ofAscii(text);
      assertThat(known).isEqualTo(text);
      same += isSame(known, ofAscii(text)) ? 1 : 0;
      assertThat(pool.of(text)).isEqualTo(text);
    }
    assertThat(same).isEqualTo(1_000);
    int kept = 0;
    for (int i = 1; i < 1_000; i += 4) {
      String text = i + " nodes are down in this cluster";
      kept += isSame(ofAscii(text), pool.of(text)) ? 1 : 0;
    }
    assertThat(kept).as("of 250, few share a slot with one of the others").isGreaterThan(200);
  }

  @SuppressWarnings("ReferenceEquality") // the test is about identity
  private static boolean isSame(String a, String b) {
    return a == b;
  }

  @Test
  void longAndEmptyTextsAreLeftAsTheyAre() {
    String text = "x".repeat(1_000);
    assertThat(ofAscii(text)).isEqualTo(text);
    assertThat(pool.of(text)).isSameAs(text);
    assertThat(ofAscii("")).isEmpty();
    assertThat(ofAscii("")).isEmpty();
    assertThat(pool.of("Grüße")).isEqualTo("Grüße");
  }
}
