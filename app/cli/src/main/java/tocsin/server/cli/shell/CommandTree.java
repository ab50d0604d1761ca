package tocsin.server.cli.shell;

import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/// Navigates commands without parsing, which would reject an incomplete command line.
final class CommandTree {
  private CommandTree() {}

  /// The innermost command that the words name.
  static CommandLine find(CommandLine root, List<String> words) {
    CommandLine command = root;
    String previous = "";
    for (String word : words) {
      if (!takesValue(command, previous)) {
        command = command.getSubcommands().getOrDefault(word, command);
      }
      previous = word;
    }
    return command;
  }

  static boolean takesValue(CommandLine command, String flag) {
    OptionSpec option = command.getCommandSpec().optionsMap().get(flag);
    return option != null && option.arity().min() > 0;
  }

  /// The runnable commands below this one, sorted by name.
  static Stream<CommandLine> leaves(CommandLine command) {
    return new TreeMap<>(command.getSubcommands())
        .values().stream()
            .flatMap(child -> child.getSubcommands().isEmpty() ? Stream.of(child) : leaves(child));
  }

  static Stream<OptionSpec> visibleOptions(CommandLine command) {
    return command.getCommandSpec().options().stream().filter(option -> !option.hidden());
  }
}
