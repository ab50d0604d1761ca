package tocsin.gotemplate.html;

import java.util.List;
import java.util.regex.Pattern;
import tocsin.gotemplate.value.Quotes;

/// The lexical state of CSS. Every string is treated as a possible URL.
record Style(Span span, UrlProgress progress) implements Content {
  static final Style START = new Style(Span.CODE, UrlProgress.EMPTY);

  private static final String URL =
      "(?<![-\\w\\x{80}-\\x{10ffff}])(?i:url)[ \\t\\n\\f\\r]*+\\([ \\t\\n\\f\\r]*+";
  private static final Pattern OPENER = Pattern.compile(URL + "[\"']?|[\"']|/[*/]");
  private static final Pattern ESCAPE = Pattern.compile("(?s)\\\\.");

  /// A kind of token that can contain an action, with a pattern for its end.
  enum Span {
    CODE(""),
    DOUBLE_QUOTED("\""),
    SINGLE_QUOTED("'"),
    DOUBLE_QUOTED_URL("\""),
    SINGLE_QUOTED_URL("'"),
    BARE_URL("[) \\t\\n\\f\\r]"),
    BLOCK_COMMENT("\\*/"),
    LINE_COMMENT("(?=[\\n\\f\\r])");

    private final Pattern end;
    private final Pattern endOrEscape;

    Span(String end) {
      this.end = Pattern.compile(end);
      this.endOrEscape = Pattern.compile(end + "|\\\\");
    }

    private boolean isComment() {
      return this == BLOCK_COMMENT || this == LINE_COMMENT;
    }

    private static Span openedBy(String token) {
      return switch (token) {
        case "" -> CODE;
        case "/*" -> BLOCK_COMMENT;
        case "//" -> LINE_COMMENT;
        case "\"" -> DOUBLE_QUOTED;
        case "'" -> SINGLE_QUOTED;
        case String url when url.endsWith("\"") -> DOUBLE_QUOTED_URL;
        case String url when url.endsWith("'") -> SINGLE_QUOTED_URL;
        default -> BARE_URL;
      };
    }
  }

  @Override
  public Content read(Input input, StringBuilder out) throws EscapeException {
    if (span == Span.CODE) {
      out.append(input.until(OPENER));
      String token = input.take(OPENER);
      Span next = Span.openedBy(token);
      out.append(next.isComment() ? "" : token);
      return new Style(next, progress);
    }
    if (span.isComment()) {
      input.until(span.end);
      out.append(span == Span.BLOCK_COMMENT ? " " : "");
      Span next = input.hasMore() ? Span.CODE : span;
      input.take(span.end);
      return new Style(next, progress);
    }
    int start = input.offset();
    Style next = string(input);
    out.append(input.since(start));
    return next;
  }

  /// For compatibility, the text before and after the last escape counts separately towards the
  /// URL, and the latter only if the string stays open.
  private Style string(Input input) throws EscapeException {
    int start = input.offset();
    String tail;
    do {
      tail = input.until(span.endOrEscape);
    } while (!input.take(ESCAPE).isEmpty());
    String body = input.since(start);
    UrlProgress reached =
        progress.after(CssText.decode(body.substring(0, body.length() - tail.length())));
    if (!input.hasMore()) {
      return new Style(span, reached.after(tail));
    }
    if (input.take(span.end).isEmpty()) {
      throw new EscapeException(
          "unfinished escape sequence in CSS string: " + Quotes.quote(input.from(start)));
    }
    return new Style(Span.CODE, reached);
  }

  @Override
  public List<Encoding> encodings() {
    return switch (span) {
      case CODE -> List.of(Encoding.CSS_VALUE);
      case DOUBLE_QUOTED, SINGLE_QUOTED -> progress.encodings(Encoding.CSS_STRING);
      case DOUBLE_QUOTED_URL, SINGLE_QUOTED_URL, BARE_URL -> progress.encodings(Encoding.URL);
      case BLOCK_COMMENT, LINE_COMMENT -> List.of(Encoding.OMIT);
    };
  }

  @Override
  public Content blurred() {
    return new Style(span, UrlProgress.AMBIGUOUS);
  }

  @Override
  public boolean inBlockComment() {
    return span == Span.BLOCK_COMMENT;
  }
}
