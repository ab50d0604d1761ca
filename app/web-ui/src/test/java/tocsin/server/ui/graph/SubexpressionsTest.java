package tocsin.server.ui.graph;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SubexpressionsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "(a / b) > 0.9 | a / b | [0.9]",
        "5 < a | a | [5]",
        "a > 5 < 35 | a | [35, 5]",
        "a > 2 * b | a | [2 * b]",
        "a < 10 and on (x) b == 0 | a | [10]",
        "a > 1 or b > 2 | (a) or (b) | [1, 2]",
        "(a > 5) * on (x) group_left (y) b | a | [5]",
        "a > bool 5 | a > bool 5 | []",
        "a unless b | a unless b | []",
        "dialect(a) > 1 | dialect(a) > 1 | []"
      })
  void separatesTheValueFromItsThresholds(String expression, String value, String thresholds) {
    var condition = Subexpressions.condition(expression);
    assertThat(condition.value()).isEqualTo(value);
    assertThat(condition.thresholds()).hasToString(thresholds);
  }

  @Test
  void listsPartsFromTheOutsideIn() {
    assertThat(Subexpressions.parts("sum(rate(a[5m])) / b > 1"))
        .containsExactly("sum(rate(a[5m]))", "b", "rate(a[5m])", "a");
  }
}
