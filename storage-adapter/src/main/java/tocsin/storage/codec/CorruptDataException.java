package tocsin.storage.codec;

import java.io.IOException;

/// Data that cannot be decoded. The message says what was expected and where.
public final class CorruptDataException extends IOException {
  private static final long serialVersionUID = 1L;

  /// Creates an exception with a description of the fault.
  public CorruptDataException(String message) {
    super(message);
  }

  /// Creates an exception with a description and a cause.
  public CorruptDataException(String message, Throwable cause) {
    super(message, cause);
  }
}
