package tocsin.config.internal;

import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleSpec;
import tocsin.yaml.Problems;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// vmalert's `%{NAME}`, which stands for an environment variable. Only the server's own rule files
/// get its variables, because whoever writes a rule can read them.
public final class RuleVariables {
    private static final Pattern VARIABLE = Pattern.compile("%\\{([a-zA-Z_][\\w.-]*+)}");

    private RuleVariables() {}

    /// Replaces the variables in a file with those of this process.
    public static String expand(String file, String text, Problems problems) {
        return expand(file, text, System.getenv(), problems);
    }

    /// One that is not set stays, with a warning, because to Prometheus it is valid text.
    static String expand(
            String file, String text, Map<String, String> variables, Problems problems) {
        // `kubernetes sync-rules` writes such files from the objects of any namespace.
        boolean isOwn = !file.endsWith(".k8s.yml");
        Map<String, String> environment = isOwn ? variables : Map.of();
        String reason =
                isOwn
                        ? "that environment variable is not set"
                        : "rules from Kubernetes objects get no environment variables";
        var unset = new TreeSet<String>();
        String expanded =
                VARIABLE.matcher(text)
                        .replaceAll(found -> {
                            if (!environment.containsKey(found.group(1))) {
                                unset.add(found.group());
                            }
                            return Matcher.quoteReplacement(
                                    environment.getOrDefault(found.group(1), found.group()));
                        });
        unset.forEach(variable ->
                problems.warn(
                        new Problems.Problem(
                                file, 0, "", variable + " stays as text, because " + reason)));
        return expanded;
    }

    /// Whether a text has a variable.
    public static boolean occurIn(String text) {
        return VARIABLE.matcher(text).find();
    }

    /// Describes the first variable in the expressions of groups that get none.
    public static Optional<String> unexpanded(List<RuleGroupSpec> groups) {
        return groups.stream()
                .flatMap(group -> group.rules().stream())
                .flatMap(rule ->
                        VARIABLE.matcher(rule.expression())
                                .results()
                                .map(MatchResult::group)
                                .map(variable -> describe(rule, variable)))
                .findFirst();
    }

    private static String describe(RuleSpec rule, String variable) {
        return "rule \"%s\": %s is expanded only in the server's own rule files; write its value, or \\x25 for a literal percent sign"
                .formatted(rule.name(), variable);
    }
}
