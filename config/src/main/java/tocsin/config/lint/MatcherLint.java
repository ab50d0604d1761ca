package tocsin.config.lint;

import static tocsin.labels.Quoting.quote;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tocsin.labels.Labels;
import tocsin.labels.MatchType;
import tocsin.text.Spelling;
import tocsin.yaml.Diagnostic;

/// Recognises matchers and label names that are valid, but cannot mean what was written.
public final class MatcherLint {
  /// A longer value is a sentence or a generated list.
  private static final int MAX_LENGTH = 300;

  private static final Pattern QUOTED = Pattern.compile("(['\"`])(.*)\\1");
  private static final Pattern SECOND_MATCHER =
      Pattern.compile(
          "\\S+?\"?\\s+((?i:and|or)\\s+|&&\\s*|\\|\\|\\s*)?\\w+\\s*(=|!=|=~|!~)\\s*\"?[\\w.*|-]+");
  private static final Pattern STRAY_OPERATOR =
      Pattern.compile("(!=|!~|=~|[=~!])\\s*([\\w.*|()-]+)");
  private static final Pattern ALTERNATIVES =
      Pattern.compile("\\^?\\(?[\\w.-]++(\\|[\\w.-]++)++\\)?\\$?");
  private static final Pattern WILDCARD =
      Pattern.compile("[\\w./:-]*+(\\*[\\w./:-]*+)++|[\\w./:-]*\\.\\+");
  private static final Pattern LIST = Pattern.compile("\\[?\\w++(, ?\\w++)++]?");
  private static final Pattern GLOB_IN_REGEX =
      Pattern.compile("[\\w/:-]{2,}+\\*(\\|[\\w/:-]++\\*?)*+");
  private static final Pattern SPACED_ALTERNATIVES =
      Pattern.compile("\\(?[\\w-]++( ?\\| ?[\\w-]++)++\\)?");
  private static final Pattern BRACKETED_WORDS = Pattern.compile("\\[\\w{3,}+(\\|\\w{3,}+)++]");
  private static final Pattern PREFIX = Pattern.compile("\\^[\\w-]+[-_/:]");
  private static final Pattern SUFFIX = Pattern.compile("[-_][\\w-]+\\$");
  private static final Pattern TEMPLATE_FIELD = Pattern.compile("[$.]?[lL]abels\\.\\w+");
  private static final String SEVERITY = "severity";
  private static final List<String> STANDARD_LABELS =
      List.of(Labels.ALERT_NAME, SEVERITY, "instance", "namespace", "cluster");

  private MatcherLint() {}

  /// The mistake in a matcher, with its consequence and correction.
  ///
  /// @param value as it was written, without the anchors that `match_re` adds
  public static Optional<Diagnostic> check(MatchType type, String name, String value) {
    if (value.length() > MAX_LENGTH) {
      return Optional.empty();
    }
    return checkName(name)
        .or(() -> checkText(value))
        .or(() ->
            switch (type) {
              case EQUAL -> checkLiteral(name, "=~", value);
              case NOT_EQUAL -> checkLiteral(name, "!~", value);
              case MATCHES, NOT_MATCHES -> checkRegex(value);
            });
  }

  /// The mistake in an entry of `group_by` or `equal`.
  ///
  /// @param consequence of a label that no alert has
  public static Optional<Diagnostic> checkListedName(String name, String consequence) {
    String correction;
    if (name.matches("\\*|all\\.\\.\\.|\\.\\.|\\.{4,}|\u2026")) {
      correction = "for all labels, group_by takes '...'";
    } else if (name.matches("(?s).*,.*|\\s.*|.*\\s")) {
      correction = "write each label as an item of its own, without commas or spaces";
    } else if (intendedName(name).isPresent()) {
      correction = "write " + intendedName(name).get();
    } else {
      return Optional.empty();
    }
    return Optional.of(
        new Diagnostic(
            "no alert has a label named %s, so %s".formatted(quote(name), consequence),
            correction));
  }

  private static Optional<Diagnostic> checkName(String name) {
    return intendedName(name)
        .map(intended ->
            new Diagnostic(
                "alerts have no label %s unless a rule adds it, so the matcher sees an empty value"
                    .formatted(quote(name)),
                "write %s".formatted(intended)));
  }

  /// The standard label that a name is a slip for. Capitals, as in `Severity`, are left alone:
  /// rules and exporters do write them.
  private static Optional<String> intendedName(String name) {
    if (TEMPLATE_FIELD.matcher(name).matches()) {
      return Optional.of(name.substring(name.lastIndexOf('.') + 1));
    }
    for (String standard : STANDARD_LABELS) {
      boolean isCapitalised =
          !standard.equals(Labels.ALERT_NAME) && name.equalsIgnoreCase(standard);
      if (!name.equals(standard)
          && !isCapitalised
          && isSlip(name.toLowerCase(Locale.ROOT), standard)) {
        return Optional.of(standard);
      }
    }
    return Optional.empty();
  }

