package tocsin.http;

import java.io.IOException;
import java.io.Serial;

/// An I/O error whose message is safe to show: it contains no secret and no part of a URL.
public final class RedactedException extends IOException {
  @Serial private static final long serialVersionUID = 1L;

  /// Creates an exception without a cause.
  public RedactedException(String message) {
    super(message);
  }

  /// Creates an exception with a cause.
  public RedactedException(String message, Throwable cause) {
    super(message, cause);
  }
}
