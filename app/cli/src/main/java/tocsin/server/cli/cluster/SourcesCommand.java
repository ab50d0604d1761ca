package tocsin.server.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import tocsin.server.cli.command.Globals;
import tocsin.server.cli.command.TocsinApi;
import tocsin.server.cli.output.Table;
import tocsin.server.responses.SourcesResponse;

/// `sources`: the senders of samples.
@Command(name = "sources", description = "List the senders of samples, and their rule files.")
public final class SourcesCommand implements Callable<Integer> {
  private final Globals globals;

  public SourcesCommand(Globals globals) {
    this.globals = globals;
  }

  @Override
  public Integer call() {
    JsonNode response = globals.own().get("/sources");
    if (globals.wantsJson()) {
      globals.format().json(response);
      return 0;
    }
    SourcesResponse report = TocsinApi.read(response, SourcesResponse.class);
    for (SourcesResponse.Problem problem : report.problems()) {
      globals.streams().err().print("Warning: " + problem.detail() + "\n");
    }
    var table = new Table("Source", "State", "Last sample", "Delay", "Series", "Rule files");
    for (SourcesResponse.Source source : report.sources()) {
      table.values(
          source.name(),
          source.state(),
          source
              .lastSampleAt()
              .map(at -> at.truncatedTo(ChronoUnit.SECONDS).toString())
              .orElse("-"),
          source.delaySeconds().map(delay -> delay.longValue() + "s").orElse("-"),
          source.series(),
          String.join(" ", source.ruleFiles()));
    }
    table.print(globals.streams().out());
    return 0;
  }
}
