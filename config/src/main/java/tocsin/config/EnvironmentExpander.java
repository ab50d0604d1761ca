package tocsin.config;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tocsin.config.variables.Variables;
import tocsin.labels.Quoting;
import tocsin.yaml.Diagnostic;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlNode.Scalar;

/// Expands `${NAME}` and `${NAME:-default}`. It works on parsed values, so a variable can neither
/// change the structure of a file nor shift its line numbers.
final class EnvironmentExpander {
  /// An escape, or a name and the text up to the closing brace. `${1}` and `${{` occur in
  /// templates, and do not match.
  private static final Pattern REFERENCE =
      Pattern.compile("\\$\\$\\{|\\$\\{([A-Za-z_]\\w*+)([^}]*+)(}?)");

  /// Shorter values would match ordinary text.
  private static final int MIN_REDACTED_LENGTH = 4;

  private final Map<String, String> environment;
  private final Predicate<String> permitted;
  private final Problems problems;
  private final Map<String, String> used = new TreeMap<>();
  private final Set<String> references = new HashSet<>();
  private final Map<Scalar, Scalar> expanded = new HashMap<>();

  /// @param permitted tests an element of [#references]
  EnvironmentExpander(
      Map<String, String> environment, Predicate<String> permitted, Problems problems) {
    this.environment = environment;
    this.permitted = permitted;
    this.problems = problems;
  }

  /// Reports the errors of a value once, however often it is expanded.
  Scalar expand(Scalar value) {
    return value.text().contains("${") ? expanded.computeIfAbsent(value, this::substitute) : value;
  }

  private Scalar substitute(Scalar value) {
    return value.withText(
        REFERENCE
            .matcher(value.text())
            .replaceAll(match ->
                Matcher.quoteReplacement(match.group(1) == null ? "${" : resolve(match, value))));
  }

  private String resolve(MatchResult match, Scalar at) {
    String name = match.group(1);
    String modifier = match.group(2);
    boolean hasDefault = modifier.startsWith(":-") && !modifier.contains("${");
    if (match.group(3).isEmpty() || !(hasDefault || modifier.isEmpty())) {
      problems.add(
          at,
          new Diagnostic(
              "expected ${%s} or ${%s:-default}".formatted(name, name),
              "write $${ for a literal ${"));
      return "";
    }
    String reference = at.path().replaceAll("\\[\\d+]", "") + ": " + at.text();
    if (!permitted.test(reference)) {
      problems.add(at, "${" + name + "} can only be used as the running configuration uses it");
      return "";
    }
    references.add(reference);
    if (!hasDefault && !environment.containsKey(name)) {
      problems.add(at, "environment variable " + name + " is not set");
    }
    String value = Variables.withoutFileMarks(environment.getOrDefault(name, ""));
    used.put(name, value);
    return value.isEmpty() && hasDefault ? modifier.substring(2) : value;
  }

  Set<String> references() {
    return references;
  }

  /// Has only 16 bits, so that the public configuration hash cannot confirm a guessed password.
  String checksum() {
    int hash = used.toString().hashCode();
    return used.isEmpty() ? "" : HexFormat.of().toHexDigits((short) (hash ^ hash >>> 16));
  }

  /// Replaces the values of variables in a message with their references.
  String redact(String message) {
    var longestFirst = new ArrayList<>(used.entrySet());
    longestFirst.sort(Comparator.comparingInt(each -> -each.getValue().length()));
    String result = message;
    for (Map.Entry<String, String> variable : longestFirst) {
      if (variable.getValue().length() >= MIN_REDACTED_LENGTH) {
        String reference = "${" + variable.getKey() + "}";
        String quoted = Quoting.quote(variable.getValue());
        result =
            result
                .replace(variable.getValue(), reference)
                .replace(quoted.substring(1, quoted.length() - 1), reference);
      }
    }
    return result;
  }
}
