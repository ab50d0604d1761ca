package tocsin.server.cli.command;

import picocli.CommandLine.Command;

/// A command that only groups subcommands, such as `silence`.
@Command(mixinStandardHelpOptions = true)
public final class CommandGroup {}
