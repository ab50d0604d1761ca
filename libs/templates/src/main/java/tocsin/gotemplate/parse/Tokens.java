package tocsin.gotemplate.parse;

import org.jspecify.annotations.Nullable;
import tocsin.gotemplate.parse.Token.Kind;
import tocsin.gotemplate.value.Quotes;

/// A read position in a template's tokens. Errors name the line of the furthest token examined.
final class Tokens {
  private final String name;
  private final String source;
  private final Tokenizer tokens;
  private int index;
  private int furthest;
  private @Nullable Token opener;

  Tokens(String name, String source) {
    this.name = name;
    this.source = source;
    this.tokens = new Tokenizer(source);
  }

  Token ahead(int distance) {
    Token token = tokens.get(index + distance);
    furthest = Math.max(furthest, token.position());
    return token;
  }

  Token current() {
    return ahead(0);
  }

  Token take() {
    Token token = current();
    index++;
    return token;
  }

  boolean skip(String syntax) {
    boolean found = current().is(syntax);
    index += found ? 1 : 0;
    return found;
  }

  boolean atAttachedField() {
    return !tokens.get(index).spaced() && current().kind() == Kind.FIELD;
  }

  void require(String syntax, String clause) throws ParseException {
    if (!skip(syntax)) {
      throw unexpected(clause);
    }
  }

  String string(String clause) throws ParseException {
    if (current().kind() != Kind.STRING) {
      throw unexpected(clause);
    }
    return Quotes.unquote(take().text()).orElseThrow(() -> error("invalid syntax"));
  }

  /// Sets the delimiter that lexical errors on later lines refer to.
  void openedBy(@Nullable Token delimiter) {
    opener = delimiter;
  }

  ParseException error(String message) {
    return new ParseException("template: " + line(furthest) + ": " + message);
  }

  ParseException unexpected(String clause) {
    Token token = current();
    if (token.kind() != Kind.ERROR) {
      return error("unexpected " + token.shown() + " in " + clause);
    }
    String start = line((opener == null ? token : opener).position());
    if (start.equals(line(token.position()))) {
      return error(token.text());
    }
    return error(
        token.text()
            + (token.text().endsWith(" action") ? "" : " in action")
            + " started at "
            + start);
  }

  private String line(int position) {
    return name + ":" + (1 + source.chars().limit(position).filter(c -> c == '\n').count());
  }
}
