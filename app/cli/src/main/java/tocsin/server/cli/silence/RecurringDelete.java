package tocsin.server.cli.silence;

import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import tocsin.server.cli.command.Globals;
import tocsin.server.cli.command.QueryString;

/// `recurring-silence delete`.
@Command(name = "delete", description = "Delete recurring silences and expire their occurrences.")
public final class RecurringDelete implements Callable<Integer> {
  private final Globals globals;

  @Parameters(arity = "1..*", description = "Names.")
  List<String> names = List.of();

  public RecurringDelete(Globals globals) {
    this.globals = globals;
  }

  @Override
  public Integer call() {
    names.forEach(name -> globals.own().delete("/recurring-silences/" + QueryString.encode(name)));
    return 0;
  }
}
