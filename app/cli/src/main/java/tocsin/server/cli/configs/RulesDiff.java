package tocsin.server.cli.configs;

import java.io.PrintStream;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tocsin.server.cli.command.Globals;
import tocsin.server.cli.output.Output;

/// `rules diff`: prints what `rules sync` would change.
@Command(
    name = "diff",
    description = "Compare a folder of rule files with the groups that the server stores.")
public final class RulesDiff implements Callable<Integer> {
  private final Globals globals;

  @Mixin SyncPlan.Source source = new SyncPlan.Source();
  @Mixin ConfigClient.TenantFlag tenant = new ConfigClient.TenantFlag();

  @Option(names = "--check", description = "Exit with status 2 if there is a difference.")
  boolean check;

  public RulesDiff(Globals globals) {
    this.globals = globals;
  }

  @Override
  public Integer call() {
    Output output = globals.format();
    SyncPlan plan = source.plan(globals, new ConfigClient(globals, tenant));
    if (globals.wantsJson()) {
      output.json(plan.json());
    } else {
      PrintStream out = globals.streams().out();
      plan.steps().forEach(step -> out.print(step.difference()));
      out.print(
          "%d to create, %d to update, %d to delete, %d unchanged\n"
              .formatted(
                  plan.count("create"),
                  plan.count("update"),
                  plan.count("delete"),
                  plan.unchanged()));
    }
    plan.noteOtherNamespaces(globals.streams().err());
    return check && !plan.steps().isEmpty() ? 2 : 0;
  }
}
