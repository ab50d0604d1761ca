package tocsin.promql.source;

/// A storage failure. It is reported to the user and never treated as an empty result.
public final class SourceException extends Exception {
  private static final long serialVersionUID = 1L;

  /// Creates a failure with the storage's message.
  public SourceException(String message) {
    super(message);
  }

  /// A failure with its cause.
  public SourceException(String message, Throwable cause) {
    super(message, cause);
  }
}
