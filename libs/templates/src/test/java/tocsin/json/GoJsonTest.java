package tocsin.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class GoJsonTest {
  private static final List<String> SPECIAL =
      List.of(
          "x",
          "\"",
          "\\",
          "\n",
          "\u0001",
          "<",
          "\u007f",
          "é",
          "€",
          "\uD83D",
          "\uD83D\uDD14",
          "\u2028");

  private static String escaped(GoJson variant, String text) throws IOException {
    var out = new ByteArrayOutputStream();
    variant.write(out, json -> json.writeString(text));
    String quoted = out.toString(UTF_8);
    return quoted.substring(1, quoted.length() - 1);
  }

  @Test
  void escapesAsGoDoes() throws IOException {
    assertThat(escaped(GoJson.ALERTMANAGER, "a\"\\/\n\r\t\u0001\u001f\u007f\u2028\u2029"))
        .isEqualTo("a\\\"\\\\/\\n\\r\\t\\u0001\\u001f\u007f\\u2028\\u2029");
    assertThat(escaped(GoJson.ALERTMANAGER, "é€\uD83D\uDD14")).isEqualTo("é€\uD83D\uDD14");
    assertThat(escaped(GoJson.ALERTMANAGER, "a\uD83Db")).isEqualTo("a\ufffdb");
  }

  @Test
  void variantsDifferInHtmlAndShortEscapes() throws IOException {
    String text = "<&>\b\f";
    assertThat(escaped(GoJson.MARSHAL, text)).isEqualTo("\\u003c\\u0026\\u003e\\b\\f");
    assertThat(escaped(GoJson.ALERTMANAGER, text)).isEqualTo("<&>\\b\\f");
    assertThat(escaped(GoJson.PROMETHEUS, text)).isEqualTo("\\u003c\\u0026\\u003e\\u0008\\u000c");
    assertThat(escaped(GoJson.PROMETHEUS_LABELS, text)).isEqualTo("<&>\\u0008\\u000c");
  }

  @Test
  void escapingDoesNotDependOnPositionOrBufferBoundaries() throws IOException {
    for (String special : SPECIAL) {
      String alone = escaped(GoJson.MARSHAL, special);
      for (int offset = 0; offset < 8; offset++) {
        String padding = "y".repeat(offset);
        for (int count : new int[] {1, 10_000}) {
          assertThat(escaped(GoJson.MARSHAL, padding + special.repeat(count) + padding))
              .isEqualTo(padding + alone.repeat(count) + padding);
        }
      }
    }
  }

  @Test
  void aFailureDiscardsBufferedOutput() {
    var out = new ByteArrayOutputStream();
    assertThatIOException()
        .isThrownBy(() ->
            GoJson.MARSHAL.write(
                out,
                json -> {
                  json.writeStartArray();
                  throw new IOException("planted");
                }));
    assertThat(out.size()).isZero();
  }
}
