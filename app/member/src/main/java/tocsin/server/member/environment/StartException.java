package tocsin.server.member.environment;

/// Start-up or a reload failed. The message is complete enough to show without a stack trace.
public final class StartException extends Exception {
  private static final long serialVersionUID = 1L;

  /// Creates an exception with a message for operators.
  public StartException(String message) {
    super(message);
  }

  /// Creates an exception with a message and a cause.
  public StartException(String message, Throwable cause) {
    super(message, cause);
  }
}
