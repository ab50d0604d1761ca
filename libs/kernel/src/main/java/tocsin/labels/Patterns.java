package tocsin.labels;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;

/// Compiles regular expressions with Go's syntax and meaning. Matching takes linear time.
public final class Patterns {
  private Patterns() {}

  /// Compiles an expression. The text of the result is equivalent, but may be spelled differently.
  ///
  /// @throws PatternSyntaxException if it is not RE2, or is too large
  public static Pattern compile(String text) {
    try {
      return Pattern.compile(RegexRewriter.rewrite(text));
    } catch (StackOverflowError e) {
      throw new PatternSyntaxException("expression nests too deeply", text);
    }
  }
}
