package tocsin.rules;

/// A failed rule evaluation. The message is shown as the rule's last error.
public final class EvaluationException extends Exception {
  private static final long serialVersionUID = 1L;

  /// Creates an exception with the engine's or the storage's message.
  public EvaluationException(String message) {
    super(message);
  }

  /// Creates an exception with a cause.
  public EvaluationException(String message, Throwable cause) {
    super(message, cause);
  }
}
