package tocsin.server.cli.silence;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import tocsin.server.cli.command.Globals;
import tocsin.server.cli.command.TocsinApi;
import tocsin.server.cli.output.Table;
import tocsin.server.responses.RecurringSilenceResponse;

/// `recurring-silence query`.
@Command(name = "query", description = "List recurring silences.")
public final class RecurringQuery implements Callable<Integer> {
  private final Globals globals;

  public RecurringQuery(Globals globals) {
    this.globals = globals;
  }

  @Override
  public Integer call() {
    JsonNode all = globals.own().get("/recurring-silences");
    if (globals.wantsJson()) {
      globals.streams().out().print(all + "\n");
      return 0;
    }
    var table =
        new Table("Name", "Matchers", "Next Start", "Next End", "Source", "Created By", "Comment");
    for (RecurringSilenceResponse each : TocsinApi.readAll(all, RecurringSilenceResponse.class)) {
      Optional<RecurringSilenceResponse.Window> next = each.upcoming().stream().findFirst();
      table.line(
          each.name(),
          String.join(" ", each.matchers()),
          next.map(window -> window.startsAt().toString()).orElse("none"),
          next.map(window -> window.endsAt().toString()).orElse("none"),
          each.source(),
          each.createdBy(),
          each.comment());
    }
    table.print(globals.streams().out());
    return 0;
  }
}
