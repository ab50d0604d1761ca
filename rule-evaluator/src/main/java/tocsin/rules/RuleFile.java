package tocsin.rules;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import tocsin.labels.LabelNames;
import tocsin.labels.Labels;
import tocsin.metering.RequestMemory;
import tocsin.yaml.Diagnostic;
import tocsin.yaml.Fields;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlNode;
import tocsin.yaml.YamlReader;

/// Reads a Prometheus rule file and reports every problem at once.
public final class RuleFile {
  /// Stands for the invalid expression of a rule that is never evaluated.
  private static final String NO_RESULT = "vector(0) > 0";

  private final String file;
  private final ExpressionSyntax syntax;
  private final Unknown unknown;
  private final WithheldVariables withheld;
  private final Problems problems;

  /// How unknown fields are handled.
  public enum Unknown {
    /// Each is reported, because it may be a typo.
    REFUSED,
    /// They are ignored (`--ignore-unknown-fields`).
    IGNORED
  }

  private RuleFile(
      String file,
      ExpressionSyntax syntax,
      Unknown unknown,
      WithheldVariables withheld,
      Problems problems) {
    this.withheld = withheld;
    this.file = file;
    this.syntax = syntax;
    this.unknown = unknown;
    this.problems = problems;
  }

  /// The groups of a file. Where something is wrong a problem is added, and what is returned must
  /// not be run. An invalid later document of a plain rule file is left out, and its errors are
  /// [recovered][Problems#recover].
  public static List<RuleGroupSpec> read(
      String file, String text, ExpressionSyntax syntax, Problems problems) {
    return read(file, text, syntax, Unknown.REFUSED, problems);
  }

  /// Reads the groups of a file with the given policy for unknown fields.
  public static List<RuleGroupSpec> read(
      String file, String text, ExpressionSyntax syntax, Unknown unknown, Problems problems) {
    return read(file, text, syntax, unknown, WithheldVariables.NONE, problems);
  }

  /// Reads a file that does not get some of its variables. A rule that needs one has a
  /// [failure][RuleSpec#failure], which is also a [recovered][Problems#recover] error.
  public static List<RuleGroupSpec> read(
      String file,
      String text,
      ExpressionSyntax syntax,
      Unknown unknown,
      WithheldVariables withheld,
      Problems problems) {
    var owners = new HashMap<String, String>();
    return RuleDocuments.read(
        file,
        text,
        (section, found) ->
            new RuleFile(file, syntax, unknown, withheld, found).groups(section, owners),
        problems);
  }

  /// Reads one group that is written without the `groups` list around it. The result must not be
  /// run if problems were added.
  public static Optional<RuleGroupSpec> readGroup(
      String file, String text, ExpressionSyntax syntax, Problems problems) {
    var reader = new RuleFile(file, syntax, Unknown.REFUSED, WithheldVariables.NONE, problems);
    Optional<YamlNode> top = YamlReader.read(file, text, problems);
    if (top.isEmpty() && problems.isEmpty()) {
      problems.add(new Problems.Problem(file, 0, "", "expected a rule group, found nothing"));
    }
    return top.map(node -> Fields.of(node, problems))
        .map(
            group -> reader.group(group, uniqueName(group, "", new HashMap<>()), Optional.empty()));
  }

  private List<RuleGroupSpec> groups(RuleDocuments.Section section, Map<String, String> owners) {
    var groups = new ArrayList<RuleGroupSpec>();
    for (YamlNode item : entries(section.fields(), "groups")) {
      Fields group = Fields.of(withheld.readable(item), problems);
      groups.add(group(group, uniqueName(group, section.owner(), owners), withheld.failure(item)));
    }
    done(section.fields(), "a rule file");
    return groups;
  }

  /// The items of a list. Prometheus skips empty ones, such as a dash before a comment.
  private static List<YamlNode> entries(Fields fields, String key) {
    return fields.items(key).stream().filter(item -> !item.isNull()).toList();
  }

