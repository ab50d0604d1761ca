package tocsin.server.log;

/// The minimum severity that is logged.
public enum LogLevel {
  /// Everything.
  DEBUG,
  /// Normal operation.
  INFO,
  /// Conditions that may need attention.
  WARN,
  /// Failures.
  ERROR
}
