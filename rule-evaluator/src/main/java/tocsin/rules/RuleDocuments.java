package tocsin.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tocsin.metering.RequestMemory;
import tocsin.yaml.Diagnostic;
import tocsin.yaml.Fields;
import tocsin.yaml.Problems;
import tocsin.yaml.Problems.Problem;
import tocsin.yaml.YamlNode;
import tocsin.yaml.YamlReader;

/// Finds the lists of rule groups in a Prometheus rule file, in Mimir's namespace files and in
/// Kubernetes manifests.
///
/// In a plain rule file, Prometheus ignores whatever follows the first document, and vmalert runs
/// it. So a later document runs if it is valid, and is otherwise skipped and reported.
final class RuleDocuments {
  private static final Set<String> RULE_KINDS = Set.of("PrometheusRule", "VMRule");
  private static final long PART_BYTES = 48;

  /// A marker with the directives before it. YAML allows no such line within a value.
  private static final Pattern DOCUMENT_START =
      Pattern.compile("(?<=[\\n\\r])(%.*+\\R){0,8}+---(?!\\S)");

  private static final Pattern CONTENT = Pattern.compile("(?m)^(---)?+[ \\t\\uFEFF]*+[^\\s#%]");

  /// Either key shows that a document is meant to have groups, even if the other is misspelt.
  private static final Pattern GROUPS_KEY =
      Pattern.compile("(?m)^(---)?+[ {\"']*+(groups|rules)[\"' ]*+:");

  private static final Pattern OPTIONAL_DURATION =
      Pattern.compile(".*groups\\[\\d+]\\.(interval|rules\\[\\d+]\\.for)");

  /// A mapping with the key `groups`.
  ///
  /// @param owner the resource, namespace or later document that it belongs to
  record Section(String owner, Fields fields) {}

  /// Reads the groups of a section.
  interface GroupReader {
    List<RuleGroupSpec> read(Section section, Problems problems);
  }

  private final String file;
  private final GroupReader reader;
  private final Problems problems;
  private final List<Section> sections = new ArrayList<>();

  /// The documents that were skipped before a section was found in them. They keep their numbers,
  /// because those of later documents are part of their groups' names.
  private int unparsed;

  private RuleDocuments(String file, GroupReader reader, Problems problems) {
    this.file = file;
    this.reader = reader;
    this.problems = problems;
  }

  static List<RuleGroupSpec> read(String file, String text, GroupReader reader, Problems problems) {
    return new RuleDocuments(file, reader, problems).read(parts(text));
  }

  private List<RuleGroupSpec> read(List<String> parts) {
    List<YamlNode> first =
        YamlReader.read(file, parts.getFirst(), document -> !isPlain(document), problems);
    boolean plain = !first.isEmpty() && isPlain(first.getFirst());
    var groups = new ArrayList<>(groups(first, problems));
    int linesBefore = 0;
    for (int i = 1; i < parts.size(); i++) {
      linesBefore += (int) parts.get(i - 1).lines().count();
      groups.addAll(
          plain
              ? groupsIfValid(parts.get(i), linesBefore)
              : groups(parts.get(i), linesBefore, problems));
    }
    if (sections.isEmpty()) {
      first.stream()
          .filter(document -> has(document, "kind") && !has(document, "items"))
          .findFirst()
          .ifPresent(document -> problems.add(document, "the manifest contains no PrometheusRule"));
    }
    return groups;
  }

  /// The text of each document if several have groups, and otherwise the whole text.
  private static List<String> parts(String text) {
    var parts = new ArrayList<String>();
    Matcher content = CONTENT.matcher(text);
    Matcher marker =
        DOCUMENT_START.matcher(text).region(content.find() ? content.end() : 0, text.length());
    int start = 0;
    while (marker.find()) {
      RequestMemory.charge(PART_BYTES + marker.start() - start);
      parts.add(text.substring(start, marker.start()));
      start = marker.start();
    }
    parts.add(text.substring(start));
    return parts.stream().filter(GROUPS_KEY.asPredicate()).count() > 1 ? parts : List.of(text);
  }

  /// Helm's output can start with a document that holds only a comment.
  private static boolean isPlain(YamlNode first) {
    return !first.isNull() && !has(first, "kind") && !has(first, "namespace");
  }

  private List<RuleGroupSpec> groupsIfValid(String part, int linesBefore) {
    int known = sections.size();
    var own = new Problems();
    List<RuleGroupSpec> groups = groups(part, linesBefore, own);
    if (own.isEmpty()) {
      own.warnings().forEach(problems::warn);
      return groups;
    }
    if (sections.size() == known) {
      unparsed++;
    }
    String skipped = "the YAML document from line " + (linesBefore + 1) + " is skipped";
    for (Problem error : own.all()) {
      problems.recover(
          new Problem(file, error.line(), error.field(), new Diagnostic(error.message(), skipped)));
    }
    return List.of();
  }

  private List<RuleGroupSpec> groups(String part, int linesBefore, Problems problems) {
    return groups(YamlReader.read(file, part, linesBefore, _ -> true, problems), problems);
  }

  private List<RuleGroupSpec> groups(List<YamlNode> documents, Problems problems) {
    int known = sections.size();
    documents.forEach(document -> collect(document, problems));
    return sections.subList(known, sections.size()).stream()
        .flatMap(section -> reader.read(section, problems).stream())
        .toList();
  }

  private static boolean has(YamlNode node, String key) {
    return node instanceof YamlNode.Mapping mapping && mapping.find(key).isPresent();
  }

  private void collect(YamlNode document, Problems problems) {
    if (document.isNull()) {
      return;
    }
    Fields fields = Fields.of(document, problems);
    String kind = fields.text("kind", "");
    if (kind.isEmpty() || has(document, "groups")) {
      String unnamed = sections.isEmpty() ? "" : "document-" + (sections.size() + unparsed + 1);
      sections.add(new Section(fields.text("namespace", unnamed), fields));
    } else if (RULE_KINDS.contains(kind)) {
      String owner = fields.fields("metadata").map(RuleDocuments::resourceName).orElse("");
      Fields.of(document.mapScalars(RuleDocuments::emptyDurationAsNull), problems)
          .fields("spec")
          .ifPresentOrElse(
              spec -> sections.add(new Section(owner, spec)),
              () -> fields.problem("spec", kind + " has no spec"));
    } else if (kind.endsWith("List")) {
      fields.items("items").forEach(item -> collect(item, problems));
    } else {
      problems.warn(
          new Problem(
              document.file(),
              document.line(),
              document.path(),
              "skipped a resource of kind " + kind));
    }
  }

  /// Helm charts render unset durations as empty strings, which the Prometheus Operator omits.
  private static YamlNode.Scalar emptyDurationAsNull(YamlNode.Scalar value) {
    return value.text().isEmpty() && OPTIONAL_DURATION.matcher(value.path()).matches()
        ? new YamlNode.Scalar(value.file(), value.line(), value.path(), "", /* plain= */ true)
        : value;
  }

  private static String resourceName(Fields metadata) {
    return metadata.text("namespace").map(namespace -> namespace + "/").orElse("")
        + metadata.text("name", "");
  }
}
