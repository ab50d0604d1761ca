package tocsin.server.cli.command;

import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Pattern;
import tocsin.yaml.Problems;

/// One result of a check, whatever kind of file it is in.
///
/// @param line 0 if it concerns the whole file
/// @param code stable, for scripts
/// @param correction empty if none is known
public record Finding(
    String file, int line, Level level, String code, String message, String correction) {
  private static final Pattern QUOTED = Pattern.compile("\"(?:\\\\.|[^\"\\\\])*+\"");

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

  /// Tocsin's messages give the correction after their last semicolon. One between quotes is part
  /// of the user's text.
  public static Finding of(String file, int line, Level level, String code, String text) {
    int cut =
        QUOTED
            .matcher(text)
            .replaceAll(found -> "-".repeat(found.group().length()))
            .lastIndexOf("; ");
    return new Finding(
        file,
        line,
        level,
        code,
        cut < 0 ? text : text.substring(0, cut),
        cut < 0 ? "" : text.substring(cut + 2));
  }

  /// A problem that is in no one file is attributed to `mainFile`.
  public static Finding of(Level level, Problems.Problem problem, Path mainFile) {
    String file = problem.file().isEmpty() ? mainFile.toString() : problem.file();
    return of(file, problem.line(), level, level.code(), problem.text());
  }

  public static Finding of(Level level, Problems.Problem problem) {
    return of(level, problem, Path.of(""));
  }

  public Finding in(String otherFile) {
    return new Finding(otherFile, line, level, code, message, correction);
  }

  /// The message with its correction.
  public String text() {
    return correction.isEmpty() ? message : message + "; " + correction;
  }
}
