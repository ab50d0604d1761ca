package tocsin.server.cli.rules;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tocsin.reason.Reason;
import tocsin.rules.RuleSpec;
import tocsin.server.cli.command.CommandException;
import tocsin.server.rulecheck.Mistake;

/// The findings that a rule file accepts, in comments such as `# tocsin:ignore series-missing`. A
/// comment applies to the rule that it is in, or that it is directly above.
final class IgnoreComments {
  private static final Pattern COMMENT =
      Pattern.compile("#\\s*tocsin:ignore\\s+([\\w-]+(?:\\s*,\\s*[\\w-]+)*)");

  private final Map<Integer, Set<String>> byRuleLine = new HashMap<>();

  /// @param validates whether an unknown code is a [CommandException]
  IgnoreComments(String file, String text, List<RuleSpec> rules, boolean validates) {
    var starts = new TreeSet<>(rules.stream().map(RuleSpec::line).toList());
    List<String> lines = text.lines().toList();
    for (int i = 0; i < lines.size(); i++) {
      var comment = COMMENT.matcher(lines.get(i));
      if (comment.find()) {
        int next = i;
        while (next < lines.size() && lines.get(next).strip().startsWith("#")) {
          next++;
        }
        Set<String> codes =
            validates
                ? parse(file + ":" + (i + 1), comment.group(1))
                : Set.copyOf(split(comment.group(1)));
        Integer rule = starts.contains(next + 1) ? Integer.valueOf(next + 1) : starts.floor(i + 1);
        if (rule != null) {
          byRuleLine.computeIfAbsent(rule, _ -> new HashSet<>()).addAll(codes);
        }
      }
    }
  }

  /// Parses codes that are separated by commas.
  ///
  /// @param place where they are written, for the error
  static Set<String> parse(String place, String codes) {
    List<String> all = split(codes);
    for (String code : all) {
      if (Reason.of(code).isEmpty()
          && Stream.of(Mistake.values()).noneMatch(each -> each.code().equals(code))) {
        throw new CommandException(
            "%s: expected the code of a finding, such as series-missing, got \"%s\""
                .formatted(place, code));
      }
    }
    return Set.copyOf(all);
  }

  private static List<String> split(String codes) {
    return Stream.of(codes.split(",", -1))
        .map(String::strip)
        .filter(code -> !code.isEmpty())
        .toList();
  }

  boolean ignores(RuleSpec rule, String code) {
    return byRuleLine.getOrDefault(rule.line(), Set.of()).contains(code);
  }
}
