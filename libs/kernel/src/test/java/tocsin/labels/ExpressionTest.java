package tocsin.labels;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ExpressionTest {
  private static final String[] PIECES = {
    "a",
    "b",
    "ab",
    "|",
    ".",
    "*",
    "+",
    "?",
    "(",
    ")",
    "[ab]",
    "[",
    "\\.",
    "{2}",
    "^",
    "$",
    "(?i)",
    "(?:",
    "\\Q",
    "\\E",
    "é",
    "\uD83D\uDD14",
    "\n"
  };

  @Test
  void literalComparisonsAgreeWithTheAutomaton() {
    int compared = 0;
    for (int seed = 0; seed < 20_000; seed++) {
      var random = new Random(seed);
      String value = text(random, PIECES.length);
      Pattern whole;
      try {
        whole = Patterns.compile("^(?:" + value + ")$");
      } catch (PatternSyntaxException e) {
        assertThatThrownBy(() -> Expression.of("^(?:", value))
            .as(value)
            .isInstanceOf(PatternSyntaxException.class);
        continue;
      }
      Expression expression = Expression.of("^(?:", value);
      for (int i = 0; i < 10; i++) {
        String actual = i == 0 ? "" : i == 1 ? value : text(random, 4);
        assertThat(expression.matches(actual))
            .as("%s on %s", value, actual)
            .isEqualTo(whole.matches(actual));
        compared++;
      }
    }
    assertThat(compared).isGreaterThan(50_000);
  }

  private static String text(Random random, int kinds) {
    var text = new StringBuilder();
    int length = random.nextInt(7);
    for (int i = 0; i < length; i++) {
      text.append(PIECES[random.nextInt(kinds)]);
    }
    return text.toString();
  }

  @Test
  void literalsAndPrefixesAreRecognized() {
    assertThat(Expression.of("^(?:", "a|bc|").literals()).containsExactlyInAnyOrder("a", "bc", "");
    assertThat(Expression.of("^(?:", "(a\\.org:9100|b\\.org:9100)").literals())
        .containsExactlyInAnyOrder("a.org:9100", "b.org:9100");
    assertThat(Expression.of("^(?:", "node-1[0-9]").shape().prefix()).isEqualTo("node-1");
    assertThat(Expression.of("^(?:", "nodes?-.*").shape().prefix()).isEqualTo("node");
  }

  /// Dashboards generate such lists of hosts.
  @Test
  void aListMayBeLong() {
    String hosts =
        IntStream.range(0, 50_000)
            .mapToObj(i -> "node-" + i + "\\.example\\.org:9100")
            .collect(Collectors.joining("|", "(", ")"));
    Expression expression = Expression.of("^(?:", hosts);
    assertThat(expression.matches("node-49999.example.org:9100")).isTrue();
    assertThat(expression.matches("node-1xexample.org:9100")).isFalse();
    assertThat(expression.maxSteps("node-1.example.org:9100")).isZero();
  }
}
