package tocsin.server.cli;

import java.util.Collection;
import picocli.CommandLine.Model.CommandSpec;
import tocsin.text.Spelling;

/// Describes an argument that a parser did not expect, in kingpin's words and with a correction.
public final class UnknownArgument {
  private UnknownArgument() {}

  /// The message.
  ///
  /// @param command the one whose flags were expected
  /// @param subcommands the names that were expected
  public static String describe(
      String argument, CommandSpec command, Collection<String> subcommands) {
    if (argument.startsWith("--")) {
      String flag = argument.split("=", 2)[0];
      return "unknown long flag '" + flag + "'" + advice(flag, command.optionsMap().keySet());
    }
    if (argument.startsWith("-") && argument.length() > 1) {
      return "unknown short flag '" + argument.substring(0, 2) + "', try --help";
    }
    return "unexpected " + argument + advice(argument, subcommands);
  }

  private static String advice(String written, Collection<String> known) {
    return ", try --help"
        + Spelling.nearest(written, known)
            .filter(word -> !word.equals(written))
            .map(word -> "\nDid you mean '" + word + "'?")
            .orElse("");
  }
}
