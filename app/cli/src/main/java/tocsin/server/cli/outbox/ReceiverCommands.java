package tocsin.server.cli.outbox;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tocsin.server.cli.command.CommandGroup;
import tocsin.server.cli.command.Globals;
import tocsin.server.cli.command.QueryString;
import tocsin.server.cli.command.TimeArgument;
import tocsin.server.cli.command.TocsinApi;
import tocsin.server.cli.output.Table;
import tocsin.server.responses.IntegrationResponse;
import tocsin.server.responses.ReceiverTestResponse;
import tocsin.server.responses.StepsResponse;

/// `receiver`: shows and tests receivers.
public final class ReceiverCommands {
  private ReceiverCommands() {}

  public static CommandLine all(Globals globals) {
    return new CommandLine(new CommandGroup())
        .addSubcommand(new Show(globals))
        .addSubcommand(new Test(globals));
  }

  /// `receiver show`.
  @Command(name = "show", description = "Show the health of each receiver.")
  static final class Show implements Callable<Integer> {
    private final Globals globals;

    Show(Globals globals) {
      this.globals = globals;
    }

    @Override
    public Integer call() {
      JsonNode receivers = globals.own().get("/receivers");
      if (globals.wantsJson()) {
        globals.streams().out().print(receivers + "\n");
        return 0;
      }
      var table =
          new Table(
              "Receiver", "Last success", "Failures", "Queued", "Pending", "Dead", "Last error");
      for (IntegrationResponse each : TocsinApi.readAll(receivers, IntegrationResponse.class)) {
        table.values(
            OutboxCommands.place(each.receiver(), each.integration(), each.index()),
            each.lastSuccess().map(Instant::toString).orElse("-"),
            each.failuresInARow(),
            each.queued(),
            each.pending(),
            each.dead(),
            each.lastError().flatMap(last -> last.error().lines().findFirst()).orElse(""));
      }
      table.print(globals.streams().out());
      return 0;
    }
  }

  /// `receiver test`.
  @Command(name = "test", description = "Send a test notification.")
  static final class Test implements Callable<Integer> {
    private final Globals globals;

    @Parameters(index = "0", description = "The receiver's name.")
    private String name = "";

    @Parameters(
        index = "1..*",
        arity = "0..*",
        description = "List only the steps for an alert with these labels, each as name=value.")
    private List<String> labels = List.of();

    @Option(
        names = "--at",
        paramLabel = "<time>",
        description = "List the steps at this time (default: now).")
    private Optional<String> at = Optional.empty();

    Test(Globals globals) {
      this.globals = globals;
    }

    @Override
    public Integer call() {
      var query = new ArrayList<>(List.of(Map.entry("name", name)));
      labels.forEach(label -> query.add(Map.entry("label", label)));
      at.map(text -> TimeArgument.parse(text, Instant.now(), ZoneId.systemDefault()))
          .ifPresent(time -> query.add(Map.entry("at", time.toString())));
      boolean isChosen = query.size() > 1;
      String path = "/receivers/steps" + QueryString.of(query);
      JsonNode chains = isChosen ? globals.own().get(path) : globals.own().optional(path);
      // The server waits for the outcome of each call and SMS.
      JsonNode tested =
          globals
              .own()
              .postSlow("/receivers/test?name=" + QueryString.encode(name), Duration.ofMinutes(3));
      List<StepsResponse.Step> steps =
          TocsinApi.readAll(chains, StepsResponse.class).stream()
              .flatMap(each -> each.steps().stream())
              .toList();
      if (tested.isEmpty() && steps.isEmpty()) {
        globals
            .streams()
            .out()
            .print(
                name
                    + " has no integrations"
                    + (isChosen ? " and no step for this alert" : "")
                    + ", so it sends nothing\n");
      }
      boolean allSucceeded = true;
      for (ReceiverTestResponse each : TocsinApi.readAll(tested, ReceiverTestResponse.class)) {
        allSucceeded &= each.outcome().equals("delivered");
        globals
            .streams()
            .out()
            .printf(
                "%s[%s]: %s in %.3fs: %s%n",
                each.integration(), each.index(), each.outcome(), each.seconds(), each.detail());
      }
      if (!steps.isEmpty()) {
        print(steps);
      }
      return allSucceeded ? 0 : 1;
    }

    /// A test must not wake whoever is on call, so steps are only listed.
    private void print(List<StepsResponse.Step> steps) {
      globals
          .streams()
          .out()
          .print(
              name
                  + " would escalate as follows "
                  + at.map(time -> "at " + time).orElse("now")
                  + ". Test these receivers by name"
                  + " to send to them.\n");
      var table = new Table("After", "Every", "Receiver", "Reason");
      for (StepsResponse.Step each : steps) {
        table.line(
            each.after(),
            each.every(),
            each.receiver() + (each.integrations().isEmpty() ? " (no integration)" : ""),
            each.reason());
      }
      table.print(globals.streams().out());
    }
  }
}
