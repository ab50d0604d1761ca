package tocsin.server.cli.outbox;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Map.Entry;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tocsin.server.cli.command.CommandGroup;
import tocsin.server.cli.command.Globals;
import tocsin.server.cli.command.QueryString;
import tocsin.server.cli.command.TocsinApi;
import tocsin.server.cli.output.Table;
import tocsin.server.responses.OutboxCountResponse;
import tocsin.server.responses.OutboxEntryResponse;

/// `outbox`: manages undelivered notifications.
public final class OutboxCommands {
  private OutboxCommands() {}

  public static CommandLine all(Globals globals) {
    return new CommandLine(new CommandGroup())
        .addSubcommand(new Show(globals))
        .addSubcommand(new Retry(globals))
        .addSubcommand(new Drop(globals));
  }

  /// Selects outbox entries.
  static final class Selection {
    @Option(names = "--state", description = "Only entries in this state: pending or dead.")
    @Nullable String state;

    @Option(names = "--receiver", description = "Only entries for this receiver.")
    @Nullable String receiver;

    private String query() {
      var query = new ArrayList<Entry<String, String>>();
      if (state != null) {
        query.add(Map.entry("state", state));
      }
      if (receiver != null) {
        query.add(Map.entry("receiver", receiver));
      }
      return QueryString.of(query);
    }
  }

  /// `outbox show`.
  @Command(name = "show", description = "List undelivered notifications.")
  static final class Show implements Callable<Integer> {
    private final Globals globals;

    @CommandLine.Mixin private Selection selection = new Selection();

    Show(Globals globals) {
      this.globals = globals;
    }

    @Override
    public Integer call() {
      JsonNode entries = globals.own().get("/outbox" + selection.query());
      if (globals.wantsJson()) {
        globals.streams().out().print(entries + "\n");
        return 0;
      }
      var table =
          new Table(
              "ID",
              "State",
              "Receiver",
              "Since",
              "Attempts",
              "Firing",
              "Resolved",
              "Cause",
              "Group");
      for (OutboxEntryResponse entry : TocsinApi.readAll(entries, OutboxEntryResponse.class)) {
        table.values(
            entry.id(),
            entry.state(),
            place(entry.receiver(), entry.integration(), entry.index()),
            entry.since(),
            entry.attempts(),
            entry.firing(),
            entry.resolved(),
            entry.cause().lines().findFirst().orElse(""),
            entry.groupKey());
      }
      table.print(globals.streams().out());
      return 0;
    }
  }

  static String place(String receiver, String integration, int index) {
    return receiver + "/" + integration + "[" + index + "]";
  }

  /// `outbox retry`.
  @Command(name = "retry", description = "Retry notifications now, with a new deadline.")
  static final class Retry implements Callable<Integer> {
    private final Globals globals;

    @CommandLine.Mixin private Selection selection = new Selection();

    @Parameters(arity = "0..*", description = "Entry ids (default: all that match the flags).")
    private List<String> ids = List.of();

    Retry(Globals globals) {
      this.globals = globals;
    }

    @Override
    public Integer call() {
      int done = 0;
      if (ids.isEmpty()) {
        done = count(globals.own().post("/outbox/retry" + selection.query()));
      }
      for (String id : ids) {
        done += count(globals.own().post("/outbox/" + QueryString.encode(id) + "/retry"));
      }
      globals.streams().out().print(done + " retried\n");
      return 0;
    }
  }

  private static int count(JsonNode answer) {
    return TocsinApi.read(answer, OutboxCountResponse.class).entries();
  }

  /// `outbox drop`.
  @Command(name = "drop", description = "Discard queued notifications.")
  static final class Drop implements Callable<Integer> {
    private final Globals globals;

    @CommandLine.Mixin private Selection selection = new Selection();

    @Parameters(arity = "0..*", description = "Entry ids (default: all that match the flags).")
    private List<String> ids = List.of();

    Drop(Globals globals) {
      this.globals = globals;
    }

    @Override
    public Integer call() {
      int done = 0;
      if (ids.isEmpty()) {
        done = count(globals.own().delete("/outbox" + selection.query()));
      }
      for (String id : ids) {
        done += count(globals.own().delete("/outbox/" + QueryString.encode(id)));
      }
      globals.streams().out().print(done + " dropped\n");
      return 0;
    }
  }
}
