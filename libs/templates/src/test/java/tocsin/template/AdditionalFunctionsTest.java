package tocsin.template;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AdditionalFunctionsTest {
  private static String render(String expression, boolean html) throws TemplateException {
    var flags =
        new TemplateRender.Flags(List.of(), "{{ " + expression + " }}", html, Optional.empty());
    return TemplateRender.render(flags, Path.of("."), InstantSource.system());
  }

  @Test
  void everyFunctionHasACorrectExampleInTheManual() throws Exception {
    String manual = Files.readString(Path.of("../../docs/guides/templates.md"));
    // A first cell in single quotes is a YAML value, and not the call of a function.
    var rows =
        Pattern.compile("(?m)^\\| `(?!')(.+?)` \\| `(.+?)` ").matcher(manual).results().toList();
    for (var row : rows) {
      assertThat(render(row.group(1), false)).as(row.group(1)).isEqualTo(row.group(2));
    }
    assertThat(rows.stream().flatMap(row -> Pattern.compile("\\W").splitAsStream(row.group(1))))
        .containsAll(NumberFunctions.all().keySet())
        .containsAll(StringFunctions.all().keySet());
  }

  @Test
  void theExampleDataHasTheKeyOfItsGroup() throws TemplateException {
    assertThat(render(".GroupKey", false))
        .isEqualTo("{}:{grouplabelkey1=\"grouplabelvalue1\", grouplabelkey2=\"grouplabelvalue2\"}");
  }

  @Test
  void templatesOfTheServerRenderOffline() throws TemplateException {
    var flags =
        new TemplateRender.Flags(
            List.of(),
            "{{ template `tocsin.acknowledge_url` . }} {{ onCall `db` }}",
            false,
            Optional.empty());
    String data =
        "{\"externalURL\": \"http://t\", \"alerts\": [{\"status\": \"firing\","
            + " \"fingerprint\": \"a\"}]}";

    assertThat(TemplateRender.render(flags, data, Path.of("."), InstantSource.system()))
        .isEqualTo("http://t/actions/acknowledge?alerts=f.a []");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          add "9007199254740992" 1; 9007199254740993
          gt (sub (len .Alerts) 1) 0; true
          .CommonLabels.missing | default "0" | add 1; 1
          div ((toDate "04" "03").Sub (toDate "04" "01")) 60; 2
          trunc 1 "🔥x"; 🔥
          round 1 "NaN"; NaN
          replace "a" "<" "a"; &lt
          """)
  void edgeCasesRenderInHtml(String expression, String expected) throws Exception {
    assertThat(render(expression, true).replace(";", "")).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          div 1 0; division by zero
          mod 1 "0"; division by zero
          add 1 "many"; parsing "many": invalid syntax
          add 1; wrong number of args
          mul 9223372036854775807 2; integer overflow
          toInt "NaN"; does not fit
          round 999999999 1; decimal places
          repeat 99999999999 "ab"; result is longer
          replace "a" (repeat 99999 "b") (repeat 99999 "a"); result is longer
          split "" (repeat 200000 "a"); parts
          $x := repeat 1000000 "a" }}{{ range 99 }}{{ $y := split "," $x }}{{ end; limit
          """)
  void errorsNameTheirCause(String expression, String cause) {
    assertThatThrownBy(() -> render(expression, false))
        .isInstanceOf(TemplateException.class)
        .hasMessageContaining(cause);
  }
}
