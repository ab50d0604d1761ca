package tocsin.config;

import java.nio.file.Path;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;

/// The patterns with which `tocsin.yml` selects rule files and groups.
public final class Wildcards {
  /// Marks the absolute form of a name, which only the resolved form of a pattern may match.
  /// Otherwise `*prod*` would select every file of a server that runs in `/srv/prod`.
  private static final String ABSOLUTE = "\0";

  private static final Pattern PART = Pattern.compile("\\[\\^?[\\w.-]+]|[*?\\[]|[^*?\\[]+");

  private Wildcards() {}

  /// A pattern for names. `*` matches any text and `?` one character.
  public static Pattern compile(String text) {
    return Pattern.compile(regex(text, Pattern::quote), Pattern.DOTALL);
  }

  /// A pattern for [#matchesFile]. It selects a file by the name that the API shows, or as it would
  /// in `rule_files`.
  ///
  /// @param folder the absolute base of a relative pattern
  public static Pattern forFiles(String text, Path folder) {
    String resolved = folder.resolve(text).normalize().toString();
    return Pattern.compile(
        "(?!"
            + ABSOLUTE
            + ")"
            + regex(text, Pattern::quote)
            + "|"
            + ABSOLUTE
            + regex(resolved, Wildcards::characterClass),
        Pattern.DOTALL);
  }

  /// Whether a pattern selects the file of a rule group.
  public static boolean matchesFile(Pattern pattern, String file) {
    return pattern.matcher(file).matches()
        || (pattern.pattern().contains(ABSOLUTE)
            && !file.contains("://")
            && !file.contains(ABSOLUTE)
            && pattern.matcher(ABSOLUTE + Path.of(file).toAbsolutePath().normalize()).matches());
  }

  private static String regex(String text, UnaryOperator<String> other) {
    return PART.matcher(text)
        .results()
        .map(part ->
            switch (part.group()) {
              case "*" -> ".*";
              case "?" -> ".";
              default -> other.apply(part.group());
            })
        .collect(Collectors.joining());
  }

  /// Lets `[a-c]` match one of these characters, as well as itself.
  private static String characterClass(String part) {
    try {
      return part.startsWith("[")
          ? "(?:" + Pattern.compile(part) + "|" + Pattern.quote(part) + ")"
          : Pattern.quote(part);
    } catch (PatternSyntaxException _) {
      return Pattern.quote(part);
    }
  }
}
