package tocsin.server.cli.rules;

import tocsin.reason.Reason;
import tocsin.rules.RuleSpec;
import tocsin.server.cli.command.CommandException;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The findings that a rule file accepts, in comments such as `# tocsin:ignore series-missing`. A
/// comment applies to the rule that it is in, or that it is directly above.
final class IgnoreComments {
    private static final Pattern COMMENT =
            Pattern.compile("#\\s*tocsin:ignore\\s+([\\w-]+(?:\\s*,\\s*[\\w-]+)*)");

    private final Map<Integer, Set<Reason>> byRuleLine = new HashMap<>();

    /// @throws CommandException for an unknown code
    IgnoreComments(String file, String text, List<RuleSpec> rules) {
        var starts = new TreeSet<>(rules.stream().map(RuleSpec::line).toList());
        List<String> lines = text.lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            var comment = COMMENT.matcher(lines.get(i));
            if (comment.find()) {
                int next = i;
                while (next < lines.size() && lines.get(next).strip().startsWith("#")) {
                    next++;
                }
                Set<Reason> reasons = parse(file + ":" + (i + 1), comment.group(1));
                Integer rule =
                        starts.contains(next + 1) ? Integer.valueOf(next + 1) : starts.floor(i + 1);
                if (rule != null) {
                    byRuleLine.computeIfAbsent(rule, _ -> new HashSet<>()).addAll(reasons);
                }
            }
        }
    }

    /// Parses codes that are separated by commas.
    ///
    /// @param place where they are written, for the error
    static Set<Reason> parse(String place, String codes) {
        return Stream.of(codes.split(",", -1))
                .map(String::strip)
                .filter(code -> !code.isEmpty())
                .map(code ->
                        Reason.of(code)
                                .orElseThrow(() ->
                                        new CommandException(
                                                "%s: expected the code of a finding, such as series-missing, got \"%s\""
                                                        .formatted(place, code))))
                .collect(Collectors.toSet());
    }

    boolean ignores(RuleSpec rule, Reason reason) {
        return byRuleLine.getOrDefault(rule.line(), Set.of()).contains(reason);
    }
}
