package tocsin.server.cli.cluster;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import tocsin.server.cli.command.Globals;
import tocsin.server.cli.output.Output;

/// `cluster show`: the members.
@Command(name = "show", description = "View cluster status and peers.")
public final class ClusterShow implements Callable<Integer> {
  private final Globals globals;

  public ClusterShow(Globals globals) {
    this.globals = globals;
  }

  @Override
  public Integer call() {
    Output output = globals.format();
    output.cluster(globals.api().status().path("cluster"));
    return 0;
  }
}
