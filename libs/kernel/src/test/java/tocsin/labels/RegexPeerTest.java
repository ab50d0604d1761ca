package tocsin.labels;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Compares random expressions with Go's, through `label_replace` in promtool's unit tests.
@Tag("peers")
class RegexPeerTest {
  private static final List<String> LETTERS =
      List.of("a A b B p P k K K s ſ é É ß ẞ σ ς Σ в ᲀ ı İ i 1 _ - ] { 日 🔔 \n".split(" "));
  private static final List<String> ATOMS =
      List.of(
          """
          a A b B p P [Pp] [Aa] [A] (?:A|a) (?i:a) . ^ $ \\A \\z \\b \\B \\d \\D \\s \\S \\w \\W \\pL \\PL \\p{Lu} \\p{^Ll}
          \\P{^Greek} \\p{Han} \\p{Any} \\x41 \\x{1F514} \\x{2000} \\101 \\0 \\n \\t \\a \\f \\r \\v \\. \\- \\_ \\Qa|\\E
          a{,2} a{01} [](] [^]a] [a-] (?:) ()
          """
              .strip()
              .split("\\s+"));
  private static final List<String> CLASS_ITEMS =
      List.of(
          """
          a A p P k é ( | {2000} a-z A-Z \\x{a1}-\\x{ffff} α-ω \\] \\n \\d \\W \\S \\p{Lu} \\P{Ll} [:alnum:] [:alpha:]
          [:ascii:] [:blank:] [:cntrl:] [:digit:] [:graph:] [:^lower:] [:print:] [:punct:] [:space:] [:upper:]
          [:^word:] [:xdigit:]
          """
              .strip()
              .split("\\s+"));
  private static final List<String> GROUPS =
      List.of("(", "(?:", "(?i:", "(?-i:", "(?m:", "(?-s:", "(?U:", "(?P<n>", "((?i)");
  private static final List<String> REPEATS =
      List.of("*", "+", "?", "*?", "+?", "??", "{2}", "{0}", "{1,}", "{0,2}", "{1,2}?");
  private static final String TEMPLATE = "<$1><$2><$3><$n>";

  /// Marks an alternation, as opposed to a literal `|`.
  private static final String OR = "¦";

  /// An alternation with an empty prefix. Older Go versions ignore case when they merge the common
  /// prefixes of alternatives, and this keeps them from merging.
  private static final String UNMERGED_OR = "|\\b{0}";

  private final Random random = new Random(Long.getLong("tocsin.regex.seed", 1));

  @Test
  void matchesAndCapturesAreTheSame(@TempDir Path folder) throws Exception {
    List<String> values =
        Stream.generate(() ->
                some(4, "", () -> pick(random.nextBoolean() ? LETTERS : LETTERS.subList(0, 6))))
            .distinct()
            .limit(30)
            .toList();
    var file = new StringBuilder("tests:\n- interval: 1m\n  input_series:\n");
    values.forEach(value ->
        file.append(
            "  - {values: '1', series: %s}\n"
                .formatted(Quoting.quote("m" + Labels.of("v", value)))));
    file.append("  promql_expr_test:\n");
    for (int i = Integer.getInteger("tocsin.regex.count", 500); i > 0; i--) {
      expect((random.nextInt(4) == 0 ? "(?i)" : "") + expression(2), values, file);
    }
    Path tests = Files.writeString(folder.resolve("regex.yml"), file);

    Process promtool =
        new ProcessBuilder("promtool", "test", "rules", tests.toString())
            .redirectErrorStream(true)
            .start();
    String output = new String(promtool.getInputStream().readAllBytes(), UTF_8);

    assertThat(promtool.waitFor()).as(output).isZero();
  }

  private static void expect(String expression, List<String> values, StringBuilder file) {
    String search = "(?s).*?(" + expression + ").*";
    var pattern = Patterns.compile("^(?:" + search.replace(OR, "|") + ")$");
    String query =
        "label_replace(m, 'r', '%s', 'v', %s)"
            .formatted(TEMPLATE, Quoting.quote(search.replace(OR, UNMERGED_OR)));
    file.append("  - expr: ").append(Quoting.quote(query)).append("\n    exp_samples:\n");
    for (String value : values) {
      var match = pattern.matcher(value);
      String result = match.matches() ? GroupTemplate.expand(TEMPLATE, match, pattern) : "";
      file.append(
          "    - {value: 1, labels: %s}\n"
              .formatted(Quoting.quote("m" + Labels.of("v", value, "r", result))));
    }
  }

  private String expression(int depth) {
    return some(
        3,
        OR,
        () -> some(2, "", () -> atom(depth) + (random.nextInt(4) == 0 ? pick(REPEATS) : "")));
  }

  private String atom(int depth) {
    return switch (random.nextInt(depth == 0 ? 5 : 6)) {
      case 0 -> pick(LETTERS);
      case 1 -> pick(ATOMS.subList(0, 11));
      case 2, 3 -> pick(ATOMS);
      case 4 -> (random.nextBoolean() ? "[" : "[^") + some(3, "", () -> pick(CLASS_ITEMS)) + "]";
      default -> pick(GROUPS) + expression(depth - 1) + ")";
    };
  }

  private String some(int most, String separator, Supplier<String> part) {
    return Stream.generate(part)
        .limit(1 + random.nextInt(most))
        .collect(Collectors.joining(separator));
  }

  private String pick(List<String> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
