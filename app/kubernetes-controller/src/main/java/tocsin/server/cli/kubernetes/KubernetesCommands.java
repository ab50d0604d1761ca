package tocsin.server.cli.kubernetes;

import picocli.CommandLine;
import tocsin.server.cli.command.CommandGroup;
import tocsin.server.cli.command.CommandProvider;
import tocsin.server.cli.command.Globals;

/// Adds `tocsin kubernetes` to the command line.
public final class KubernetesCommands implements CommandProvider {
  @Override
  public String name() {
    return "kubernetes";
  }

  @Override
  public CommandLine create(Globals globals) {
    return new CommandLine(new CommandGroup())
        .addSubcommand(new Sync(globals))
        .addSubcommand(new Check(globals))
        .addSubcommand(new Convert(globals))
        .addSubcommand(new SyncRules(globals));
  }
}
