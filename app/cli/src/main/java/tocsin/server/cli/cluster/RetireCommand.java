package tocsin.server.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import tocsin.server.cli.command.Globals;
import tocsin.server.cli.command.QueryString;
import tocsin.server.cli.command.TocsinApi;
import tocsin.server.responses.ProblemResponse;

/// `retire`: ends the alarm about something that is gone on purpose.
@Command(
    name = "retire",
    description = "End the alarm about a Prometheus, a member or rules that are gone on purpose.")
public final class RetireCommand implements Callable<Integer> {
  private final Globals globals;

  @Parameters(paramLabel = "ID", description = "The ID that the alarm and `tocsin problems` show.")
  private String id = "";

  public RetireCommand(Globals globals) {
    this.globals = globals;
  }

  @Override
  public Integer call() {
    JsonNode problem = globals.own().post("/problems/" + QueryString.encode(id) + "/retire");
    if (globals.wantsJson()) {
      globals.format().json(problem);
    } else {
      globals
          .streams()
          .out()
          .print(
              "Retired: "
                  + TocsinApi.read(problem, ProblemResponse.class).summary()
                  + "\n"
                  + "Its alarm will resolve. If it returns, Tocsin will watch it"
                  + " again.\n");
    }
    return 0;
  }
}
