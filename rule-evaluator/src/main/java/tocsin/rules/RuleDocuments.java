package tocsin.rules;

import tocsin.yaml.Fields;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlNode;
import tocsin.yaml.YamlReader;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/// Finds the lists of rule groups in a Prometheus rule file, in Mimir's namespace files and in
/// Kubernetes manifests.
final class RuleDocuments {
    private static final Set<String> RULE_KINDS = Set.of("PrometheusRule", "VMRule");

    private static final Pattern DOCUMENT_START = Pattern.compile("(?m)^---");
    private static final Pattern GROUPS_KEY = Pattern.compile("(?m)^[ {\"']*+groups[\"' ]*+:");
    private static final Pattern OPTIONAL_DURATION =
            Pattern.compile(".*groups\\[\\d+]\\.(interval|rules\\[\\d+]\\.for)");

    /// A mapping with the key `groups`.
    ///
    /// @param owner the resource, namespace or later document that it belongs to
    record Section(String owner, Fields fields) {}

    private RuleDocuments() {}

    static List<Section> read(String file, String text, Problems problems) {
        var sections = new ArrayList<Section>();
        boolean laterGroups = hasLaterGroups(text);
        // Helm's output can start with a document that holds only a comment.
        List<YamlNode> documents =
                YamlReader.read(
                        file,
                        text,
                        first ->
                                laterGroups
                                        || first.isNull()
                                        || has(first, "kind")
                                        || has(first, "namespace"),
                        problems);
        documents.forEach(document -> collect(document, problems, sections));
        if (sections.isEmpty()) {
            documents.stream()
                    .filter(document -> has(document, "kind") && !has(document, "items"))
                    .findFirst()
                    .ifPresent(document ->
                            problems.add(document, "the manifest contains no PrometheusRule"));
        }
        return sections;
    }

    /// Prometheus ignores whatever follows the first document, and vmalert runs it. Looking at the
    /// text makes a syntax error in a later list of groups an error too.
    private static boolean hasLaterGroups(String text) {
        return DOCUMENT_START.splitAsStream(text).filter(GROUPS_KEY.asPredicate()).count() > 1;
    }

    private static boolean has(YamlNode node, String key) {
        return node instanceof YamlNode.Mapping mapping && mapping.find(key).isPresent();
    }

    private static void collect(YamlNode document, Problems problems, List<Section> into) {
        if (document.isNull()) {
            return;
        }
        Fields fields = Fields.of(document, problems);
        String kind = fields.text("kind", "");
        if (kind.isEmpty() || has(document, "groups")) {
            String unnamed = into.isEmpty() ? "" : "document-" + (into.size() + 1);
            into.add(new Section(fields.text("namespace", unnamed), fields));
        } else if (RULE_KINDS.contains(kind)) {
            String owner = fields.fields("metadata").map(RuleDocuments::resourceName).orElse("");
            Fields.of(document.mapScalars(RuleDocuments::emptyDurationAsNull), problems)
                    .fields("spec")
                    .ifPresentOrElse(
                            spec -> into.add(new Section(owner, spec)),
                            () -> fields.problem("spec", kind + " has no spec"));
        } else if (kind.endsWith("List")) {
            fields.items("items").forEach(item -> collect(item, problems, into));
        } else {
            problems.warn(
                    new Problems.Problem(
                            document.file(),
                            document.line(),
                            document.path(),
                            "skipped a resource of kind " + kind));
        }
    }

    /// Helm charts render unset durations as empty strings, which the Prometheus Operator omits.
    private static YamlNode.Scalar emptyDurationAsNull(YamlNode.Scalar value) {
        return value.text().isEmpty() && OPTIONAL_DURATION.matcher(value.path()).matches()
                ? new YamlNode.Scalar(
                        value.file(), value.line(), value.path(), "", /* plain= */ true)
                : value;
    }

    private static String resourceName(Fields metadata) {
        return metadata.text("namespace").map(namespace -> namespace + "/").orElse("")
                + metadata.text("name", "");
    }
}
