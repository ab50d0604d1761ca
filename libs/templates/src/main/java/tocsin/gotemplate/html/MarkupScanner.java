package tocsin.gotemplate.html;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tocsin.gotemplate.html.Position.Markup;
import tocsin.gotemplate.value.Quotes;

/// Tokenizes a fragment of HTML, and passes attribute values and raw text to their [Content].
final class MarkupScanner {
  private static final Pattern OPENER = Pattern.compile("<!--|</?\\p{Alpha}(?:[-:]?\\p{Alnum})*+");
  private static final Pattern STRAY_BRACKET = Pattern.compile("(?i)<(?!!doctype)");
  private static final Pattern COMMENT_END = Pattern.compile("-->");
  private static final Pattern SPACE = Pattern.compile("[ \\t\\n\\f\\r]*+");
  private static final Pattern NAME = Pattern.compile("[^ \\t\\n\\f\\r=>\"'<]*+");
  private static final Pattern BAD_IN_NAME = Pattern.compile("[\"'<]");
  private static final Pattern BAD_UNQUOTED = Pattern.compile("[\"'<=`]");
  private static final Pattern DOUBLE_QUOTE = Pattern.compile("\"");
  private static final Pattern SINGLE_QUOTE = Pattern.compile("'");
  private static final Pattern UNQUOTED_END = Pattern.compile("(?=[ \\t\\n\\f\\r>])");
  private static final Pattern SCRIPT_TYPE =
      Pattern.compile(
          """
          (?isx) \\s* (?: module | application/(?:ld\\+)?json
          | (?:text|application)/(?:x-)?(?:java|ecma)script
          | text/(?:jscript|livescript|javascript1\\.[0-5]) ) \\s* (?:;.*)?
          """);

  private final Input input;
  private final boolean textOnly;
  private final StringBuilder out = new StringBuilder();
  private Position position;

  private MarkupScanner(Position start, String html, boolean textOnly) {
    this.position = start;
    this.input = new Input(html);
    this.textOnly = textOnly;
  }

  /// A fragment without comments or stray `<`, and the position after it.
  record Scanned(String html, Position end) {}

  static Scanned scan(Position start, String html) throws EscapeException {
    var scanner = new MarkupScanner(start, html, false);
    scanner.run();
    return new Scanned(scanner.out.toString(), scanner.position);
  }

  /// The text between the tags of a fragment.
  static String textOf(String html) {
    var scanner = new MarkupScanner(Position.TEXT, html, true);
    try {
      scanner.run();
    } catch (EscapeException _) {
      // Everything after a malformed tag is dropped.
    }
    return scanner.out.toString();
  }

  private void run() throws EscapeException {
    while (input.hasMore()) {
      int start = input.offset();
      position =
          switch (position.markup()) {
            case DATA -> data();
            case RCDATA, RAW_TEXT -> elementBody();
            case COMMENT -> comment();
            case BEFORE_NAME -> copy(start, attribute());
            case NAME -> copy(start, restOfName());
            case AFTER_NAME, BEFORE_VALUE -> copy(start, punctuation());
            case DOUBLE_QUOTED -> copy(start, value(DOUBLE_QUOTE));
            case SINGLE_QUOTED -> copy(start, value(SINGLE_QUOTE));
            case UNQUOTED -> copy(start, value(UNQUOTED_END));
          };
    }
  }

  private Position copy(int start, Position next) {
    out.append(textOnly ? "" : input.since(start));
    return next;
  }

  private void text(String text) {
    out.append(textOnly ? text : STRAY_BRACKET.matcher(text).replaceAll("&lt;"));
  }

  private Position data() {
    text(input.until(OPENER));
    int start = input.offset();
    return switch (input.take(OPENER)) {
      case "" -> position;
      case "<!--" -> position.with(Markup.COMMENT);
      case String tag ->
          copy(start, Position.of(Markup.BEFORE_NAME, Element.named(tag.substring(1))));
    };
  }

