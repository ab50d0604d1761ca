package tocsin.server.cli.config;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import tocsin.server.cli.command.Globals;
import tocsin.server.cli.output.Output;
import tocsin.server.cli.output.Output.Style;

/// `config show`: the configuration that the server runs.
@Command(name = "show", description = "Show the running configuration.")
public final class ConfigShow implements Callable<Integer> {
  private final Globals globals;

  public ConfigShow(Globals globals) {
    this.globals = globals;
  }

  @Override
  public Integer call() {
    Output output = globals.format();
    JsonNode status = globals.api().status();
    if (output.style() == Style.JSON) {
      output.json(status);
    } else {
      output.out().print(status.path("config").path("original").asText() + "\n");
    }
    if (output.style() == Style.EXTENDED) {
      JsonNode build = status.path("versionInfo");
      build
          .properties()
          .forEach(
              each -> output.out().print(each.getKey() + ": " + each.getValue().asText() + "\n"));
      output.out().print("uptime: " + status.path("uptime").asText() + "\n");
    }
    return 0;
  }
}
