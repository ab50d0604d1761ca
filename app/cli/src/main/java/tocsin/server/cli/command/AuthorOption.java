package tocsin.server.cli.command;

import picocli.CommandLine.Option;

/// The flag that names who runs a command, for the commands whose change is recorded.
public final class AuthorOption {
  @Option(
      names = {"-a", "--author"},
      description = "Name to record as the author.")
  String author = System.getProperty("user.name", "");

  /// The flag's value, or else the name of the system's user.
  public String name() {
    return author;
  }
}