  /// A group is identified by its file and name, so a name that another resource in the file has
  /// taken gets its owner as a prefix.
  private static String uniqueName(Fields group, String owner, Map<String, String> owners) {
    String written = group.text("name", "");
    String name =
        owners.getOrDefault(written, owner).equals(owner) ? written : owner + "/" + written;
    if (written.isEmpty()) {
      group.problem("name", "Groupname must not be empty");
    } else if (owners.put(name, owner) != null) {
      group.problem("name", "groupname: \"" + written + "\" is repeated in the same file");
    }
    return name;
  }

  private void done(Fields fields, String what) {
    if (unknown == Unknown.REFUSED) {
      fields.done(what);
    }
  }

  private RuleGroupSpec group(Fields fields, String name, Optional<String> failure) {
    Optional<Duration> interval =
        RuleDialects.duration(fields, "interval").filter(Duration::isPositive);
    Optional<Duration> offset = RuleDialects.queryOffset(fields);
    long limit = fields.integer("limit").orElse(0L);
    SequencedMap<String, String> labels = labels(fields);
    RuleGroupSpec.Extensions extensions =
        unknown == Unknown.REFUSED
            ? RuleDialects.extensions(fields)
            : RuleGroupSpec.Extensions.NONE;
    // A group without a storage gets one error, and none for each of its rules.
    ExpressionSyntax language = ExpressionSyntax.unparsed(QueryLanguage.LOGSQL);
    try {
      language = syntax.ofGroup(file, name, extensions);
    } catch (IllegalArgumentException e) {
      fields.problem("name", "group \"" + name + "\": " + e.getMessage());
    }
    var rules = new ArrayList<RuleSpec>();
    for (YamlNode item : entries(fields, "rules")) {
      Fields rule = Fields.of(withheld.readable(item), problems);
      String where = "group \"" + name + "\", rule " + (rules.size() + 1);
      rules.add(rule(rule, where, labels, language, withheld.failure(item).or(() -> failure)));
    }

    done(fields, "a rule group");
    int bounded = Math.clamp(limit, 0, Integer.MAX_VALUE);
    // A paused group is checked like any other, so that it can be resumed.
    return new RuleGroupSpec(
        file,
        name,
        interval,
        offset,
        bounded,
        extensions.paused() ? List.of() : rules,
        Optional.empty(),
        extensions);
  }

  private RuleSpec rule(
      Fields fields,
      String where,
      SequencedMap<String, String> groupLabels,
      ExpressionSyntax language,
      Optional<String> failure) {
    Optional<String> record = fields.text("record").filter(text -> !text.isEmpty());
    Optional<String> alert = fields.text("alert").filter(text -> !text.isEmpty());
    String place = where + ", \"" + record.or(() -> alert).orElse("") + "\": ";
    if (record.isPresent() && alert.isPresent()) {
      fields.problem("record", place + "only one of 'record' and 'alert' must be set");
    } else if (record.isEmpty() && alert.isEmpty()) {
      fields.problem("record", place + "one of 'record' or 'alert' must be set");
    }
    failure.ifPresent(error ->
        problems.recover(
            new Problems.Problem(
                file, fields.node().line(), "", place + "the rule fails: " + error)));
    String expression = expression(fields, place, language, failure.isPresent());
    var labels = new LinkedHashMap<>(groupLabels);
    labels.putAll(labels(fields));
    if (record.isPresent()) {
      checkNoAnnotations(fields, place, language);
    }
    RuleSpec rule =
        record.isPresent()
            ? recording(fields, place, record.get(), expression, labels, failure)
            : alerting(fields, alert.orElse(""), expression, labels, failure);
    if (rule instanceof RuleSpec.Alerting alerting) {
      templates(fields, place + "label", alerting.name(), labels, false);
      templates(
          fields,
          place + "annotation",
          alerting.name(),
          alerting.annotations(),
          language.readsLogs());
    }
    if (unknown == Unknown.REFUSED) {
      RuleDialects.checkRule(fields);
    }
    done(fields, "a rule");
    return rule;
  }

