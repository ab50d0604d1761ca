package tocsin.http;

import java.io.IOException;
import java.io.Serial;

/// A request error that a retry cannot fix. The message contains no secret.
public final class UnsendableException extends IOException {
  @Serial private static final long serialVersionUID = 1L;

  /// Creates the exception.
  public UnsendableException(String message) {
    super(message);
  }
}
