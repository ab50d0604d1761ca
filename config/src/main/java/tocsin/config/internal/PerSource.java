package tocsin.config.internal;

import tocsin.labels.Labels;
import tocsin.labels.Scope;
import tocsin.rules.RuleGroupSpec;
import tocsin.yaml.Fields;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlNode;
import tocsin.yaml.YamlReader;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;

/// An entry of `evaluation.per_source`.
///
/// @param file a pattern, in which `*` matches any text and `?` one character
/// @param folder the base of a relative pattern
/// @param expected the sources that are evaluated even without samples
/// @param line its line in `tocsin.yml`
public record PerSource(
        String file,
        Path folder,
        List<String> labels,
        List<Labels> expected,
        int maxSources,
        int line) {
    private static final long DEFAULT_MAX = 200;
    private static final int MAX = 10_000;

    /// The entries of a `tocsin.yml`, whose errors are reported by reading the whole file.
    public static List<PerSource> read(Path file, String text) {
        var problems = new Problems();
        Path folder = file.toAbsolutePath().resolveSibling("").normalize();
        return YamlReader.read(file.toString(), text, problems)
                .flatMap(top -> Fields.of(top, problems).fields("evaluation"))
                .map(evaluation -> read(evaluation, folder))
                .orElse(List.of());
    }

    /// The entries of a section `evaluation`.
    public static List<PerSource> read(Fields evaluation, Path folder) {
        return evaluation.items("per_source").stream()
                .map(item -> entry(Fields.of(item, evaluation.problems()), folder))
                .toList();
    }

    private static PerSource entry(Fields fields, Path folder) {
        String file = fields.text("file", "");
        if (file.isEmpty()) {
            fields.problem("file", "expected a pattern of rule files");
        }
        List<String> labels = fields.texts("labels").stream().distinct().toList();
        if (labels.isEmpty()) {
            fields.problem("labels", "expected the labels that tell the sources apart");
        }
        try {
            labels.forEach(Scope::checkLabel);
        } catch (IllegalArgumentException e) {
            fields.problem("labels", String.valueOf(e.getMessage()));
        }
        var expected = new LinkedHashSet<Labels>();
        for (YamlNode item : fields.items("expect")) {
            Fields source = Fields.of(item, fields.problems());
            var values = new HashMap<String, String>();
            labels.forEach(label -> values.put(label, source.text(label, "")));
            if (values.containsValue("")) {
                fields.problem("expect", "each source needs a value for each of " + labels);
            }
            source.done("expect");
            expected.add(Labels.of(values));
        }
        long max = fields.integer("max_sources").orElse(DEFAULT_MAX);
        if (max < Math.max(1, expected.size()) || max > MAX) {
            fields.problem(
                    "max_sources",
                    "expected a number from " + Math.max(1, expected.size()) + " to " + MAX);
        }
        fields.done("per_source");
        return new PerSource(
                file,
                folder,
                labels,
                List.copyOf(expected),
                Math.clamp(max, 1, MAX),
                fields.node().line());
    }

    /// Whether an entry could select a group. None selects those of teams and of the API.
    public static boolean isEligible(RuleGroupSpec group) {
        return group.scope().isEmpty() && !group.file().contains("://");
    }

    /// The first entry that selects a group.
    public static Optional<PerSource> of(List<PerSource> entries, RuleGroupSpec group) {
        return isEligible(group)
                ? entries.stream().filter(entry -> entry.matches(group.file())).findFirst()
                : Optional.empty();
    }

    private boolean matches(String path) {
        String absolute = Path.of(path).toAbsolutePath().normalize().toString();
        return matches(file, path)
                || matches(folder.resolve(file).normalize().toString(), absolute);
    }

    private static boolean matches(String glob, String path) {
        return Wildcards.compile(glob).matcher(path).matches();
    }
}
