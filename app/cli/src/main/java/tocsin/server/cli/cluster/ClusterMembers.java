package tocsin.server.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import tocsin.server.cli.command.Globals;
import tocsin.server.cli.command.TocsinApi;
import tocsin.server.cli.output.Table;
import tocsin.server.responses.ClusterResponse;

/// `cluster members`: the replication state of each member.
@Command(name = "members", description = "Show replication lag and clock skew.")
public final class ClusterMembers implements Callable<Integer> {
  private final Globals globals;

  public ClusterMembers(Globals globals) {
    this.globals = globals;
  }

  @Override
  public Integer call() {
    JsonNode response = globals.own().get("/cluster");
    if (globals.wantsJson()) {
      globals.format().json(response);
      return 0;
    }
    ClusterResponse cluster = TocsinApi.read(response, ClusterResponse.class);

    var table = new Table("Name", "Address", "Clock", "Behind", "Waiting", "Differs");
    table.line(cluster.name(), "(asked)", "", "", "", "");
    for (ClusterResponse.Member member : cluster.members()) {
      table.line(line(member, cluster.maps()));
    }
    var out = globals.streams().out();
    table.print(out);
    for (ClusterResponse.Unreachable peer : cluster.unreachable()) {
      out.print("\nUnreachable: " + peer.message() + "\n");
    }
    cluster.maps().stream()
        .filter(map -> !map.error().isEmpty())
        .forEach(map ->
            out.print("\n%s cannot be written to disk: %s\n".formatted(map.name(), map.error())));
    return 0;
  }

  private static String[] line(ClusterResponse.Member member, List<ClusterResponse.MapState> maps) {
    String name = member.name();
    double behind = 0;
    long waiting = 0;
    var differing = new ArrayList<String>();
    for (ClusterResponse.MapState map : maps) {
      for (ClusterResponse.Peer peer : map.peers()) {
        if (peer.name().equals(name)) {
          behind = Math.max(behind, peer.lagSeconds());
          waiting += peer.waiting();
          if (!peer.inSync()) {
            differing.add(map.name());
          }
        }
      }
    }
    return new String[] {
      name,
      member.address(),
      String.format(Locale.ROOT, "%+.3fs", member.clockSkewSeconds()),
      String.format(Locale.ROOT, "%.1fs", behind),
      Long.toString(waiting),
      differing.isEmpty() ? "-" : String.join(" ", differing)
    };
  }
}
