package tocsin.labels;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.re2j.PatternSyntaxException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Patterns that are short to write and would take a member's memory.
class PatternsTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "a{1000}",
        "(a{10}){100}",
        "((a{10}){10}b{1000}){1}",
        "[{}a{2}]{5}",
        "[^]{9}]{5}",
        "\\Q((((a{100}){100})\\E{3}",
        "\\{100}\\({20}",
        "a{,5}{x}",
        "(x{2,}){3}",
        "(?i:a|b{0})*?[[:alpha:]]+",
        "a{0,3}|(b|c){2,4}",
        "(a?){900}"
      })
  void validGoExpressionsCompile(String text) {
    assertThat(Patterns.compile(text).programSize()).isPositive();
  }

  @ParameterizedTest
  @CsvSource({
    "(((((a{100}){100}){100}){10})), invalid repeat count",
    "'(a{2,}){501}', invalid repeat count",
    "'(a{33}b{5}c){1,40}', invalid repeat count"
  })
  void expressionsThatWouldExhaustMemoryAreRejected(String text, String reason) {
    assertThatThrownBy(() -> Patterns.compile(text))
        .isInstanceOf(PatternSyntaxException.class)
        .hasMessageContaining(reason);
  }

  @Test
  void deepOrLongExpressionsAreRejected() {
    assertThatThrownBy(() -> Patterns.compile("(".repeat(3_000) + ")".repeat(3_000)))
        .hasMessageContaining("nests too deeply");
    assertThatThrownBy(() -> Patterns.compile("(" + "a".repeat(10_000) + "){1000}"))
        .hasMessageContaining("too large");
  }

  /// Long chains of repetitions use stack, and many groups use heap, for each match.
  @ParameterizedTest
  @CsvSource({
    "(x*)*, 2000",
    "x*, 4000",
    "'x{0,2}', 4000",
    "\\b, 4000",
    "(a?){501}, 2",
    "(a)|, 2000",
    "(?P<a>)|b, 2000"
  })
  void expressionsThatAreTooCostlyToMatchAreRejected(String part, int times) {
    assertThatThrownBy(() -> Patterns.compile(part.repeat(times)))
        .isInstanceOf(PatternSyntaxException.class)
        .hasMessageContaining("expression too large");
  }

  @Test
  void aLongListCompiles() {
    String hosts =
        IntStream.range(0, 5_000)
            .mapToObj(i -> "10\\.0\\.%d\\.%d:.+".formatted(i / 250, i % 250))
            .collect(Collectors.joining("|"));
    assertThat(Patterns.compile("(" + hosts + ")").matches("10.0.19.249:9100")).isTrue();
  }

  /// A silence that cannot be evaluated must not suppress a page.
  @Test
  void aMatcherThatOverflowsTheStackMatchesNothing() throws Exception {
    String optional =
        IntStream.range(0, 10_000)
            .mapToObj(i -> Character.toString(0x4e00 + i) + ".")
            .collect(Collectors.joining("|", "x(?:", ")"));
    var is = Matcher.of(MatchType.MATCHES, "a", optional);
    var isNot = Matcher.of(MatchType.NOT_MATCHES, "a", optional);
    var found = new boolean[2];
    Thread small =
        new Thread(
            null,
            () -> {
              found[0] = is.matches("xyz");
              found[1] = isNot.matches("xyz");
            },
            "small",
            256 << 10);
    small.start();
    small.join();
    assertThat(found).containsExactly(false, false);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ' ',
      value = {
        "P[12]|[Pp]age page p1",
        "[Pp]age|P[12] P1 p1",
        "P[12]|(?:P|p)age page p1",
        "A.|(?i)a\\d a1 ab",
        "(?i)[a-z\\x{00a1}-\\x{ffff}]+ Größe 1",
        "(?i)в ᲀ b",
        "(?i)k K ᲀ",
        "\\x{2603}{2} ☃☃ ☃",
        "[[:alpha:]{2000}]+ a{2 1",
        "a{+ a{{ a",
        "a{01001} a{01001} a",
        "a[](]|b b a",
        "a[[:digit:](]|b b a",
        "\\p{Uppercase_Letter} É é",
        "\\p{So} 🦊 a",
        "(?P<n>a)|(?P<n>b) b c"
      })
  void matchesAsGoDoes(String expression, String matching, String other) {
    var matcher = Matcher.of(MatchType.MATCHES, "a", expression);
    assertThat(matcher.matches(matching)).isTrue();
    assertThat(matcher.matches(other)).isFalse();
  }

  @Test
  void aLongCaseInsensitiveListStaysSmall() {
    String list = "(?i)" + "сервер|".repeat(10_000) + "узел";
    assertThat(RegexRewriter.rewrite(list)).hasSizeLessThan(2 * list.length());
  }
}
