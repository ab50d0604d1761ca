package tocsin.gotemplate.html;

import java.util.List;
import java.util.regex.Pattern;
import tocsin.gotemplate.value.Quotes;

/// The lexical state of JavaScript.
///
/// @param slash what a `/` in code would mean
/// @param brackets the open brackets inside template literals: `$` for a substitution, `{` for a
///   block
record Script(Span span, Slash slash, String brackets) implements Content {
  static final Script START = new Script(Span.CODE, Slash.REGEX, "");

  private static final Pattern BOUNDARY = Pattern.compile("/[*/]?|[\"'`{}]");
  private static final Pattern LINE_BREAK = Pattern.compile("[\\n\\r\\u2028\\u2029]");
  private static final Pattern TOKEN =
      Pattern.compile("\\+\\+|--|[\\w$]++(?:(?<=\\d)\\.)?|[^ \\t\\n\\f\\r\\u2028\\u2029]");
  private static final Pattern BEFORE_OPERAND =
      Pattern.compile(
          """
          (?x) [-+*%&|^~!=<>?:;,.(\\[{}]
          | break | case | continue | delete | do | else | finally
          | in | instanceof | return | throw | try | typeof | void
          """);
  private static final Pattern OPEN_CLASS = Pattern.compile("(?s)\\[(?:[^\\\\]|\\\\.)*+");

  enum Slash {
    REGEX,
    DIVISION,
    AMBIGUOUS
  }

  /// A kind of token that can contain an action: its delimiters, and a pattern for one unit inside.
  enum Span {
    CODE("", "[^/\"'`{}]", "", Encoding.JS_VALUE),
    DOUBLE_QUOTED("\"", "[^\"\\\\]|\\\\.", "\"", Encoding.JS_STRING),
    SINGLE_QUOTED("'", "[^'\\\\]|\\\\.", "'", Encoding.JS_STRING),
    TEMPLATE("`", "(?!\\$\\{)[^`\\\\]|\\\\.", "`", Encoding.JS_TEMPLATE),
    REGEX("/", "[^/\\[\\\\]|\\\\.|\\[(?:[^]\\\\]|\\\\.)*+]", "/", Encoding.JS_REGEX),
    BLOCK_COMMENT("/*", "(?!\\*/).", "*/", Encoding.OMIT),
    LINE_COMMENT("//", "[^\\n\\r\\u2028\\u2029]", "", Encoding.OMIT);

    private final String opener;
    private final Pattern body;
    private final String closer;
    private final Encoding encoding;

    Span(String opener, String unit, String closer, Encoding encoding) {
      this.opener = opener;
      this.body = Pattern.compile("(?s)(?:" + unit + ")*+");
      this.closer = closer;
      this.encoding = encoding;
    }
  }

  @Override
  public Content read(Input input, StringBuilder out) throws EscapeException {
    int start = input.offset();
    String body = input.take(span.body);
    if (span.encoding == Encoding.OMIT) {
      if (span == Span.BLOCK_COMMENT) {
        // A line break in a comment can end a statement.
        out.append(LINE_BREAK.matcher(body).find() ? '\n' : ' ');
      }
      return input.hasMore() && input.skip(span.closer) ? in(Span.CODE, slash) : this;
    }
    Script next = span == Span.CODE ? afterCode(body).open(input) : close(input, start);
    out.append(next.span.encoding == Encoding.OMIT ? body : input.since(start));
    return next;
  }

  private Script in(Span next, Slash meaning) {
    return new Script(next, meaning, brackets);
  }

  private Script afterCode(String code) {
    return TOKEN
        .matcher(code)
        .results()
        .reduce((_, last) -> last)
        .map(last -> BEFORE_OPERAND.matcher(last.group()).matches())
        .map(operand -> in(span, operand ? Slash.REGEX : Slash.DIVISION))
        .orElse(this);
  }

  private Script open(Input input) throws EscapeException {
    String token = input.take(BOUNDARY);
    if (token.equals("/") && slash == Slash.AMBIGUOUS) {
      throw new EscapeException(
          "'/' could start a division or regexp: "
              + EscapeException.excerpt(input.from(input.offset() - 1)));
    }
    if (token.equals("/") && slash == Slash.DIVISION) {
      return in(Span.CODE, Slash.REGEX);
    }
    for (Span next : Span.values()) {
      if (next.opener.equals(token)) {
        return in(next, next == Span.CODE || next.encoding == Encoding.OMIT ? slash : Slash.REGEX);
      }
    }
    return afterBrace(token);
  }

  private Script afterBrace(String brace) {
    if (brackets.isEmpty()) {
      return START;
    }
    if (brace.equals("{")) {
      return new Script(Span.CODE, Slash.REGEX, brackets + brace);
    }
    Span outer = brackets.endsWith("$") ? Span.TEMPLATE : Span.CODE;
    return new Script(outer, Slash.REGEX, brackets.substring(0, brackets.length() - 1));
  }

  private Script close(Input input, int start) throws EscapeException {
    if (!input.hasMore()) {
      return this;
    }
    if (input.skip(span.closer)) {
      return in(Span.CODE, Slash.DIVISION);
    }
    if (input.skip("${")) {
      return new Script(Span.CODE, Slash.REGEX, brackets + "$");
    }
    input.take(OPEN_CLASS);
    String what = input.hasMore() ? "escape sequence in JS string" : "JS regexp charset";
    throw new EscapeException("unfinished " + what + ": " + Quotes.quote(input.from(start)));
  }

  @Override
  public List<Encoding> encodings() {
    return List.of(span.encoding);
  }

  @Override
  public Content afterValue() {
    return span == Span.CODE ? in(span, Slash.DIVISION) : this;
  }

  @Override
  public Content blurred() {
    return in(span, Slash.AMBIGUOUS);
  }

  @Override
  public boolean inBlockComment() {
    return span == Span.BLOCK_COMMENT;
  }
}
