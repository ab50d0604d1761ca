package tocsin.config.internal;

import tocsin.config.variables.internal.LabelVariables;
import tocsin.metering.internal.RequestMemory;
import tocsin.rules.ExpressionSyntax;
import tocsin.rules.RuleFile;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleSpec;
import tocsin.yaml.Problems;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// vmalert's `%{NAME}`, which stands for an environment variable. Only the server's own rule files
/// get its variables, because whoever writes a rule can read them.
public final class RuleVariables {
    private static final Pattern VARIABLE = Pattern.compile("%\\{([a-zA-Z_][\\w.-]*+)}");

    /// Set to any text, it turns the expansion off, for the server and all commands alike.
    private static final String OFF = "TOCSIN_NO_RULE_VARIABLES";

    private RuleVariables() {}

    /// Reads a rule file with the variables of this process.
    public static List<RuleGroupSpec> readRules(
            String file,
            String text,
            ExpressionSyntax syntax,
            RuleFile.Unknown unknown,
            Problems problems) {
        return read(
                file,
                text,
                (expanded, found) -> RuleFile.read(file, expanded, syntax, unknown, found),
                problems);
    }

    /// Parses a file with the variables of this process. One whose value would make it invalid
    /// stays as text, as for Prometheus, and that error is [recovered][Problems#recover].
    public static <T> T read(
            String file, String text, BiFunction<String, Problems, T> parser, Problems problems) {
        return read(file, text, System.getenv(), parser, problems);
    }

    static <T> T read(
            String file,
            String text,
            Map<String, String> variables,
            BiFunction<String, Problems, T> parser,
            Problems problems) {
        Map<Integer, String> kept = keptInLabels(file, text, variables, problems);
        String expanded = expand(file, text, variables, kept, problems);
        if (expanded.equals(text) || isValid(expanded, parser) || !isValid(text, parser)) {
            return parser.apply(expanded, problems);
        }
        var usable = new HashMap<String, String>();
        List<String> names =
                VARIABLE.matcher(text)
                        .results()
                        .map(found -> found.group(1))
                        .filter(variables::containsKey)
                        .distinct()
                        .toList();
        for (String name : names) {
            usable.put(name, variables.getOrDefault(name, ""));
            if (!isValid(expand(file, text, usable, kept, new Problems()), parser)) {
                usable.remove(name);
                // The parser's errors could quote a secret value.
                String error = "the value of %{" + name + "} is invalid here, so it stays as text";
                problems.recover(new Problems.Problem(file, 0, "", error));
            }
        }
        return parser.apply(expand(file, text, usable, kept, new Problems()), problems);
    }

    private static <T> boolean isValid(String text, BiFunction<String, Problems, T> parser) {
        var problems = new Problems();
        try (var _ = RequestMemory.temporary()) {
            var _ = parser.apply(text, problems);
        }
        return problems.isEmpty();
    }

    /// The replacements, by offset, of the variables in labels that [differ between
    /// members][LabelVariables]. In an expression they are still expanded, because their text would
    /// select nothing. Without quotes, `%{NAME}` may be invalid YAML, so only the name is left.
    private static Map<Integer, String> keptInLabels(
            String file, String text, Map<String, String> variables, Problems problems) {
        if (!occurIn(text) || whyWithheld(file, variables).isPresent()) {
            return Map.of();
        }
        var kept = new HashMap<Integer, String>();
        var differing = new TreeSet<String>();
        for (RuleLabels.Reference found : RuleLabels.references(text, VARIABLE)) {
            String reference = "%{" + found.name() + "}";
            if (LabelVariables.staysText(reference, variables.get(found.name()))) {
                kept.put(found.offset(), found.isQuoted() ? reference : found.name());
                differing.add(reference);
            }
        }
        differing.forEach(reference ->
                problems.warn(
                        new Problems.Problem(file, 0, "", reference + LabelVariables.DIFFERS)));
        return kept;
    }

    static String expand(
            String file, String text, Map<String, String> variables, Problems problems) {
        return expand(file, text, variables, Map.of(), problems);
    }

    /// One that is not set stays, with a warning, because to Prometheus it is valid text.
    private static String expand(
            String file,
            String text,
            Map<String, String> variables,
            Map<Integer, String> kept,
            Problems problems) {
        Optional<String> withheld = whyWithheld(file, variables);
        Map<String, String> environment = withheld.isEmpty() ? variables : Map.of();
        String reason = withheld.orElse("that environment variable is not set");
        var unset = new TreeSet<String>();
        String expanded =
                VARIABLE.matcher(text)
                        .replaceAll(found -> {
                            if (kept.containsKey(found.start())) {
                                return Matcher.quoteReplacement(kept.get(found.start()));
                            }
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

    private static Optional<String> whyWithheld(String file, Map<String, String> variables) {
        // `kubernetes sync-rules` writes such files from the objects of any namespace.
        if (file.endsWith(".k8s.yml")) {
            return Optional.of("rules from Kubernetes objects get no environment variables");
        }
        return variables.getOrDefault(OFF, "").isEmpty()
                ? Optional.empty()
                : Optional.of(OFF + " is set");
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
