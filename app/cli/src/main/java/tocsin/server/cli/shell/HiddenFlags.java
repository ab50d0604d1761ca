package tocsin.server.cli.shell;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import picocli.CommandLine;

/// The flags that Alertmanager, amtool and promtool inherit from kingpin and omit from their help.
public final class HiddenFlags {
  private HiddenFlags() {}

  /// The output of the first hidden flag among the arguments, if there is one.
  ///
  /// @param program builds the command tree, which is too slow to do on every start
  public static Optional<String> output(List<String> arguments, Supplier<CommandLine> program) {
    for (int i = 0; i < arguments.size() && !arguments.get(i).equals("--"); i++) {
      String output =
          switch (arguments.get(i)) {
            case "--completion-bash" ->
                Completion.of(program.get(), arguments.subList(i + 1, arguments.size()));
            case "--completion-script-bash" ->
                Completion.bashScript(program.get().getCommandName());
            case "--completion-script-zsh" -> Completion.zshScript(program.get().getCommandName());
            case "--help-man" -> ManPage.of(program.get());
            case "--help-long" -> longHelp(CommandTree.find(program.get(), arguments));
            default -> null;
          };
      if (output != null) {
        return Optional.of(output);
      }
    }
    return Optional.empty();
  }

  private static String longHelp(CommandLine command) {
    return usage(command)
        + CommandTree.leaves(command).map(leaf -> "\n" + usage(leaf)).collect(Collectors.joining());
  }

  private static String usage(CommandLine command) {
    return command.getUsageMessage(CommandLine.Help.Ansi.OFF);
  }
}
