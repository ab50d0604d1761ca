package tocsin.storage.head;

import tocsin.reason.Reason;

/// The result of appending a sample.

public enum AppendResult {
  /// Stored at the end of its series.
  STORED,
  /// Stored out of order.
  STORED_LATE,
  /// The same sample was there already.
  SAME,
  /// Older than the last of its series.
  OUT_OF_ORDER,
  /// Older than the head accepts.
  OUT_OF_BOUNDS,
  /// Older than the out-of-order window.
  TOO_OLD,
  /// The timestamp already has another value.
  DUPLICATE,
  /// Dropped without an error, because Tocsin's own rules write the same series.
  OVERRULED,
  /// The series was dropped meanwhile: look it up again.
  SERIES_GONE;

  /// Whether it has to be logged.
  public boolean isNew() {
    return this == STORED || this == STORED_LATE;
  }

  /// Whether the sample is there now.
  public boolean isStored() {
    return isNew() || this == SAME;
  }

  /// The typed reason, for a sample that was not stored.
  public Reason reason() {
    return switch (this) {
      case OUT_OF_ORDER, OUT_OF_BOUNDS, TOO_OLD -> Reason.SAMPLE_TOO_OLD;
      case DUPLICATE, OVERRULED -> Reason.SAMPLE_CONFLICT;
      case STORED, STORED_LATE, SAME, SERIES_GONE -> Reason.UNKNOWN;
    };
  }

  /// The message for the client; Prometheus's, where it has one.
  public String message() {
    return switch (this) {
      case STORED, STORED_LATE, SAME -> "stored";
      case OUT_OF_ORDER -> "out of order sample";
      case OUT_OF_BOUNDS -> "out of bounds";
      case TOO_OLD -> "too old sample";
      case DUPLICATE -> "duplicate sample for timestamp";
      case OVERRULED -> "the series is written by a rule";
      case SERIES_GONE -> "the series was dropped";
    };
  }
}
