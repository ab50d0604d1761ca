package tocsin.server.cli.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.duration.DurationText;
import tocsin.promql.parse.ParserOptions;
import tocsin.rules.RuleFile;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleSpec;
import tocsin.yaml.Problems;

/// Compares each rule in a directory with Prometheus over an hour of random samples.
/// `-Dtocsin.rules.folder=…` selects other plain rule files; `KEEP=… tools/rules-beside-promtool`
/// extracts them from manifests.
class PublishedRulesTest {
  private static final Path OWN = Path.of("src/test/resources/publishedrules");

  /// Divides no window, because Prometheus 2 and 3 differ on samples at the left edge.
  private static final Duration SPACING = Duration.ofSeconds(61);

  private static final double TOLERANCE = 1e-9;
  private static final Pattern DIFFERENCE =
      Pattern.compile("expr: (.*), time: (.*),\\s+exp: ?(.*)\\s+got: ?(.*)");
  private static final Pattern SAMPLE = Pattern.compile("(\\{.*?}) ([^ ,{}]+)(?:, (?=\\{)|$)");

  @TempDir Path folder;

  private static List<RuleGroupSpec> groups(Path file) throws IOException {
    return RuleFile.read(
        file.toString(),
        Files.readString(file),
        RuleSyntax.of(ParserOptions.SERVER),
        new Problems());
  }

  private static List<Path> files() throws IOException {
    Path at = Path.of(System.getProperty("tocsin.rules.folder", OWN.toString()));
    try (Stream<Path> files = Files.list(at)) {
      return files.filter(file -> file.toString().matches(".*\\.ya?ml")).sorted().toList();
    }
  }

  @Test
  @Tag("peers")
  void eachRuleGivesWhatPrometheusGives() throws Exception {
    var others = new ArrayList<String>();
    int rules = 0;
    int failing = 0;
    int samples = 0;
    for (Path file : files()) {
      for (RuleGroupSpec group : groups(file)) {
        for (RuleSpec rule : group.rules()) {
          var beside = new RulesBeside(folder, SPACING);
          String failure = beside.run(alone(rule), RuleInputs.of(rule), asked(rule));
          rules++;
          failing += failure.isEmpty() ? 0 : 1;
          samples += Files.readString(beside.tests()).split("- \\{labels", -1).length - 1;
          String other = other(beside, failure);
          if (!other.isEmpty()) {
            others.add(file + " " + rule.name() + "\n" + other);
          }
        }
      }
    }
    System.out.println(
        rules
            + " rules, of which "
            + failing
            + " fail on both sides, and "
            + samples
            + " samples beside promtool");
    assertThat(others).isEmpty();
    assertThat(rules).isPositive();
    assertThat(samples).isPositive();
  }

  private static List<String> asked(RuleSpec rule) {
    return rule instanceof RuleSpec.Recording
        ? List.of("{__name__=\"" + rule.name() + "\"}")
        : List.of("ALERTS", "ALERTS_FOR_STATE");
  }

  private static String alone(RuleSpec rule) {
    var text = new StringBuilder("groups:\n- name: g\n  rules:\n");
    text.append(rule instanceof RuleSpec.Recording ? "  - record: '" : "  - alert: '")
        .append(rule.name())
        .append("'\n    expr: '")
        .append(rule.expression().replace("'", "''").replace("\n", "\n\n      "))
        .append("'\n");
    if (rule instanceof RuleSpec.Alerting alerting) {
      text.append("    for: " + DurationText.format(alerting.holdFor()) + "\n");
    }
    if (!rule.labels().isEmpty()) {
      text.append("    labels:\n");
      rule.labels()
          .forEach((name, value) ->
              text.append("      " + name + ": '").append(value.replace("'", "''")).append("'\n"));
    }
    return text.toString();
  }

  /// The differences that promtool reports, ignoring rounding; empty if there are none.
  private static String other(RulesBeside beside, String failure) throws Exception {
    int status = beside.promtool();
    String output = beside.output();
    boolean failed = output.contains(", err: ");
    if (failed != !failure.isEmpty()) {
      return "ours: " + failure + "\ntheirs: " + output;
    }
    if (failed || status == 0) {
      return "";
    }
    var other = new StringBuilder();
    var differences = DIFFERENCE.matcher(output);
    boolean any = false;
    while (differences.find()) {
      any = true;
      if (!same(samples(differences.group(3)), samples(differences.group(4)))) {
        other.append(differences.group()).append('\n');
      }
    }
    return any ? other.toString() : output;
  }

  private static Map<String, Double> samples(String text) {
    Map<String, Double> samples = new TreeMap<>();
    var found = SAMPLE.matcher(text);
    while (found.find()) {
      String number = found.group(2).replace("Inf", "Infinity");
      samples.put(found.group(1), Double.valueOf(number));
    }
    return samples;
  }

  private static boolean same(Map<String, Double> a, Map<String, Double> b) {
    return a.keySet().equals(b.keySet())
        && a.entrySet().stream().allMatch(each -> close(each.getValue(), b.get(each.getKey())));
  }

  private static boolean close(double a, double b) {
    return Double.compare(a, b) == 0
        || Math.abs(a - b) <= TOLERANCE * Math.max(Math.abs(a), Math.abs(b));
  }
}
