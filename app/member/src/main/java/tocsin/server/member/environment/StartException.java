package tocsin.server.member.environment;

import java.util.List;
import org.jspecify.annotations.Nullable;
import tocsin.yaml.Problems.Problem;

/// Start-up or a reload failed. The message is complete enough to show without a stack trace.
public final class StartException extends Exception {
  private static final long serialVersionUID = 1L;

  private final transient List<Problem> problems;

  /// Creates an exception with a message for operators.
  public StartException(String message) {
    this(message, null);
  }

  /// Creates an exception with a message and a cause.
  public StartException(String message, @Nullable Throwable cause) {
    this(message, List.of(Problem.of(message)), cause);
  }

  /// Creates an exception for errors in files.
  public StartException(String message, List<Problem> problems, @Nullable Throwable cause) {
    super(message, cause);
    this.problems = List.copyOf(problems);
  }

  /// The errors, with their files as far as they have any.
  public List<Problem> problems() {
    return problems;
  }
}