  /// A suffix, as in `severity2`, makes another word.
  private static boolean isSlip(String written, String word) {
    return written.equals(word)
        || (Math.abs(written.length() - word.length()) <= 1
            && !written.startsWith(word)
            && !written.endsWith(word)
            && Spelling.distance(written, word) == 1);
  }

  /// Mistakes that are the same for literals and regular expressions.
  private static Optional<Diagnostic> checkText(String value) {
    if (QUOTED.matcher(value).matches()) {
      String bare = quote(value.substring(1, value.length() - 1));
      return Optional.of(
          new Diagnostic(
              "the quotes are part of the value %s, so no label will have it"
                  .formatted(quote(value)),
              "write %s".formatted(bare)));
    }
    if (value.contains("{{")) {
      return mistake(
          new Diagnostic(
              "matchers are not templates, so %s stays as text that no label will have",
              "write the value itself"),
          value);
    }
    if (SECOND_MATCHER.matcher(value).matches()) {
      return mistake(
          new Diagnostic(
              "all of %s is one value, so no label will have it",
              "write each matcher as an item of its own, and either of two values as =~\"a|b\""),
          value);
    }
    if (STRAY_OPERATOR.matcher(value).matches()) {
      return mistake(
          new Diagnostic(
              "the operator is part of the value %s, so no label will have it",
              "the operators are =, !=, =~ and !~, in matchers"),
          value);
    }
    if (!value.isBlank() && !value.equals(value.strip())) {
      return mistake(
          new Diagnostic(
              "the space is part of the value %s, so no label will have it", "remove the space"),
          value);
    }
    return Optional.empty();
  }

  private static Optional<Diagnostic> checkLiteral(
      String name, String regexOperator, String value) {
    boolean isOneWord = name.equals(Labels.ALERT_NAME) || name.equals(SEVERITY);
    String regex;
    if (ALTERNATIVES.matcher(value).matches()) {
      regex = value;
    } else if (WILDCARD.matcher(value).matches() && (isOneWord || !isLiteralWildcard(value))) {
      regex = value.replaceAll("(?<!\\.)\\*", ".*");
    } else if (isOneWord && LIST.matcher(value).matches()) {
      regex = value.replaceAll("[\\[\\] ]", "").replace(',', '|');
    } else {
      return name.equals(SEVERITY) ? checkSeverity(value) : Optional.empty();
    }
    return Optional.of(
        new Diagnostic(
            "%s is compared as plain text, which no label will have".formatted(quote(value)),
            "write %s%s%s in matchers".formatted(name, regexOperator, quote(regex))));
  }

  /// Certificates and ingresses have hosts such as `*.example.com`, and routers paths such as
  /// `/api/*`.
  private static boolean isLiteralWildcard(String value) {
    return value.startsWith("*.") || (value.contains("/") && !value.contains(".*"));
  }

  private static Optional<Diagnostic> checkSeverity(String value) {
    return Stream.of("critical", "warning")
        .filter(word -> value.matches("[a-z]+") && !value.equals(word) && isSlip(value, word))
        .findFirst()
        .map(word ->
            new Diagnostic(
                "%s seems misspelt, so alerts with the severity %s will not match"
                    .formatted(quote(value), word),
                "write %s".formatted(word)));
  }

  private static Optional<Diagnostic> checkRegex(String value) {
    String correction;
    String meaning;
    if (GLOB_IN_REGEX.matcher(value).matches()) {
      meaning = "* repeats only the character before it";
      correction = value.replace("*", ".*");
    } else if (PREFIX.matcher(value).matches() || SUFFIX.matcher(value).matches()) {
      meaning = "both ends are always anchored";
      correction =
          value.startsWith("^")
              ? value.substring(1) + ".*"
              : ".*" + value.substring(0, value.length() - 1);
    } else if (BRACKETED_WORDS.matcher(value).matches()) {
      meaning = "brackets match a single character";
      correction = value.substring(1, value.length() - 1);
    } else if (LIST.matcher(value).matches()) {
      meaning = "a comma does not separate alternatives";
      correction = value.replaceAll("[\\[\\] ]", "").replace(',', '|');
    } else if (value.contains(" ") && SPACED_ALTERNATIVES.matcher(value).matches()) {
      meaning = "spaces are part of the alternatives";
      correction = value.replace(" ", "");
    } else {
      return Optional.empty();
    }
    return Optional.of(
        new Diagnostic(
            "in the regular expression %s, %s, so the intended values will not match"
                .formatted(quote(value), meaning),
            "write %s".formatted(quote(correction))));
  }

  private static Optional<Diagnostic> mistake(Diagnostic template, String value) {
    return Optional.of(template.rewritten(text -> text.replace("%s", quote(value))));
  }
}
