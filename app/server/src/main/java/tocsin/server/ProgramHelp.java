package tocsin.server;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import tocsin.server.cli.Cli;
import tocsin.server.cli.CommandList;
import tocsin.server.cli.shell.HiddenFlags;
import tocsin.server.flags.CommandLineReader;

/// Combines the server's flags and the subcommands, which have separate parsers, for completion,
/// the help and the manual page.
final class ProgramHelp {
  private static final String FIRST_STEPS =
      """

      First steps:
        tocsin demo                             Try it with example alerts.
        tocsin check alertmanager.yml           Check your configuration.
        tocsin --config.file=alertmanager.yml   Run the server.
        tocsin explain ALERT                    See why an alert was or was not notified.
        tocsin problems                         See what is wrong, and what to do about it.

      The server's main flags:
      """;
  private static final String MANUAL =
      "\nThe server and the demo have the manual at http://127.0.0.1:9093/manual/\n";

  private ProgramHelp() {}

  /// The output of a hidden flag, if the arguments contain one.
  static Optional<String> output(String... arguments) {
    return HiddenFlags.output(List.of(arguments), () -> definitionFor(List.of(arguments)));
  }

  /// Completion runs at each press of the tab key. Once a subcommand has been typed, it needs
  /// neither the others nor the server's flags.
  private static CommandLine definitionFor(List<String> arguments) {
    String first = arguments.getFirst();
    boolean completesSubcommand =
        first.equals("--completion-bash") && arguments.size() > 1 && Cli.has(arguments.get(1));
    return completesSubcommand ? Cli.definition("tocsin", arguments.get(1)) : definition(first);
  }

  /// The output of `--help`.
  static String usage() {
    return definition("").getUsageMessage(CommandLine.Help.Ansi.OFF);
  }

  private static CommandLine definition(String first) {
    if (first.equals("amtool") || first.equals("promtool")) {
      return Cli.definition(first);
    }
    CommandLine program = CommandLineReader.definition();
    Cli.definition("tocsin").getSubcommands().forEach(program::addSubcommand);
    CommandSpec demo =
        CommandSpec.create()
            .addOption(OptionSpec.builder("--cluster").description("Start three members.").build());
    demo.usageMessage().description("Start a temporary member with example alerts.");
    arrange(program);
    return program.addSubcommand("demo", demo);
  }

  /// The first screen is for a new user, and the rest is for looking up.
  private static void arrange(CommandLine program) {
    UsageMessageSpec usage = program.getCommandSpec().usageMessage();
    usage
        .sectionMap()
        .put(
            UsageMessageSpec.SECTION_KEY_OPTION_LIST,
            help ->
                FIRST_STEPS
                    + help.optionListExcludingGroups(mainFlags(help))
                    + MANUAL
                    + CommandList.of(program)
                    + "\nThe other flags of the server:\n"
                    + help.optionListGroupSections());
    usage.sectionKeys(
        List.of(
            UsageMessageSpec.SECTION_KEY_SYNOPSIS_HEADING,
            UsageMessageSpec.SECTION_KEY_SYNOPSIS,
            UsageMessageSpec.SECTION_KEY_DESCRIPTION,
            UsageMessageSpec.SECTION_KEY_OPTION_LIST));
  }

  private static List<OptionSpec> mainFlags(CommandLine.Help help) {
    var flags = new ArrayList<>(help.commandSpec().options());
    help.optionSectionGroups().forEach(section -> flags.removeAll(section.options()));
    return flags;
  }
}
