package tocsin.server.cli.alert;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import tocsin.server.cli.command.Globals;
import tocsin.server.cli.command.QueryString;
import tocsin.server.cli.command.TocsinApi;
import tocsin.server.responses.NameResponse;

/// `resolve`: ends the alert of a sender that will not end it.
@Command(name = "resolve", description = "End an alert of an event sender.")
public final class ResolveCommand implements Callable<Integer> {
  private final Globals globals;

  @Parameters(
      paramLabel = "FINGERPRINT",
      description = "As the alert's page and `tocsin alert query -o json` show it.")
  private String fingerprint = "";

  public ResolveCommand(Globals globals) {
    this.globals = globals;
  }

  @Override
  public Integer call() {
    JsonNode alert = globals.own().post("/events/" + QueryString.encode(fingerprint) + "/resolve");
    if (globals.wantsJson()) {
      globals.format().json(alert);
    } else {
      globals
          .streams()
          .out()
          .print("Resolved: " + TocsinApi.read(alert, NameResponse.class).name() + "\n");
    }
    return 0;
  }
}
