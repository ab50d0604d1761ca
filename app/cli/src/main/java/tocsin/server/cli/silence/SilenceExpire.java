package tocsin.server.cli.silence;

import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import tocsin.server.cli.command.AlertmanagerApi;
import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.command.Globals;

/// `silence expire`: ends silences.
@Command(name = "expire", description = "Expire silences.")
public final class SilenceExpire implements Callable<Integer> {
  private final Globals globals;

  @Parameters(arity = "0..*", description = "Ids.")
  List<String> ids = List.of();

  public SilenceExpire(Globals globals) {
    this.globals = globals;
  }

  @Override
  public Integer call() {
    if (ids.isEmpty()) {
      throw new CommandException("no silence IDs specified");
    }
    AlertmanagerApi api = globals.api();
    ids.forEach(api::expire);
    return 0;
  }
}
