package tocsin.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

final class SeededTest {
  private static <T> List<T> inputs(Function<Draw, T> generator) {
    var all = new ArrayList<T>();
    Seeded.forAll(300, generator, all::add);
    return all;
  }

  @Test
  void aFailureNamesItsSeedAndInput() {
    assertThatThrownBy(() -> Seeded.forAll(5, _ -> "x", text -> assertThat(text).isEmpty()))
        .hasMessageStartingWith("seed 0, input x: ");
  }

  @Test
  void everyRunHasTheSameInputs() {
    assertThat(inputs(draw -> draw.text(9))).isEqualTo(inputs(draw -> draw.text(9)));
  }

  @Test
  void numbersStayInRangeAndIncludeEdgeCases() {
    assertThat(inputs(Draw::anyLong)).contains(Long.MIN_VALUE, -1L, 0L, 1L, Long.MAX_VALUE);
    assertThat(inputs(draw -> draw.longBetween(1, 1L << 40)))
        .contains(1L, 2L, (1L << 40) - 1, 1L << 40)
        .anyMatch(each -> each > 100 && each < 100_000)
        .allMatch(each -> each >= 1 && each <= 1L << 40);
    assertThat(inputs(draw -> draw.doubleBetween(0, 0.2)))
        .contains(0.0, 0.01, 0.2)
        .allMatch(each -> each >= 0 && each <= 0.2);
  }

  @Test
  void textIsWellFormedAndIncludesEdgeCases() {
    assertThat(inputs(draw -> draw.text(3)))
        .contains("")
        .anyMatch(text -> text.contains("\0"))
        .anyMatch(text -> text.codePoints().anyMatch(c -> c > 0xffff))
        .allMatch(StandardCharsets.UTF_8.newEncoder()::canEncode);
  }
}
