package tocsin.server.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;

import picocli.CommandLine.Command;

import tocsin.server.cli.command.Globals;

import java.io.PrintStream;
import java.util.concurrent.Callable;

/// `problems`: what is wrong now.
@Command(name = "problems", description = "List what is wrong now, and what to do about it.")
public final class ProblemsCommand implements Callable<Integer> {
    private final Globals globals;

    public ProblemsCommand(Globals globals) {
        this.globals = globals;
    }

    @Override
    public Integer call() {
        JsonNode problems = globals.own().get("/problems");
        if (globals.wantsJson()) {
            globals.format().json(problems);
            return 0;
        }
        PrintStream out = globals.streams().out();
        if (problems.isEmpty()) {
            out.print("No problems found\n");
        }
        for (JsonNode each : problems) {
            String team = each.has("team") ? ", team " + each.path("team").asText() : "";
            out.print(
                    each.path("kind").asText()
                            + " ("
                            + each.path("state").asText()
                            + team
                            + ") since "
                            + each.path("since").asText()
                            + "\n");
            out.print(
                    "  "
                            + each.path("summary").asText()
                            + "\n  "
                            + each.path("advice").asText()
                            + "\n");
            out.print("  See " + globals.server().url(each.path("manual").asText()) + "\n");
        }
        return 0;
    }
}
