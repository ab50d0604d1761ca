package tocsin.config.settings;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tocsin.config.Wildcards;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.labels.Scope;
import tocsin.rules.RuleGroupSpec;
import tocsin.yaml.Diagnostic;
import tocsin.yaml.Fields;
import tocsin.yaml.YamlNode;

/// An entry of `evaluation.per_source`.
///
/// @param file a pattern, in which `*` matches any text and `?` one character
/// @param folder the base of a relative pattern
/// @param labels those that tell sources apart; empty if its files run once, on all sources
/// @param expected the sources that are evaluated even without samples
/// @param only its only sources; empty for any
/// @param matchers what its sources must match
/// @param line its line in `tocsin.yml`
public record PerSource(
    String file,
    Path folder,
    List<String> labels,
    List<Labels> expected,
    List<Labels> only,
    List<Matcher> matchers,
    int maxSources,
    int line) {
  private static final long DEFAULT_MAX = 200;
  private static final int MAX = 10_000;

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
    if (fields.node("labels").isEmpty()) {
      fields.problem(
          "labels",
          "expected the labels that tell the sources apart, or [] for all sources" + " together");
    } else if (labels.isEmpty()) {
      Stream.of("expect", "only", "max_sources")
          .filter(fields::has)
          .forEach(key -> fields.problem(key, "needs the labels that tell the sources apart"));
    }
    try {
      labels.forEach(Scope::checkLabel);
    } catch (IllegalArgumentException e) {
      fields.problem("labels", String.valueOf(e.getMessage()));
    }
    List<Labels> expected = sources(fields, "expect", labels);
    List<Labels> only = sources(fields, "only", labels);
    if (fields.has("only") && only.isEmpty()) {
      fields.problem(
          "only", new Diagnostic("expected at least one source", "remove the key to allow all"));
    }
    List<Matcher> matchers = matchers(fields, labels);
    long max = fields.integer("max_sources").orElse(DEFAULT_MAX);
    if (max < Math.max(1, expected.size()) || max > MAX) {
      fields.problem(
          "max_sources", "expected a number from " + Math.max(1, expected.size()) + " to " + MAX);
    }
    fields.done("per_source");
    var entry =
        new PerSource(
            file,
            folder,
            labels,
            expected,
            only,
            matchers,
            Math.clamp(max, 1, MAX),
            fields.node().line());
    expected.stream()
        .filter(source -> !entry.allows(source))
        .forEach(source ->
            fields.problem(
                "expect",
                new Diagnostic(
                    source + " is excluded by only or matchers",
                    "to retire it, remove it from expect too")));
    return entry;
  }

  private static List<Labels> sources(Fields fields, String key, List<String> labels) {
    var sources = new LinkedHashSet<Labels>();
    for (YamlNode item : fields.items(key)) {
      Fields source = Fields.of(item, fields.problems());
      var values = new HashMap<String, String>();
      labels.forEach(label -> values.put(label, source.text(label, "")));
      if (values.containsValue("")) {
        fields.problem(key, "each source needs a value for each of " + labels);
      }
      source.done(key);
      sources.add(Labels.of(values));
    }
    return List.copyOf(sources);
  }

  private static List<Matcher> matchers(Fields fields, List<String> labels) {
    List<Matcher> matchers = SilencesReader.matchers(fields);
    matchers.stream()
        .filter(each -> !labels.contains(each.name()))
        .forEach(
            each -> fields.problem("matchers", each + " must test one of the labels " + labels));
    return List.copyOf(matchers);
  }

  /// Whether its files run once for each source.
  public boolean isSplit() {
    return !labels.isEmpty();
  }

  /// The entries whose files run once for each source.
  public static List<PerSource> split(List<PerSource> entries) {
    return entries.stream().filter(PerSource::isSplit).toList();
  }

  /// Whether its files may run for a source.
  public boolean allows(Labels source) {
    return isSplit()
        && source.size() == labels.size()
        && labels.stream().allMatch(source::has)
        && (only.isEmpty() || only.contains(source))
        && Matcher.all(matchers, source);
  }

  /// Whether an entry could select a group. None selects those of teams and of the API.
  public static boolean isEligible(RuleGroupSpec group) {
    return group.scope().isEmpty() && !group.file().contains("://");
  }

  /// The entry by which a group runs once for each source.
  public static Optional<PerSource> of(List<PerSource> entries, RuleGroupSpec group) {
    return first(entries, group).filter(PerSource::isSplit);
  }

  /// The first entry that selects a group.
  public static Optional<PerSource> first(List<PerSource> entries, RuleGroupSpec group) {
    return isEligible(group)
        ? entries.stream().filter(entry -> entry.matches(group.file())).findFirst()
        : Optional.empty();
  }

  private boolean matches(String path) {
    return Wildcards.matchesFile(Wildcards.forFiles(file, folder), path);
  }
}
