package tocsin.server.ui.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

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
}
