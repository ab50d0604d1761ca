package tocsin.gotemplate.parse;

import tocsin.gotemplate.value.Bytes;
import tocsin.gotemplate.value.Quotes;

/// A token of a template.
///
/// @param text its source text, or the message of an `ERROR`
/// @param spaced whether white space precedes it within an action
record Token(Kind kind, int position, String text, boolean spaced) {
  private static final int MAX_SHOWN = 10;

  enum Kind {
    TEXT,
    SYMBOL,
    KEYWORD,
    NAME,
    FIELD,
    VARIABLE,
    STRING,
    CHARACTER,
    NUMBER,
    COMPLEX,
    END,
    ERROR
  }

  /// Whether this is the given symbol or keyword.
  boolean is(String syntax) {
    return (kind == Kind.SYMBOL || kind == Kind.KEYWORD) && text.equals(syntax);
  }

  /// The token as error messages quote it.
  String shown() {
    if (kind == Kind.KEYWORD) {
      return "<" + text + ">";
    }
    int[] head = text.codePoints().limit(MAX_SHOWN).toArray();
    return Quotes.quote(new String(head, 0, head.length))
        + (Bytes.length(text) > MAX_SHOWN ? "..." : "");
  }
}
