package tocsin.text;

/// Makes users' text harmless in the log of a CI job, whose runner takes some lines for commands.
public final class LogText {
  private LogText() {}

  /// A text that stays on one line, and is no command even at the start of that line.
  public static String oneLine(String text) {
    return lines(text.replaceAll("\\R", "\\\\n"));
  }

  /// A text of which no line is a command. GitHub's begin with two colons, or have `##[` anywhere.
  public static String lines(String text) {
    return text.replaceAll("(?m)^(\\h*):(?=:)", "$1\\\\:").replace("##[", "## [");
  }
}
