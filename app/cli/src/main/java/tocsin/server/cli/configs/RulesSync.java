package tocsin.server.cli.configs;

import java.util.concurrent.Callable;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.command.Globals;
import tocsin.server.cli.output.Output;

/// `rules sync`: makes the stored groups equal to those of a folder.
@Command(
    name = "sync",
    description =
        "Store a folder of rule files on the server, and delete the groups that it lacks.")
public final class RulesSync implements Callable<Integer> {
  /// Each write waits for the disks of all members, so a few at once are faster.
  private static final int PARALLEL_WRITES = 4;

  private final Globals globals;

  @Mixin SyncPlan.Source source = new SyncPlan.Source();
  @Mixin ConfigClient.TenantFlag tenant = new ConfigClient.TenantFlag();

  public RulesSync(Globals globals) {
    this.globals = globals;
  }

  @Override
  public Integer call() {
    Output output = globals.format();
    var client = new ConfigClient(globals, tenant);
    SyncPlan plan = source.plan(globals, client);
    // Deletions come last, so that a rule that moves to another group is never absent.
    apply(client, plan.steps().stream().filter(step -> !step.after().isEmpty()));
    apply(client, plan.steps().stream().filter(step -> step.after().isEmpty()));
    if (globals.wantsJson()) {
      output.json(plan.json());
    } else {
      globals
          .streams()
          .out()
          .print(
              "%d created, %d updated, %d deleted, %d unchanged\n"
                  .formatted(
                      plan.count("create"),
                      plan.count("update"),
                      plan.count("delete"),
                      plan.unchanged()));
    }
    plan.noteOtherNamespaces(globals.streams().err());
    return 0;
  }

  private void apply(ConfigClient client, Stream<SyncPlan.Step> steps) {
    steps
        .gather(Gatherers.mapConcurrent(PARALLEL_WRITES, step -> apply(client, step)))
        .forEach(step -> {
          if (!globals.wantsJson()) {
            globals.streams().out().print(step.action() + "d " + step.name() + "\n");
          }
        });
  }

  private static SyncPlan.Step apply(ConfigClient client, SyncPlan.Step step) {
    try {
      if (step.after().isEmpty()) {
        client.delete(step.name());
      } else {
        client.put(step.name(), step.after());
      }
      return step;
    } catch (CommandException e) {
      throw new CommandException(
          "stopped, because "
              + step.name()
              + " could not be "
              + step.action()
              + "d: "
              + e.getMessage());
    }
  }
}
