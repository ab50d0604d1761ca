package tocsin.yaml;

import java.util.function.UnaryOperator;

/// What is wrong in a user's file, and what to do about it.
///
/// @param correction empty if none is known
public record Diagnostic(String message, String correction) {
  /// A diagnostic without a correction.
  public static Diagnostic of(String message) {
    return new Diagnostic(message, "");
  }

  /// The same with words before its message.
  public Diagnostic after(String prefix) {
    return new Diagnostic(prefix + message, correction);
  }

  /// The same with both parts rewritten.
  public Diagnostic rewritten(UnaryOperator<String> rewrite) {
    return new Diagnostic(rewrite.apply(message), rewrite.apply(correction));
  }

  /// The message with its correction.
  public String text() {
    return correction.isEmpty() ? message : message + "; " + correction;
  }
}
