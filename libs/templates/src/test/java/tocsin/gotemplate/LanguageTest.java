package tocsin.gotemplate;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import tocsin.gotemplate.value.Bytes;
import tocsin.gotemplate.value.Value;

/// Compares output and errors with those recorded from Go's `text/template`.
class LanguageTest {
  @Test
  void everyTemplateMatchesGo() {
    var lines = Json.lines("/go/language.jsonl");
    Value data = Json.value(lines.getFirst().get("data"));
    var softly = new SoftAssertions();
    for (JsonNode line : lines.subList(1, lines.size())) {
      String template = line.get("template").textValue();
      String expected =
          line.has("out") ? line.get("out").textValue() : "ERROR " + line.get("error").textValue();
      softly.assertThat(rendered(template, data)).as(template).isEqualTo(expected);
    }
    softly.assertAll();
  }

  /// `$value` is infinite when a rule divides by zero.
  @Test
  void infinityHasItsSign() {
    String all = "{{print .}} {{printf \"%.2f %+g %v\" . . .}}{{printf \"% f\" .}}";
    assertThat(rendered(all, new Value.Real(Double.POSITIVE_INFINITY)))
        .isEqualTo("+Inf +Inf +Inf +Inf Inf");
    assertThat(rendered(all, new Value.Real(Double.NEGATIVE_INFINITY)))
        .isEqualTo("-Inf -Inf -Inf -Inf-Inf");
    assertThat(rendered(all, new Value.Real(Double.NaN))).isEqualTo("NaN NaN +NaN NaN NaN");
  }

  @Test
  void totalVariableSizeIsLimited() {
    var template =
        new StringBuilder("{{$x := \"aaaaaaaa\"}}{{range 17}}{{$x = print $x $x}}{{end}}");
    for (int i = 0; i < 150; i++) {
      template.append("{{$v").append(i).append(" := print $x \"☃\"}}");
    }
    assertThat(rendered(template.toString(), Value.NOTHING))
        .contains("characters in function results");
  }

  private static String rendered(String template, Value data) {
    try {
      String text =
          TemplateSet.of(Functions.BUILT_IN).with("t", template).execute("t", data, Limits.DEFAULT);
      return Bytes.wellFormed(text);
    } catch (TemplateException e) {
      return "ERROR " + e.getMessage();
    }
  }
}
