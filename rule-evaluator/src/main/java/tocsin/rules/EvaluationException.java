package tocsin.rules;

/// A failed rule evaluation. The message is shown as the rule's last error.
public final class EvaluationException extends Exception {
  private static final long serialVersionUID = 1L;

  /// Prometheus's words. A last error is stored and replicated only as text, so they must not
  /// change.
  private static final String OVER_LIMIT = "exceeded limit of ";

  /// Creates an exception with the engine's or the storage's message.
  public EvaluationException(String message) {
    super(message);
  }

  /// Creates an exception with a cause.
  public EvaluationException(String message, Throwable cause) {
    super(message, cause);
  }

  /// A result is larger than the `limit` of its group.
  ///
  /// @param unit `series` or `alerts`
  public static EvaluationException overLimit(long limit, long found, String unit) {
    return new EvaluationException(OVER_LIMIT + limit + " with " + found + " " + unit);
  }

  /// Whether a stored error is one of [#overLimit].
  public static boolean isOverLimit(String stored) {
    return stored.startsWith(OVER_LIMIT);
  }
}