  private static String expression(
      Fields fields, String place, ExpressionSyntax language, boolean fails) {
    String text = fields.text("expr", "");
    if (text.isEmpty()) {
      fields.problem("expr", place + "field 'expr' must be set in rule");
      return text;
    }
    try (var _ = RequestMemory.temporary()) {
      language.check(text);
    } catch (IllegalArgumentException e) {
      if (fails) {
        return text.strip().replaceAll("(?m)^", "# ") + "\n" + NO_RESULT;
      }
      fields.problem("expr", place + "could not parse expression: " + e.getMessage());
    }
    return text;
  }

  private void templates(
      Fields fields,
      String place,
      String alert,
      SequencedMap<String, String> texts,
      boolean mayQuoteLogs) {
    texts.forEach((name, text) -> {
      if (withheld.occurIn(text)) {
        return; // a template that needs the value shows its error in the alert
      }
      try (var _ = RequestMemory.temporary()) {
        syntax.checkTemplate(alert, text);
        if (!mayQuoteLogs && syntax.quotesLogs(text)) {
          throw new IllegalArgumentException(
              "the function \"logs\" works only in the annotations of a rule on" + " logs");
        }
      } catch (IllegalArgumentException e) {
        fields.problem(
            place.endsWith("label") ? "labels" : "annotations",
            place + " \"" + name + "\": " + e.getMessage());
      }
    });
  }

  private RuleSpec recording(
      Fields fields,
      String place,
      String name,
      String expression,
      SequencedMap<String, String> labels,
      Optional<String> failure) {
    // Prometheus accepts empty values, which have no effect.
    for (String key : List.of("for", "keep_firing_for")) {
      if (RuleDialects.duration(fields, key).filter(Duration::isPositive).isPresent()) {
        noneOf(key, fields, place);
      }
    }
    if (name.contains("{") || name.contains("}")) {
      fields.problem(
          "record",
          new Diagnostic(
              place + "braces present in the recording rule name",
              "should it be in expr?: " + name));
    } else if (!LabelNames.isUtf8(name)) {
      fields.problem("record", place + "invalid recording rule name: " + name);
    }
    return new RuleSpec.Recording(name, expression, labels, fields.node().line(), failure);
  }

  /// vmalert accepts them, and its examples of rules on logs have some.
  private void checkNoAnnotations(Fields fields, String place, ExpressionSyntax language) {
    if (fields.textMap("annotations").isEmpty()) {
      return;
    }
    if (language.readsLogs()) {
      problems.warn(
          new Problems.Problem(
              file,
              fields.node().line(),
              "annotations",
              place + "has no effect in a recording rule"));
    } else {
      noneOf("annotations", fields, place);
    }
  }

  private static void noneOf(String key, Fields fields, String place) {
    fields.problem(key, place + "invalid field '" + key + "' in recording rule");
  }

  private RuleSpec alerting(
      Fields fields,
      String name,
      String expression,
      SequencedMap<String, String> labels,
      Optional<String> failure) {
    return new RuleSpec.Alerting(
        name,
        expression,
        RuleDialects.duration(fields, "for").orElse(Duration.ZERO),
        RuleDialects.duration(fields, "keep_firing_for").orElse(Duration.ZERO),
        labels,
        annotations(fields),
        fields.node().line(),
        failure);
  }

  private SequencedMap<String, String> labels(Fields fields) {
    SequencedMap<String, String> labels = fields.textMap("labels");
    for (String name : labels.keySet()) {
      if (!LabelNames.isUtf8(name) || name.equals(Labels.METRIC_NAME)) {
        fields.problem("labels", "invalid label name: " + name);
      }
    }
    return labels;
  }

  private SequencedMap<String, String> annotations(Fields fields) {
    SequencedMap<String, String> annotations = fields.textMap("annotations");
    for (String name : annotations.keySet()) {
      if (!LabelNames.isUtf8(name)) {
        fields.problem("annotations", "invalid annotation name: " + name);
      }
    }
    return annotations;
  }
}
