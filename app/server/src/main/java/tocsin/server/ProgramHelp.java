package tocsin.server;

import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

import tocsin.server.cli.Cli;
import tocsin.server.cli.CommandList;
import tocsin.server.cli.shell.HiddenFlags;
import tocsin.server.flags.CommandLineReader;

import java.util.List;
import java.util.Optional;

/// Combines the server's flags and the subcommands, which have separate parsers, for completion,
/// the help and the manual page.
final class ProgramHelp {
    private ProgramHelp() {}

    /// The output of a hidden flag, if the arguments contain one.
    static Optional<String> output(String... arguments) {
        return HiddenFlags.output(List.of(arguments), () -> definition(arguments[0]));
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
                        .addOption(
                                OptionSpec.builder("--cluster")
                                        .description("Start three members.")
                                        .build());
        demo.usageMessage().description("Start a temporary member with example alerts.");
        CommandList.putFirst(program, "Flags of the server, which runs if no command is given");
        return program.addSubcommand("demo", demo);
    }
}
