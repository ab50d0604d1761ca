package tocsin.gotemplate.parse;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tocsin.gotemplate.parse.Token.Kind;
import tocsin.gotemplate.value.Quotes;
import tocsin.metering.RequestMemory;

/// Splits a template into tokens with a table of patterns. Applies trim markers and drops comments.
/// The last token is `END` or `ERROR`.
final class Tokenizer {
  /// A token and its node, which HTML escaping copies.
  private static final int TOKEN_BYTES = 200;

  private static final String SPACE = " \t\r\n";
  private static final String LETTER = "[\\p{L}\\p{Nd}_]";
  private static final String NUMERAL =
      """
      (?x: [-+]?+ (?> 0[xX] [\\p{XDigit}_]* (?:\\.[\\p{XDigit}_]*)? (?:[pP][-+]?[\\d_]*)?
                    | 0[oO] [0-7_]* (?:\\.[0-7_]*)?
                    | 0[bB] [01_]* (?:\\.[01_]*)?
                    | [\\d_]* (?:\\.[\\d_]*)? (?:[eE][-+]?[\\d_]*)? ) i?+ )\
      """;
  private static final String NUMBER = "(?=[-+.\\d])" + NUMERAL;
  private static final String SUM = NUMBER + "(?=[-+])" + NUMERAL;
  private static final Pattern OPEN = Pattern.compile("\\{\\{(?:-[" + SPACE + "])?");
  private static final Pattern CLOSE = Pattern.compile("}}|[" + SPACE + "]-}}[" + SPACE + "]*+");
  private static final Pattern GAP = Pattern.compile("(?:[" + SPACE + "](?!-}}))++");
  private static final Pattern WORD =
      Pattern.compile("(?:\\$|\\.(?=\\D)|(?!\\d)" + LETTER + ")" + LETTER + "*+");
  private static final Pattern AFTER_WORD = Pattern.compile("[" + SPACE + ".,|:()]|}}|\\z");
  private static final Set<String> KEYWORDS =
      Set.of(". block break continue define else end if nil range template with".split(" "));

  /// Everything but words. The first rule that matches applies.
  private static final List<Rule> RULES =
      List.of(
          Rule.of(Kind.STRING, "\"(?:[^\"\\\\\\n]|\\\\[^\\n])*+\"|`[^`]*+`"),
          Rule.of(Kind.CHARACTER, "'(?:[^'\\\\\\n]|\\\\[^\\n])*+'"),
          Rule.of(Kind.NUMBER, NUMBER + "(?![-+]|" + LETTER + ")"),
          Rule.of(Kind.COMPLEX, SUM + "(?<=i)(?!" + LETTER + ")"),
          Rule.error(
              "(?:" + SUM + "|" + NUMBER + ")" + LETTER + "?",
              text -> "bad number syntax: " + Quotes.quote(text)),
          Rule.error("\"", _ -> "unterminated quoted string"),
          Rule.error("`", _ -> "unterminated raw quoted string"),
          Rule.error("'", _ -> "unterminated character constant"),
          Rule.error(":(?!=)", _ -> "expected :="),
          Rule.of(Kind.SYMBOL, ":=|\\p{Punct}"),
          Rule.error(
              "(?s).",
              text -> "unrecognized character in action: " + describe(text.codePointAt(0))));

  private record Rule(Kind kind, Pattern pattern, UnaryOperator<String> text) {
    static Rule of(Kind kind, String regex) {
      return new Rule(kind, Pattern.compile(regex), text -> text);
    }

    static Rule error(String regex, UnaryOperator<String> message) {
      return new Rule(Kind.ERROR, Pattern.compile(regex), message);
    }
  }

  private final String source;
  private final List<Token> tokens = new ArrayList<>();
  private int offset;
  private @Nullable Token last;

  Tokenizer(String source) {
    this.source = source;
  }

  /// Reads only as many actions as needed, so that a large invalid template fails quickly.
  Token get(int index) {
    while (index >= tokens.size()) {
      if (last != null) {
        return last;
      }
      last = textAndAction();
    }
    return tokens.get(index);
  }

  private void add(Token token) {
    RequestMemory.charge(TOKEN_BYTES + 2L * token.text().length());
    tokens.add(token);
  }

  private Matcher matcher(Pattern pattern) {
    return pattern.matcher(source).region(offset, source.length());
  }

  private boolean skip(Pattern pattern) {
    Matcher matcher = matcher(pattern);
    boolean found = matcher.lookingAt();
    offset = found ? matcher.end() : offset;
    return found;
  }

  /// Returns the template's last token, or null if more follow. So do `comment` and `action`.
  private @Nullable Token textAndAction() {
    Matcher open = matcher(OPEN);
    boolean found = open.find();
    int end = found ? open.start() : source.length();
    boolean trim = found && open.group().contains("-");
    while (trim && end > offset && SPACE.indexOf(source.charAt(end - 1)) >= 0) {
      end--;
    }
    if (end > offset) {
      add(new Token(Kind.TEXT, offset, source.substring(offset, end), false));
    }
    if (!found) {
      return new Token(Kind.END, end, "", false);
    }
    offset = open.end();
    if (source.startsWith("/*", offset)) {
      return comment();
    }
    add(new Token(Kind.SYMBOL, open.start(), "{{", false));
    return action();
  }

  private @Nullable Token comment() {
    int start = offset;
    int end = source.indexOf("*/", start + 2);
    if (end < 0) {
      return error(start, "unclosed comment");
    }
    offset = end + 2;
    return skip(CLOSE) ? null : error(start, "comment ends before closing delimiter");
  }

  private @Nullable Token action() {
    int depth = 0;
    while (true) {
      boolean spaced = skip(GAP);
      int start = offset;
      if (skip(CLOSE)) {
        if (depth > 0) {
          return new Token(Kind.ERROR, start, "unclosed left paren", spaced);
        }
        add(new Token(Kind.SYMBOL, source.indexOf("}}", start), "}}", spaced));
        return null;
      }
      Token token = skip(WORD) ? word(start, spaced) : byRule(start, spaced);
      depth += token.is("(") ? 1 : token.is(")") ? -1 : 0;
      if (depth < 0) {
        return new Token(Kind.ERROR, start, "unexpected right paren", spaced);
      }
      if (token.kind() == Kind.ERROR) {
        return token;
      }
      add(token);
      if (depth > Parser.MAX_NESTING) {
        return error(start, "too many open parentheses");
      }
    }
  }

  private Token word(int start, boolean spaced) {
    if (!matcher(AFTER_WORD).lookingAt()) {
      return new Token(
          Kind.ERROR, start, "bad character " + describe(source.codePointAt(offset)), spaced);
    }
    String word = source.substring(start, offset);
    Kind kind =
        switch (word.charAt(0)) {
          case '$' -> Kind.VARIABLE;
          case '.' -> Kind.FIELD;
          default -> Kind.NAME;
        };
    return new Token(KEYWORDS.contains(word) ? Kind.KEYWORD : kind, start, word, spaced);
  }

  private Token byRule(int start, boolean spaced) {
    for (Rule rule : RULES) {
      if (skip(rule.pattern())) {
        return new Token(
            rule.kind(), start, rule.text().apply(source.substring(start, offset)), spaced);
      }
    }
    return new Token(Kind.ERROR, start, "unclosed action", spaced);
  }

  private static Token error(int position, String message) {
    return new Token(Kind.ERROR, position, message, false);
  }

  private static String describe(int c) {
    return "U+%04X".formatted(c) + (Quotes.isPrint(c) ? " '" + Character.toString(c) + "'" : "");
  }
}
