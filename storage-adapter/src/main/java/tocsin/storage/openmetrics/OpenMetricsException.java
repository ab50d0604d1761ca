package tocsin.storage.openmetrics;

import java.io.IOException;

/// A syntax error in OpenMetrics text.
public final class OpenMetricsException extends IOException {
  private static final long serialVersionUID = 1L;

  /// Creates an error for a line.
  public OpenMetricsException(long line, String message) {
    super("line " + line + ": " + message);
  }
}
