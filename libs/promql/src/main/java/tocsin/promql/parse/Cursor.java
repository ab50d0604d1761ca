package tocsin.promql.parse;

import java.util.List;
import org.jspecify.annotations.Nullable;
import tocsin.promql.parse.Token.Kind;

/// The tokens of a query, one after the other.
final class Cursor {
  private final String query;
  private final List<Token> tokens;
  private final @Nullable ParseException lexical;
  private int next;
  private int counted;
  private int characters;

  Cursor(String query) {
    this.query = query;
    Lexer.Result read = Lexer.read(query);
    this.tokens = read.tokens();
    this.lexical = read.error();
  }

  Token peek() {
    return peek(0);
  }

  /// Looks ahead. Throws the lexer's error on reaching it.
  Token peek(int ahead) {
    if (next + ahead < tokens.size()) {
      return tokens.get(next + ahead);
    }
    if (lexical != null) {
      throw lexical;
    }
    return tokens.getLast();
  }

  /// The length of the tokens taken so far, without white space and comments.
  int consumed() {
    for (; counted < Math.min(next, tokens.size()); counted++) {
      characters += tokens.get(counted).text().length();
    }
    return characters;
  }

  Token take() {
    Token token = peek();
    next++;
    return token;
  }

  boolean takeIf(String text) {
    if (peek().is(text)) {
      next++;
      return true;
    }
    return false;
  }

  Token expect(String text, String context, String expected) {
    if (!peek().is(text)) {
      throw unexpected(context, expected);
    }
    return take();
  }

  Token expect(Kind kind, String context, String expected) {
    if (peek().kind() != kind) {
      throw unexpected(context, expected);
    }
    return take();
  }

  /// The token before one that was just taken.
  Token before(Token taken) {
    return next >= 2 ? tokens.get(next - 2) : taken;
  }

  ParseException unexpected(String context, String expected) {
    Token token = peek();
    var message = new StringBuilder("unexpected ").append(token.description());
    if (!context.isEmpty()) {
      message.append(" in ").append(context);
    }
    if (!expected.isEmpty()) {
      message.append(", expected ").append(expected);
    }
    return error(token.position(), message.toString());
  }

  ParseException error(int position, String message) {
    return ParseException.at(query, position, message);
  }
}
