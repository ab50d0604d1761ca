package tocsin.server.shadow.rules;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds the queries of a label or annotation without running it. What is filled in at run time
/// becomes [PartialLabels#UNKNOWN].
final class QueriesInTemplates {
  /// A string, with the function that builds a text from it.
  private static final String TEXT =
      "[\\s(]*+(?:printf?\\s++)?(?<text>\"(?:[^\"\\\\]++|\\\\.)*+\"|`[^`]*+`)";

  /// The text as an argument of `query`, piped into it, or passed in a variable.
  private static final List<Pattern> USES =
      List.of(
          Pattern.compile("\\bquery" + TEXT),
          Pattern.compile(
              "(?:\\{\\{-?|\\b(?:with|range|if)|[=(|])" + TEXT + "(?:(?!}})[^|])*+\\|\\s*query\\b"),
          Pattern.compile(
              "(?s)(\\$\\w+)\\s*:?="
                  + TEXT
                  + "(?=.*(?:\\bquery\\s+\\1\\b|\\1\\s*\\|\\s*query\\b))"));

  private QueriesInTemplates() {}

  /// The queries, of which some may be invalid.
  static Stream<String> of(String template) {
    return template.contains("{{") && template.contains("query")
        ? USES.stream()
            .flatMap(use -> use.matcher(template).results())
            .map(found -> query(found.group("text")))
            .distinct()
        : Stream.empty();
  }

  private static String query(String literal) {
    String text = literal.substring(1, literal.length() - 1);
    return (literal.startsWith("`") ? text : text.replaceAll("\\\\([\"\\\\])", "$1"))
        .replaceAll("\\[%\\w+]", "[1m]")
        .replace("%q", "\"%s\"")
        .replaceAll("%[\\d.]*[a-z]", PartialLabels.UNKNOWN)
        // The first argument of `print` may end inside a selector.
        .replaceAll("^(?:.*[^\\w:])?([\\w:]+)\\{[^}]*$", "$1");
  }
}
