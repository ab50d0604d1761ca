package tocsin.server.cli;

import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine;
import tocsin.text.Spelling;

/// Inserts the default subcommand: `alert foo` means `alert query foo`. A new subcommand of such a
/// group would change the meaning of existing command lines, so it goes to the top level instead.
final class DefaultCommands {
  private static final Map<String, String> DEFAULTS =
      Map.of(
          "ack",
          "add",
          "alert",
          "query",
          "silence",
          "query",
          "recurring-silence",
          "query",
          "cluster",
          "show",
          "config",
          "show",
          "routes",
          "show",
          "on-call",
          "show",
          "outbox",
          "show",
          "receiver",
          "show");
  private static final Set<String> TAKING_A_VALUE =
      Set.of(
          "--date.format",
          "--alertmanager.url",
          "-o",
          "--output",
          "--timeout",
          "--http.config.file",
          "--enable-feature");

  private DefaultCommands() {}

  static List<String> complete(List<String> arguments, CommandLine root) {
    var given = new ArrayList<>(arguments);
    CommandLine at = root;
    int from = 0;
    while (true) {
      int next = bare(given, from);
      if (next < 0) {
        return given;
      }
      String word = given.get(next);
      CommandLine named = at.getSubcommands().get(word);
      if (named == null) {
        return given;
      }
      at = named;
      int below = bare(given, next + 1);
      String implied =
          meansFiles(at, below < 0 ? "" : given.get(below)) ? "files" : DEFAULTS.get(word);
      boolean explicit = below >= 0 && at.getSubcommands().containsKey(given.get(below));
      if (implied != null && !explicit && !at.getSubcommands().isEmpty() && !asksHelp(given)) {
        given.add(next + 1, implied);
        return given;
      }
      from = next + 1;
    }
  }

  /// Neither promtool's further checks nor a misspelt subcommand are taken for a file.
  private static boolean meansFiles(CommandLine command, String next) {
    return command.getCommandSpec().qualifiedName().equals("tocsin check")
        && (new File(next).exists()
            || Spelling.nearest(next, command.getSubcommands().keySet()).isEmpty());
  }

  private static boolean asksHelp(List<String> given) {
    return given.contains("--help") || given.contains("-h");
  }

  /// The first argument from here on that is neither a flag nor the value of a global one.
  private static int bare(List<String> given, int from) {
    for (int i = from; i < given.size(); i++) {
      String argument = given.get(i);
      if (TAKING_A_VALUE.contains(argument)) {
        i++;
      } else if (!argument.startsWith("-")) {
        return i;
      }
    }
    return -1;
  }
}
