package tocsin.server.ui.alerts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.labels.MatcherParser;
import tocsin.server.ui.page.TypedMatchers;

class SearchTest {
  private static Search parse(String text) {
    return Search.parse(
        text,
        new TypedMatchers(new MatcherParser(MatcherParser.Mode.FALLBACK, "test")::list),
        Set.of("DiskFull"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '`',
      textBlock =
          """
          DiskFull; [alertname="DiskFull"]; []
          Disk; []; [disk]
          "DiskFull"; []; [diskfull]
          DiskFull{a="b, c"}; [alertname="DiskFull", a="b, c"]; []
          {a!=b,c!~"d|e"}; [a!="b", c!~"d|e"]; []
          a = b c=d "no space" db-1:9100; [a="b", c="d"]; [no space, db-1:9100]
          """)
  void mixesNamesMatchersAndText(String text, String matchers, String phrases) {
    assertThat(parse(text).matchers()).hasToString(matchers);
    assertThat(parse(text).phrases()).hasToString(phrases);
  }

  @ParameterizedTest
  @ValueSource(strings = {"==", "a==b", "a=\"b", "a=~\"(\""})
  void rejectsMalformedTerms(String text) {
    assertThatThrownBy(() -> parse(text)).isInstanceOf(IllegalArgumentException.class);
  }
}
