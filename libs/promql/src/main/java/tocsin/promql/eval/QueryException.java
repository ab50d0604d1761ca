package tocsin.promql.eval;

/// The evaluation of a query failed.
public final class QueryException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /// What kind of failure.
  public enum Kind {
    /// The query cannot be evaluated.
    EXECUTION,
    /// It took too long.
    TIMEOUT,
    /// The query was cancelled.
    CANCELED,
    /// The storage failed.
    STORAGE,
    /// Other queries hold the resources; a retry may succeed.
    BUSY
  }

  private final Kind kind;

  /// Creates an execution error.
  public QueryException(String message) {
    this(Kind.EXECUTION, message);
  }

  /// An error of a kind.
  public QueryException(Kind kind, String message) {
    super(message);
    this.kind = kind;
  }

  /// An error with its cause.
  public QueryException(Kind kind, String message, Throwable cause) {
    super(message, cause);
    this.kind = kind;
  }

  /// What kind of failure.
  public Kind kind() {
    return kind;
  }
}
