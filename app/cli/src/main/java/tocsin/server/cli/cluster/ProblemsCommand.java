package tocsin.server.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.PrintStream;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import tocsin.server.cli.command.Globals;
import tocsin.server.cli.command.TocsinApi;
import tocsin.server.responses.ProblemResponse;

/// `problems`: what is wrong now.
@Command(name = "problems", description = "List what is wrong now, and what to do about it.")
public final class ProblemsCommand implements Callable<Integer> {
  private final Globals globals;

  public ProblemsCommand(Globals globals) {
    this.globals = globals;
  }

  @Override
  public Integer call() {
    JsonNode response = globals.own().get("/problems");
    if (globals.wantsJson()) {
      globals.format().json(response);
      return 0;
    }
    List<ProblemResponse> problems = TocsinApi.readAll(response, ProblemResponse.class);
    PrintStream out = globals.streams().out();
    if (problems.isEmpty()) {
      out.print("No problems found\n");
    }
    for (ProblemResponse each : problems) {
      String team = each.team().map(name -> ", team " + name).orElse("");
      out.print(each.kind() + " (" + each.state() + team + ") since " + each.since() + "\n");
      out.print("  " + each.summary() + "\n  " + each.advice() + "\n");
      out.print("  See " + globals.server().url(each.manual()) + "\n");
    }
    return 0;
  }
}
