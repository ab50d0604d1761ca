package tocsin.server.cli.command;

/// A subcommand failed for a reason that the user can act on.
public final class CommandException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public CommandException(String reason) {
    super(reason);
  }
}
