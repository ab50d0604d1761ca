package tocsin.yaml;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/// Turns the parser's exceptions into problems that name the line and the likely cause. The line is
/// never quoted, because it may hold a secret.
final class SyntaxErrors {
  private static final Pattern UNQUOTED_TEMPLATE = Pattern.compile("(^|[:-]\\s)\\s*\\{\\{");

  private static final Pattern UNDEFINED = Pattern.compile("found undefined (alias|tag handle)");

  private static final Pattern KEY_AND_NO_BREAK_SPACE = Pattern.compile("[ -]*+[a-z_]++:\\u00a0");

  private SyntaxErrors() {}

  static Problems.Problem describe(
      String file, String text, int linesBefore, YamlEngineException error) {
    int line = 0;
    Diagnostic cause = Diagnostic.of(String.valueOf(error.getMessage()));
    if (error instanceof MarkedYamlEngineException marked) {
      line = marked.getProblemMark().map(mark -> mark.getLine() + 1).orElse(1);
      cause = cause(text.lines().skip(line - 1).findFirst().orElse(""), linesBefore, marked);
      // Such a line reads as a text that goes on, so the parser fails on a later one.
      List<String> before = text.lines().limit(line).toList();
      for (int i = before.size() - 1; i >= 0; i--) {
        if (KEY_AND_NO_BREAK_SPACE.matcher(before.get(i)).lookingAt()) {
          line = i + 1;
          cause =
              new Diagnostic(
                  "a no-break space (U+00A0) follows the key", "replace it with a space");
        }
      }
    } else if (error instanceof ReaderException unreadable) {
      int c = unreadable.getCodePoint();
      line = (int) text.substring(0, text.indexOf(c) + 1).lines().count();
      cause = Diagnostic.of("the control character U+%04X is not allowed".formatted(c));
    }
    return new Problems.Problem(file, linesBefore + line, "", cause.after("not valid YAML: "));
  }

  /// The parser quotes the name of an alias or tag, which is how it reads a secret that starts with
  /// `*` or `!`.
  private static Diagnostic cause(String line, int linesBefore, MarkedYamlEngineException error) {
    String problem = String.valueOf(error.getProblem());
    Matcher undefined = UNDEFINED.matcher(problem);
    if (undefined.lookingAt() && Quotable.setsSecret(line)) {
      return new Diagnostic(undefined.group(), "a text that begins with * or ! needs quotes");
    }
    return hint(line, problem)
        .map(hint -> new Diagnostic(problem, hint))
        .orElseGet(() -> Diagnostic.of(problem + context(linesBefore, error)));
  }

  /// The parser's exceptions have no codes, only their words.
  private static Optional<String> hint(String line, String problem) {
    if (problem.contains("escape")) {
      return Optional.of("use single quotes, or double the backslash");
    }
    if (UNQUOTED_TEMPLATE.matcher(line).find()) {
      return Optional.of("a text that begins with {{ needs quotes");
    }
    if (line.contains("\u00a0")) {
      return Optional.of("the line contains a no-break space (U+00A0)");
    }
    return problem.startsWith("mapping values")
        ? Optional.of("check the indentation, and quote a text that contains \": \"")
        : Optional.empty();
  }

  private static String context(int linesBefore, MarkedYamlEngineException error) {
    return error.getContext() != null
        ? error
            .getContextMark()
            .map(mark ->
                " ("
                    + error.getContext()
                    + " that starts on line "
                    + (linesBefore + mark.getLine() + 1)
                    + ")")
            .orElse("")
        : "";
  }
}
