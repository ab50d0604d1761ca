package tocsin.server.ui.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tocsin.labels.Matcher;
import tocsin.labels.MatcherParser;

final class TypedMatchersTest {
  private static String read(String typed) {
    return new TypedMatchers(new MatcherParser(MatcherParser.Mode.FALLBACK, "test")::list)
        .apply(typed)
        .toString();
  }

  @Test
  void lineBreaksSeparateLikeCommas() {
    String expected = "[a=\"b\", c=~\"d|e\"]";
    assertThat(read("a=b, c=~d|e")).isEqualTo(expected);
    assertThat(read("a=b\r\nc=~\"d|e\"\n")).isEqualTo(expected);
    assertThat(read("a=b,\n\n  c=~\"d|e\",\n")).isEqualTo(expected);
    assertThat(read("{\n  a=\"b\",\n  c=~\"d|e\",\n}")).isEqualTo(expected);
  }

  @Test
  void quotedTextIsUnchanged() {
    assertThat(read("a=\"{ x,  y }\"")).isEqualTo("[a=\"{ x,  y }\"]");
  }

  @Test
  void matchersOnOneLineNeedAComma() {
    assertThatThrownBy(() -> read("a=b c=d")).hasMessageContaining("a comma before c=d");
  }

  @Test
  void pastedCharactersAreNamed() {
    assertThatThrownBy(() -> read("a=\u201cb\u201d")).hasMessageContaining("curly quote");
    assertThatThrownBy(() -> read("a=~ \u2018b\u2019")).hasMessageContaining("curly quote");
    assertThatThrownBy(() -> read("a=b\u200b")).hasMessageContaining("ZERO WIDTH SPACE");
    assertThatThrownBy(() -> read("a=\u00a0\"b\"")).hasMessageContaining("NO-BREAK SPACE");
    assertThat(read("a=\"\u201cb\u201d\", c=it\u2019s"))
        .isEqualTo("[a=\"\u201cb\u201d\", c=\"it\u2019s\"]");
  }

  @ParameterizedTest
  @EnumSource(MatcherParser.Mode.class)
  void anyValueSurvivesAForm(MatcherParser.Mode mode) {
    var parser = new TypedMatchers(new MatcherParser(mode, "test")::list);
    int[] alphabet =
        "arn =!~,{}\"'\\$\r\n\t\0\u001b\u007f\u0085\u00a0\u200b\u2028\u201c\ufeff\ud83d\ude00"
            .codePoints()
            .toArray();
    var random = new SplittableRandom(1);
    for (int i = 0; i < 2_000; i++) {
      var matchers = new ArrayList<Matcher>();
      for (String name : List.of("a", "b")) {
        int[] value =
            random.ints(random.nextInt(6), 0, alphabet.length).map(at -> alphabet[at]).toArray();
        matchers.add(Matcher.equal(name, new String(value, 0, value.length)));
      }
      String shown = matchers.stream().map(TypedMatchers::text).collect(Collectors.joining(", "));
      // What a browser does to the text of a form.
      String sent = shown.replace('\0', '\ufffd').replaceAll("\r\n?|\n", "\r\n");

      assertThat(parser.apply(Fields.normalize(sent))).isEqualTo(matchers);
    }
  }
}
