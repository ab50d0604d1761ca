package tocsin.promql.parse;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class PastedTextTest {
  @Test
  void anInvisibleCharacterIsNamed() {
    assertThatThrownBy(() -> Parser.parse("up\n==\u00a00", ParserOptions.SERVER))
        .hasMessageContainingAll("2:3", "no-break space");
  }
}
