package tocsin.server.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;

import picocli.CommandLine.Command;

import tocsin.server.cli.command.Globals;
import tocsin.server.cli.output.Output;
import tocsin.server.cli.output.Table;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;

/// `cluster members`: the replication state of each member.
@Command(name = "members", description = "Show replication lag and clock skew.")
public final class ClusterMembers implements Callable<Integer> {
    private final Globals globals;

    public ClusterMembers(Globals globals) {
        this.globals = globals;
    }

    @Override
    public Integer call() {
        JsonNode cluster = globals.own().get("/cluster");
        if (globals.wantsJson()) {
            globals.format().json(cluster);
            return 0;
        }
        List<JsonNode> maps = Output.list(cluster.path("maps"));
        var table = new Table("Name", "Address", "Clock", "Behind", "Waiting", "Differs");
        table.line(cluster.path("name").asText(), "(asked)", "", "", "", "");
        for (JsonNode member : Output.list(cluster.path("members"))) {
            table.line(line(member, maps));
        }
        var out = globals.streams().out();
        table.print(out);
        for (JsonNode peer : Output.list(cluster.path("unreachable"))) {
            out.print("\nUnreachable: " + peer.path("message").asText() + "\n");
        }
        maps.stream()
                .filter(map -> !map.path("durable").asBoolean(true))
                .forEach(map ->
                        out.print(
                                "\n%s cannot be written to disk: %s\n"
                                        .formatted(
                                                map.path("name").asText(),
                                                map.path("trouble").asText())));
        return 0;
    }

    private static String[] line(JsonNode member, List<JsonNode> maps) {
        String name = member.path("name").asText();
        double behind = 0;
        long waiting = 0;
        var differing = new ArrayList<String>();
        for (JsonNode map : maps) {
            for (JsonNode peer : Output.list(map.path("peers"))) {
                if (peer.path("name").asText().equals(name)) {
                    behind = Math.max(behind, peer.path("lagSeconds").asDouble());
                    waiting += peer.path("waiting").asLong();
                    if (!peer.path("inStep").asBoolean()) {
                        differing.add(map.path("name").asText());
                    }
                }
            }
        }
        return new String[] {
            name,
            member.path("address").asText(),
            String.format(Locale.ROOT, "%+.3fs", member.path("clockSkewSeconds").asDouble()),
            String.format(Locale.ROOT, "%.1fs", behind),
            Long.toString(waiting),
            differing.isEmpty() ? "-" : String.join(" ", differing)
        };
    }
}
