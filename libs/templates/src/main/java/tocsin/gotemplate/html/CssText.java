package tocsin.gotemplate.html;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Encodes, decodes and checks text in CSS.
final class CssText {
  private static final Pattern ESCAPE =
      Pattern.compile(
          "(?s)\\\\(?:((?:10|0\\p{XDigit})\\p{XDigit}{4}|\\p{XDigit}{1,5})(?:\\r\\n|["
              + " \\t\\n\\f\\r])?|(.?))");

  /// The group matches where a hexadecimal escape needs a space to end it.
  private static final Pattern SPECIAL =
      Pattern.compile("[\\x00\\t\\n\\f\\r\"&'()+/:;<>{}](?=([\\p{XDigit} \\t\\n\\f\\r]|\\z)?)");

  private static final Pattern SYNTAX = Pattern.compile("[\\x00\"'()/;@\\[\\\\\\]`{}]|--");
  private static final Pattern NOT_WORD = Pattern.compile("\\W");
  private static final Pattern EXECUTABLE = Pattern.compile("(?i)expression|mozbinding");

  private CssText() {}

  static String decode(String css) {
    return ESCAPE
        .matcher(css)
        .replaceAll(match ->
            Matcher.quoteReplacement(
                match.group(1) == null
                    ? match.group(2)
                    : Characters.of(Integer.parseInt(match.group(1), 16))));
  }

  static String encode(String text) {
    return SPECIAL
        .matcher(text.replace("\\", "\\\\"))
        .replaceAll(match ->
            "\\\\"
                + Integer.toHexString(match.group().charAt(0))
                + (match.group(1) == null ? "" : " "));
  }

  /// Allows keywords, numbers and colours, but nothing that ends a declaration or runs code.
  static String checkValue(String css) {
    String text = decode(css);
    boolean unsafe =
        SYNTAX.matcher(text).find()
            || EXECUTABLE.matcher(NOT_WORD.matcher(text).replaceAll("")).find();
    return unsafe ? Encoding.REJECTED : text;
  }
}
