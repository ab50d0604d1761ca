package tocsin.server.cli.command;

import java.nio.file.Path;
import java.util.Locale;
import tocsin.yaml.Diagnostic;
import tocsin.yaml.Problems;

/// One result of a check, whatever kind of file it is in.
///
/// @param line 0 if it concerns the whole file
/// @param code stable, for scripts
/// @param correction empty if none is known
public record Finding(
    String file, int line, Level level, String code, String message, String correction) {

  /// From the most to the least severe.
  public enum Level {
    /// The file does not load.
    ERROR,
    /// It loads, and a part of it has no effect or will fail.
    WARNING,
    /// It is probably not what its author meant.
    ADVISORY;

    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }

    /// The code of the findings that have none of their own.
    public String code() {
      return switch (this) {
        case ERROR -> "invalid";
        case WARNING -> "ineffective";
        case ADVISORY -> "likely-mistake";
      };
    }
  }

  public static Finding of(String file, int line, Level level, String code, Diagnostic found) {
    return new Finding(file, line, level, code, found.message(), found.correction());
  }

  /// A problem that is in no one file is attributed to `mainFile`.
  public static Finding of(Level level, Problems.Problem problem, Path mainFile) {
    String file = problem.file().isEmpty() ? mainFile.toString() : problem.file();
    return of(file, problem.line(), level, level.code(), problem.withField());
  }

  public static Finding of(Level level, Problems.Problem problem) {
    return of(level, problem, Path.of(""));
  }

  public Finding in(String otherFile) {
    return new Finding(otherFile, line, level, code, message, correction);
  }

  /// The message with its correction.
  public String text() {
    return new Diagnostic(message, correction).text();
  }
}
