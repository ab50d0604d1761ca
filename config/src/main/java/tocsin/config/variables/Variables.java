package tocsin.config.variables;

import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tocsin.yaml.Diagnostic;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlNode;

/// References to environment variables outside `expand_env` and rule files.
public final class Variables {
  /// The advice for a file that has no variables.
  public static final String USE_A_FILE =
      "write its value, or put a secret in a file and name that in the key that ends in _file";

  private static final String NOT_EXPANDED = "the variable is not expanded, and stays as text";

  /// The message for a token or session secret that is a [placeholder][#isPlaceholder].
  public static final Diagnostic ADMITS_NOBODY =
      new Diagnostic("the variable is not expanded, so this secret admits nobody", USE_A_FILE);

  /// The keys whose values admit whoever knows them.
  private static final Pattern ADMITTING_KEY =
      Pattern.compile("(bearer_tokens|on_call)\\..*\\.(export_)?token|oidc\\.session_secret");

  /// What a deployment tool should have replaced, in the forms that a secret does not have by
  /// chance: a template, or a lower-case variable.
  private static final Pattern UNRENDERED =
      Pattern.compile(".*\\{\\{.*}}.*|\\$[a-z]++(_[a-z0-9]++)++|\\$\\(.*\\)|\\$\\{.*}");

  /// The forms of shells, Kubernetes and vmalert. A password may well contain the bare form.
  private static final Pattern ANY =
      Pattern.compile(
          "[$%]\\{([A-Za-z_]\\w*+)(:?[-?][^{}]*+)?}|\\$\\([A-Z_][A-Z0-9_]*+\\)|^\\$([A-Z][A-Z0-9_]{2,}+)$");

  private static final Pattern IN_LABEL =
      Pattern.compile("(\\$)?\\$(?:\\{([A-Za-z_]\\w*+)([^{}]*+)}|([A-Za-z_]\\w*+))");

  /// A longer value is a message, which may quote a shell command.
  private static final int MAX_WORDS = 3;

  private Variables() {}

  /// Warns of each value that seems to expect a variable. It is not quoted, since it may now be a
  /// password.
  public static void warnOfUnexpanded(YamlNode node, String advice, Problems problems) {
    find(
        node,
        "",
        value -> {
          boolean admits = ADMITTING_KEY.matcher(value.path()).matches();
          problems.warn(value, admits ? ADMITS_NOBODY : new Diagnostic(NOT_EXPANDED, advice));
        });
  }

  /// Whether a secret is a reference that nothing has replaced. Anyone could guess it.
  public static boolean isPlaceholder(String secret) {
    return ANY.matcher(secret).find() || UNRENDERED.matcher(secret).matches();
  }

  /// Warns of a secret that is a placeholder, unless [#warnOfUnexpanded] does.
  ///
  /// @param node the secret, or the name of its file
  public static void warnOfPlaceholder(YamlNode node, String secret, Problems problems) {
    boolean isWarnedOf = node instanceof YamlNode.Scalar value && hasVariable(value.text(), "");
    if (isPlaceholder(secret) && !isWarnedOf) {
      problems.warn(node, ADMITS_NOBODY);
    }
  }

  /// The same for a file with `expand_env`, which expands only `${NAME}`.
  public static void adviseOnOtherForms(YamlNode node, Problems problems) {
    YamlNode withoutExpanded =
        node.mapScalars(value -> value.withText(value.text().replaceAll("\\$+\\{", "{")));
    find(
        withoutExpanded,
        "",
        value -> problems.advise(value, new Diagnostic(NOT_EXPANDED, "write it as ${NAME}")));
  }

  /// @param regex that of the same relabeling step, whose named groups look like variables
  private static void find(YamlNode node, String regex, Consumer<YamlNode> found) {
    switch (node) {
      case YamlNode.Scalar value -> {
        if (hasVariable(value.text(), regex)) {
          found.accept(value);
        }
      }
      case YamlNode.Sequence list -> list.items().forEach(item -> find(item, regex, found));
      case YamlNode.Mapping mapping -> {
        String own =
            mapping.find("regex").orElse(mapping) instanceof YamlNode.Scalar text
                ? text.text()
                : "";
        mapping.entries().values().forEach(entry -> find(entry.value(), own, found));
      }
    }
  }

  private static boolean hasVariable(String text, String regex) {
    return !text.contains("{{")
        && ANY.matcher(text)
            .results()
            .anyMatch(
                found -> !regex.contains("<" + found.group(found.group(1) == null ? 3 : 1) + ">"))
        && text.strip().split("\\s+", MAX_WORDS + 1).length <= MAX_WORDS;
  }

  /// Expands `${NAME}` and `$NAME` in an external label, unless they are escaped by another `$`.
  /// Prometheus removes a variable that is not set. Here it stays, so that alerts keep their
  /// labels. So does one that [differs between members][LabelVariables].
  public static YamlNode.Scalar expandLabel(
      YamlNode.Scalar label, Map<String, String> environment, Problems problems) {
    Matcher references = IN_LABEL.matcher(label.text());
    if (!references.find()) {
      warnOfUnexpanded(label, "write it as ${NAME}", problems);
      return label;
    }
    return label.withText(
        references.replaceAll(found ->
            Matcher.quoteReplacement(
                value(found, environment, warning -> problems.warn(label, warning)))));
  }

  private static String value(
      MatchResult reference, Map<String, String> environment, Consumer<Diagnostic> warnings) {
    String name =
        reference.group(4) != null ? reference.group(4) : reference.group(2) + reference.group(3);
    String value = environment.get(name);
    if (reference.group(1) != null) {
      return value == null ? reference.group() : reference.group().substring(1);
    }
    String variable = "${" + name + "}";
    if (LabelVariables.staysText(variable, value == null ? null : withoutFileMarks(value))) {
      warnings.accept(LabelVariables.differs(reference.group()));
      return reference.group();
    }
    if (value == null) {
      warnings.accept(
          Diagnostic.of(
              reference.group() + " stays as text, because no environment variable has that name"));
      return reference.group();
    }
    if (LabelVariables.usuallyDiffers(variable)) {
      warnings.accept(
          new Diagnostic(
              reference.group() + " usually differs between members, and then stays as text",
              "remove the label"));
    }
    return withoutFileMarks(value);
  }

  /// Removes a byte order mark and a final line break. A Kubernetes secret that was created from a
  /// file usually ends with one, and a shell that sources a Windows file leaves its carriage
  /// return.
  public static String withoutFileMarks(String value) {
    return value.replaceAll("\\A\\ufeff|(\\r?\\n|\\r)\\z", "");
  }
}
