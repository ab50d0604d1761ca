package tocsin.integration;

import java.io.Serial;

/// A template failed. The message gives its name, the position and the cause.
public final class WordingException extends Exception {
  @Serial private static final long serialVersionUID = 1L;

  /// Creates an exception without a cause.
  public WordingException(String message) {
    super(message);
  }

  /// Creates an exception with a cause.
  public WordingException(String message, Throwable cause) {
    super(message, cause);
  }
}
