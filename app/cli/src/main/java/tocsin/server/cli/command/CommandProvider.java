package tocsin.server.cli.command;

import picocli.CommandLine;

/// A subcommand of a module that builds on this one. It is loaded as a service.
public interface CommandProvider {
  /// The word after `tocsin`.
  String name();

  CommandLine create(Globals globals);
}
