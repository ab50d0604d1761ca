package tocsin.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FieldWriterTest {
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 124, 125, 126, 127, 128, 16_378, 16_379, 16_380, 16_381, 3_000_000})
  void aNestedValueEqualsABlockOfItsBytes(int length) {
    String text = "x".repeat(length);
    byte[] apart = new FieldWriter(3).text(text).flag(true).bytes();
    byte[] expected = new FieldWriter(0).number(7).block(apart).number(8).bytes();
    byte[] inPlace =
        new FieldWriter(0)
            .number(7)
            .inner(3, fields -> fields.text(text).flag(true))
            .number(8)
            .bytes();
    assertThat(inPlace).isEqualTo(expected);
  }

  @Test
  void textsOfAnyAlphabetAreReadBack() {
    for (String text : new String[] {"", "a", "aé", "日本語", "bell \uD83D\uDD14", "x".repeat(200)}) {
      byte[] bytes = new FieldWriter(1).text(text).number(5).bytes();
      byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
      assertThat(bytes).isEqualTo(new FieldWriter(1).block(utf8).number(5).bytes());
      var fields = new FieldReader(bytes, 1);
      assertThat(fields.text()).isEqualTo(text);
      assertThat(fields.number()).isEqualTo(5);
      fields.end();
    }
  }
}
