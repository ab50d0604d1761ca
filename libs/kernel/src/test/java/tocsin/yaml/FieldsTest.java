package tocsin.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FieldsTest {
  private final Problems problems = new Problems();

  private Fields read(String text) {
    YamlNode node = YamlReader.read("a.yml", text, problems).orElseThrow();
    return Fields.of(node, problems);
  }

  @Test
  void everyProblemOfAFileIsReportedWithItsLineAndField() {
    Fields fields =
        read(
            """
            wait: soon
            list: 7
            route:
              continue: maybe
            typo: 1
            """);
    fields.duration("wait");
    fields.texts("list");
    fields.fields("route").orElseThrow().bool("continue");
    fields.done("the file");
    assertThat(problems.report())
        .isEqualTo(
            """
            a.yml:1: wait: not a valid duration string: "soon", expected one such as 30s, 5m or 1h30m
            a.yml:2: list: expected a list, found a single value
            a.yml:4: route.continue: expected true or false, found "maybe"
            a.yml:5: typo: unknown field "typo" in the file
            """);
  }

  @Test
  void aTrailingMarkerIsNotASecondDocument() {
    assertThat(read("---\na: 1\n---\n").text("a")).contains("1");
    assertThat(read("a: 1\n---\n# the end\n...\n").text("a")).contains("1");
    assertThat(problems.report()).isEmpty();
    assertThat(YamlReader.read("a.yml", "a: 1\n---\nb: 1\n", problems)).isPresent();
    assertThat(problems.warnings().toString()).contains("a.yml:3", "more than one document");
    assertThat(YamlReader.read("a.yml", "# nothing\n", new Problems())).isEmpty();
  }

  @Test
  void anUnquotedTemplateIsReportedWithItsLine() {
    var found = new Problems();
    YamlReader.read("a.yml", "a: 1\nb: {{ .Status }}\n", found);
    assertThat(found.report()).contains("a.yml:2", "needs quotes");
  }

  @Test
  void aMistypedFieldGetsASuggestion() {
    Fields fields = read("recievers: 1\nroute: x\nfar_off: 2\n");
    fields.text("receivers");
    fields.text("route");
    fields.done("the file");
    assertThat(problems.report())
        .isEqualTo(
            """
            a.yml:1: recievers: unknown field "recievers" in the file; did you mean "receivers"?
            a.yml:3: far_off: unknown field "far_off" in the file
            """);
  }

  @Test
  void goodValuesReadAsWritten() {
    Fields fields = read("wait: 1m\non: yes\ncount: 0x10\nlabels: {a: b}\nempty: ''\nnothing:\n");
    assertThat(fields.duration("wait")).contains(Duration.ofMinutes(1));
    assertThat(fields.bool("on")).contains(true);
    assertThat(fields.integer("count")).contains(16L);
    assertThat(fields.textMap("labels")).containsEntry("a", "b");
    assertThat(fields.text("empty")).contains("");
    assertThat(fields.text("nothing")).isEmpty();
    fields.done("the file");
    assertThat(problems.isEmpty()).as(problems.report()).isTrue();
  }

  @Test
  void mergeKeysAndAliasesWork() {
    Fields fields = read("base: &b {x: 1, y: 2}\nmine:\n  <<: *b\n  y: 3\n");
    Fields mine = fields.fields("mine").orElseThrow();
    assertThat(mine.text("x")).contains("1");
    assertThat(mine.text("y")).contains("3");
  }

  @Test
  void aKeySetTwiceIsAProblem() {
    read("a: 1\na: 2\n");
    assertThat(problems.report()).isEqualTo("a.yml:2: a: key \"a\" already set in map\n");
  }

  @Test
  void aSyntaxErrorIsOneProblemWithItsLine() {
    assertThat(YamlReader.read("a.yml", "a: 1\nb: [1, 2\n", problems)).isEmpty();
    assertThat(problems.all()).hasSize(1);
    assertThat(problems.report()).startsWith("a.yml:3: not valid YAML:");
  }

  @Test
  void aBombOfAliasesIsRefused() {
    var text = new StringBuilder("a0: &a0 [x, x, x, x, x, x, x, x, x, x]\n");
    for (int i = 1; i < 10; i++) {
      text.append("a%d: &a%d [".formatted(i, i))
          .append(("*a" + (i - 1) + ", ").repeat(10))
          .append("]\n");
    }
    assertThat(YamlReader.read("a.yml", text.toString(), problems)).isEmpty();
    assertThat(problems.report()).contains("not valid YAML");
  }

  @Test
  void goEscapesApplyOnlyInDoubleQuotes() {
    Fields fields = read("a: [\"it\\'s\\L\", \"\\\\'\", 'C:\\', it\\'s \\PL]");
    assertThat(fields.texts("a")).containsExactly("it's\u2028", "\\'", "C:\\", "it\\'s \\PL");
  }

  @ParameterizedTest
  @ValueSource(strings = {"1.2e+1", "12.0", "0o14", "014", "0b1100", "0xC", "+1_2"})
  void wholeNumbersHaveManyNotations(String number) {
    assertThat(read("a: " + number).integer("a")).contains(12L);
  }

  @Test
  void anAnchorMayBeUsedThousandsOfTimes() {
    assertThat(read("a: &a {x: 1}\nb:\n" + "- *a\n".repeat(5_000)).items("b")).hasSize(5_000);
  }

  @ParameterizedTest
  @CsvSource({
    "b: {{ $labels.x }} is down, needs quotes",
    "b: x\by, U+0008",
    "b: down: yes, quote a text",
    "b: \"\\d\", single quotes"
  })
  void syntaxErrorsNameTheLineAndTheCause(String line, String cause) {
    YamlReader.read("a.yml", "a: 1\n" + line + "\n", problems);
    assertThat(problems.report()).contains("a.yml:2:", cause);
  }

  @Test
  void spacingThatGoAcceptsIsAccepted() {
    Fields fields = read("a: up\n  \tand down\n  \t> 1\nb: |#note\n  x\n  \ty\nc: &k d\n*k: e\n");
    assertThat(fields.text("a")).contains("up and down > 1");
    assertThat(fields.text("b")).contains("x\n\ty\n");
    assertThat(fields.text("d")).contains("e");
  }
}