  private Position comment() {
    input.until(COMMENT_END);
    return input.skip("-->") ? Position.TEXT : position;
  }

  private Position elementBody() throws EscapeException {
    String body = input.until(position.element().endTag);
    Position end = position;
    if (textOnly || position.markup() == Markup.RCDATA) {
      text(body);
    } else {
      end = embedded(body, out);
    }
    if (!input.hasMore()) {
      return end;
    }
    out.append(!body.isEmpty() && end.content().inBlockComment() ? " " : "");
    return Position.TEXT;
  }

  private Position embedded(String text, StringBuilder copy) throws EscapeException {
    Content content = position.content();
    var inner = new Input(text);
    while (inner.hasMore()) {
      content = content.read(inner, copy);
    }
    return position.with(content);
  }

  private Position attribute() throws EscapeException {
    int start = input.offset();
    input.take(SPACE);
    if (!input.hasMore()) {
      return position;
    }
    if (atEndTag()) {
      return Position.TEXT;
    }
    if (input.skip(">")) {
      return position.element().body();
    }
    String name = name(start).toLowerCase(Locale.ROOT);
    if (name.isEmpty()) {
      throw new EscapeException(
          "expected space, attr name, or end of tag, but got "
              + Quotes.quote(restOfElement(input.offset())));
    }
    boolean scriptType = position.element() == Element.SCRIPT && name.equals("type");
    return new Position(
        Markup.NAME,
        position.element(),
        scriptType ? Attribute.SCRIPT_TYPE : Attribute.named(name),
        new Content.Plain());
  }

  private Position restOfName() throws EscapeException {
    name(input.offset());
    return input.hasMore() ? position.with(Markup.AFTER_NAME) : position;
  }

  private String name(int excerptStart) throws EscapeException {
    String name = input.take(NAME);
    String bad = atEndTag() ? "" : input.take(BAD_IN_NAME);
    if (!bad.isEmpty()) {
      throw new EscapeException(Quotes.quote(bad) + " in attribute name: " + excerpt(excerptStart));
    }
    return name;
  }

  /// The end tag of a raw text element also ends its unfinished start tag.
  private boolean atEndTag() {
    return !textOnly && position.element() != Element.OTHER && input.at(position.element().endTag);
  }

  private String restOfElement(int start) {
    String rest = input.from(start);
    return position.element() == Element.OTHER
        ? rest
        : new Input(rest).until(position.element().endTag);
  }

  private String excerpt(int start) {
    return EscapeException.excerpt(restOfElement(start));
  }

  /// Reads the equals sign or the opening quote of an attribute.
  private Position punctuation() {
    input.take(SPACE);
    if (!input.hasMore()) {
      return position;
    }
    if (atEndTag()) {
      return Position.TEXT;
    }
    if (position.markup() == Markup.AFTER_NAME) {
      return position.with(input.skip("=") ? Markup.BEFORE_VALUE : Markup.BEFORE_NAME);
    }
    Markup quoting =
        input.skip("\"")
            ? Markup.DOUBLE_QUOTED
            : input.skip("'") ? Markup.SINGLE_QUOTED : Markup.UNQUOTED;
    return position.with(quoting).with(position.attribute().content());
  }

  private Position value(Pattern end) throws EscapeException {
    String value = input.until(end);
    Matcher bad = BAD_UNQUOTED.matcher(value);
    if (!textOnly && position.markup() == Markup.UNQUOTED && bad.find()) {
      throw new EscapeException(
          Quotes.quote(bad.group()) + " in unquoted attr: " + Quotes.quote(value));
    }
    if (!input.hasMore()) {
      return embedded(CharacterReferences.decode(value), new StringBuilder());
    }
    input.take(end);
    boolean dataBlock =
        !textOnly
            && position.attribute() == Attribute.SCRIPT_TYPE
            && !SCRIPT_TYPE.matcher(value).matches();
    return Position.of(Markup.BEFORE_NAME, dataBlock ? Element.OTHER : position.element());
  }
}
