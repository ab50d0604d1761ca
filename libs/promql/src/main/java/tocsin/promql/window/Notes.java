package tocsin.promql.window;

/// Receives a function's annotations and adds the position in the query.
public interface Notes {
  /// A warning.
  void warn(String message);

  /// An info annotation.
  void info(String message);

  /// A warning with an occurrence count.
  void warnCounted(String message);
}
