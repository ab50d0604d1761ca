package tocsin.storage.head;

import tocsin.reason.Reason;

/// A series was rejected because its labels are invalid or a limit is reached.

public final class RefusedSeriesException extends Exception {
  private static final long serialVersionUID = 1L;

  private final Reason reason;

  /// Creates an exception for invalid labels, with a message for the client.
  public RefusedSeriesException(String message) {
    this(Reason.SAMPLE_INVALID, message);
  }

  /// Creates an exception with a typed reason.
  public RefusedSeriesException(Reason reason, String message) {
    // A flood throws one for each series, so it has no stack trace.
    super(message, null, false, false);
    this.reason = reason;
  }

  /// Why the series was rejected.
  public Reason reason() {
    return reason;
  }
}
