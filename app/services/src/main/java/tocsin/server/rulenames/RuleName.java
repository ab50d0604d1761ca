package tocsin.server.rulenames;

import java.util.regex.Pattern;
import java.util.stream.Stream;
import tocsin.labels.Labels;
import tocsin.rules.RuleSpec;

/// The name of an alerting or recording rule.
public record RuleName(String name, boolean isAlert) {
  private static final Pattern RULE =
      Pattern.compile(
          "(?m)(?:^[ \\t-]*|[{,][ \\t]*)[\"']?(alert|record)[\"']?[ \\t]*:"
              + "[ \\t]+[\"']?([^\"',}#\\r\\n]{1,256})");

  private static final Pattern COMMENT = Pattern.compile("(?m)^[ \\t]*#.*");

  public static RuleName of(RuleSpec rule) {
    return new RuleName(rule.name(), rule instanceof RuleSpec.Alerting);
  }

  /// Finds the names of rules, even in a text that is no valid YAML.
  public static Stream<RuleName> in(String text) {
    return occurrences(text).distinct();
  }

  static Stream<RuleName> occurrences(String text) {
    return RULE.matcher(COMMENT.matcher(text).replaceAll(""))
        .results()
        .map(found -> new RuleName(found.group(2).strip(), found.group(1).equals("alert")))
        .filter(rule -> !rule.name().isEmpty());
  }

  /// The label that has the name in the rule's results.
  public String label() {
    return isAlert ? Labels.ALERT_NAME : Labels.METRIC_NAME;
  }
}
