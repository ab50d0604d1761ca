package tocsin.gotemplate.parse;

import java.io.Serial;

/// A syntax error, with the template's name and line.
public final class ParseException extends Exception {
  @Serial private static final long serialVersionUID = 1L;

  /// Creates an exception with a Go-compatible message.
  public ParseException(String message) {
    super(message, null, false, false);
  }
}
