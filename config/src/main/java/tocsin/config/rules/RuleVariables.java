package tocsin.config.rules;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tocsin.config.variables.LabelVariables;
import tocsin.metering.RequestMemory;
import tocsin.rules.ExpressionSyntax;
import tocsin.rules.RuleFile;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleSpec;
import tocsin.rules.WithheldVariables;
import tocsin.yaml.Fields;
import tocsin.yaml.Problems;

/// vmalert's `%{NAME}`, which stands for an environment variable. Whoever writes a rule can read
/// such a variable, so only the server's own rule files get any, and only those that are listed.
public final class RuleVariables {
  private static final Pattern VARIABLE = Pattern.compile("%\\{([a-zA-Z_][\\w.-]*+)}");

  /// If this environment variable is not empty, it turns the expansion off, for the server and all
  /// commands alike.
  private static final String OFF = "TOCSIN_NO_RULE_VARIABLES";

  /// This environment variable adds names to `rule_variables`, separated by commas. It serves
  /// commands without a `tocsin.yml`, and a rolling upgrade, in which older members would refuse
  /// that key.
  private static final String LISTED = "TOCSIN_RULE_VARIABLES";

  private static final String UNLISTED = "rule_variables in tocsin.yml does not list it";

  private final Set<String> listed;
  private final Map<String, String> environment;

  public RuleVariables(Collection<String> listed, Map<String, String> environment) {
    this.listed = new HashSet<>(listed);
    this.listed.addAll(List.of(environment.getOrDefault(LISTED, "").split("[\\s,]+", -1)));
    this.environment = environment;
  }

  /// The variables of this process that have these names.
  public static RuleVariables of(List<String> listed) {
    return new RuleVariables(listed, System.getenv());
  }

  /// Reads the key `rule_variables`.
  public static List<String> names(Fields top) {
    List<String> names = top.texts("rule_variables");
    for (String name : names) {
      if (!VARIABLE.matcher("%{" + name + "}").matches()) {
        top.problem("rule_variables", "expected the names of environment variables, such as STAGE");
      }
    }
    return names;
  }

  /// Reads a rule file. A variable that is set but not listed stays as text in an annotation.
  /// Anywhere else it makes its rule fail, because the rule would silently select or route nothing.
  public List<RuleGroupSpec> readRules(
      String file,
      String text,
      ExpressionSyntax syntax,
      RuleFile.Unknown unknown,
      Problems problems) {
    var words = new HashMap<String, String>();
    String masked = whyWithheld(file).isPresent() ? text : maskUnlisted(text, words);
    var names = new HashMap<String, String>();
    words.forEach((name, word) -> names.put(word, name));
    var withheld = new WithheldVariables(names);
    for (String name : new TreeSet<>(words.keySet())) {
      problems.warn(staysText(file, name, UNLISTED));
    }
    return read(
        file,
        masked,
        (expanded, found) -> RuleFile.read(file, expanded, syntax, unknown, withheld, found),
        problems);
  }

  /// @param words receives the word that replaces each variable
  private String maskUnlisted(String text, Map<String, String> words) {
    return VARIABLE
        .matcher(text)
        .replaceAll(found -> {
          String name = found.group(1);
          if (listed.contains(name) || !environment.containsKey(name)) {
            return Matcher.quoteReplacement(found.group());
          }
          return words.computeIfAbsent(name, _ -> WithheldVariables.word(words.size()));
        });
  }

  /// A text in which each variable is replaced by its name, and so is valid YAML.
  public static String withNames(String text) {
    return VARIABLE.matcher(text).replaceAll("$1");
  }

  /// Parses a file with the listed variables. One whose value would make it invalid stays as text,
  /// as for Prometheus, and that error is [recovered][Problems#recover].
  public <T> T read(
      String file, String text, BiFunction<String, Problems, T> parser, Problems problems) {
    Map<String, String> variables = valuesFor(file);
    Map<Integer, String> kept = keptInLabels(file, text, variables, problems);
    String expanded = expand(file, text, variables, kept, problems);
    if (expanded.equals(text) || isValid(expanded, parser) || !isValid(text, parser)) {
      return parser.apply(expanded, problems);
    }
    var usable = new HashMap<String, String>();
    List<String> names =
        VARIABLE
            .matcher(text)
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
  private Map<Integer, String> keptInLabels(
      String file, String text, Map<String, String> variables, Problems problems) {
    if (!occurIn(text) || whyWithheld(file).isPresent()) {
      return Map.of();
    }
    var kept = new HashMap<Integer, String>();
    var differing = new TreeSet<String>();
    for (RuleLabels.Reference found : RuleLabels.references(text, VARIABLE)) {
      String reference = "%{" + found.name() + "}";
      if (listed.contains(found.name())
          && LabelVariables.staysText(reference, variables.get(found.name()))) {
        kept.put(found.offset(), found.isQuoted() ? reference : found.name());
        differing.add(reference);
      }
    }
    differing.forEach(reference ->
        problems.warn(new Problems.Problem(file, 0, "", LabelVariables.differs(reference))));
    return kept;
  }

  private Map<String, String> valuesFor(String file) {
    var values = new HashMap<String, String>();
    if (whyWithheld(file).isEmpty()) {
      values.putAll(environment);
      values.keySet().retainAll(listed);
    }
    return values;
  }

  /// Replaces the variables in a text. A variable without a value stays, with a warning, because to
  /// Prometheus it is valid text.
  private String expand(
      String file,
      String text,
      Map<String, String> values,
      Map<Integer, String> kept,
      Problems problems) {
    var unexpanded = new TreeSet<String>();
    String expanded =
        VARIABLE
            .matcher(text)
            .replaceAll(found -> {
              if (kept.containsKey(found.start())) {
                return Matcher.quoteReplacement(kept.get(found.start()));
              }
              if (!values.containsKey(found.group(1))) {
                unexpanded.add(found.group(1));
              }
              return Matcher.quoteReplacement(values.getOrDefault(found.group(1), found.group()));
            });
    for (String name : unexpanded) {
      String reason = listed.contains(name) ? "that environment variable is not set" : UNLISTED;
      problems.warn(staysText(file, name, whyWithheld(file).orElse(reason)));
    }
    return expanded;
  }

  private static Problems.Problem staysText(String file, String name, String reason) {
    return new Problems.Problem(file, 0, "", "%{" + name + "} stays as text, because " + reason);
  }

  private Optional<String> whyWithheld(String file) {
    // `kubernetes sync-rules` writes such files from the objects of any namespace.
    if (file.endsWith(".k8s.yml")) {
      return Optional.of("rules from Kubernetes objects get no environment variables");
    }
    return environment.getOrDefault(OFF, "").isEmpty()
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
        .filter(rule -> rule.failure().isEmpty())
        .flatMap(rule ->
            VARIABLE
                .matcher(rule.expression())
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
