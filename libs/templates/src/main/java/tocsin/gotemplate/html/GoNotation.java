package tocsin.gotemplate.html;

import tocsin.gotemplate.html.Position.Markup;

/// Writes a [Position] as Alertmanager's error messages do. Users see and search for these words,
/// which are the names of the states in Go's `html/template`.
final class GoNotation {
  private GoNotation() {}

  static String of(Position position) {
    Content content = position.content();
    return "{state%s delim%s urlPart%s jsCtx%s attr%s element%s <nil>}"
        .formatted(
            state(position),
            delimiter(position.markup()),
            name(content.progress()),
            name(content instanceof Script script ? script.slash() : Script.Slash.REGEX),
            name(position.attribute()),
            name(position.element()));
  }

  private static String state(Position position) {
    return switch (position.markup()) {
      case DATA -> "Text";
      case RCDATA -> "RCDATA";
      case COMMENT -> "HTMLCmt";
      case BEFORE_NAME -> "Tag";
      case NAME -> "AttrName";
      case AFTER_NAME -> "AfterName";
      case BEFORE_VALUE -> "BeforeValue";
      case RAW_TEXT, DOUBLE_QUOTED, SINGLE_QUOTED, UNQUOTED -> name(position.content());
    };
  }

  private static String delimiter(Markup markup) {
    return switch (markup) {
      case DOUBLE_QUOTED -> "DoubleQuote";
      case SINGLE_QUOTED -> "SingleQuote";
      case UNQUOTED -> "SpaceOrTagEnd";
      default -> "None";
    };
  }

  private static String name(Content content) {
    return switch (content) {
      case Content.Plain _ -> "Attr";
      case Content.Url url -> url.list() ? "Srcset" : "URL";
      case Script script -> name(script.span());
      case Style style -> name(style.span());
    };
  }

  private static String name(Script.Span span) {
    return switch (span) {
      case CODE -> "JS";
      case DOUBLE_QUOTED -> "JSDqStr";
      case SINGLE_QUOTED -> "JSSqStr";
      case TEMPLATE -> "JSTmplLit";
      case REGEX -> "JSRegexp";
      case BLOCK_COMMENT -> "JSBlockCmt";
      case LINE_COMMENT -> "JSLineCmt";
    };
  }

  private static String name(Style.Span span) {
    return switch (span) {
      case CODE -> "CSS";
      case DOUBLE_QUOTED -> "CSSDqStr";
      case SINGLE_QUOTED -> "CSSSqStr";
      case DOUBLE_QUOTED_URL -> "CSSDqURL";
      case SINGLE_QUOTED_URL -> "CSSSqURL";
      case BARE_URL -> "CSSURL";
      case BLOCK_COMMENT -> "CSSBlockCmt";
      case LINE_COMMENT -> "CSSLineCmt";
    };
  }

  private static String name(Script.Slash slash) {
    return switch (slash) {
      case REGEX -> "Regexp";
      case DIVISION -> "DivOp";
      case AMBIGUOUS -> "Unknown";
    };
  }

  private static String name(UrlProgress progress) {
    return switch (progress) {
      case EMPTY -> "None";
      case PATH -> "PreQuery";
      case PARAMETERS -> "QueryOrFrag";
      case AMBIGUOUS -> "Unknown";
    };
  }

  private static String name(Attribute attribute) {
    return switch (attribute) {
      case PLAIN -> "None";
      case SCRIPT_TYPE -> "ScriptType";
      case STYLE -> "Style";
      case SRCSET -> "Srcset";
      case HANDLER -> "Script";
      case URL -> "URL";
    };
  }

  private static String name(Element element) {
    return switch (element) {
      case OTHER -> "None";
      case SCRIPT -> "Script";
      case STYLE -> "Style";
      case TEXTAREA -> "Textarea";
      case TITLE -> "Title";
    };
  }
}
