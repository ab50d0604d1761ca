package tocsin.server.cli.config;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.command.Globals;
import tocsin.server.files.FileSchemas;

/// `schema`: prints the JSON Schema of a configuration file.
@Command(
    name = "schema",
    description = "Print the JSON Schema of a configuration file, for editors.")
public final class SchemaCommand implements Callable<Integer> {
  private final Globals globals;

  @Parameters(paramLabel = "FILE", description = "alertmanager or tocsin.")
  String name = "";

  public SchemaCommand(Globals globals) {
    this.globals = globals;
  }

  @Override
  public Integer call() {
    globals
        .streams()
        .out()
        .print(
            FileSchemas.of(name.replaceFirst("\\.ya?ml$", ""))
                .orElseThrow(
                    () -> new CommandException("expected alertmanager or tocsin, got " + name)));
    return 0;
  }
}
