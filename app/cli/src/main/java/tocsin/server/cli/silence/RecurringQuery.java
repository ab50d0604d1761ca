package tocsin.server.cli.silence;

import com.fasterxml.jackson.databind.JsonNode;

import picocli.CommandLine.Command;

import tocsin.server.cli.command.Globals;
import tocsin.server.cli.output.Table;

import java.util.concurrent.Callable;
import java.util.stream.Collectors;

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
                new Table(
                        "Name",
                        "Matchers",
                        "Next Start",
                        "Next End",
                        "Source",
                        "Created By",
                        "Comment");
        for (JsonNode each : all) {
            table.line(
                    each.path("name").asText(),
                    each.path("matchers")
                            .valueStream()
                            .map(JsonNode::asText)
                            .collect(Collectors.joining(" ")),
                    each.at("/upcoming/0/startsAt").asText("none"),
                    each.at("/upcoming/0/endsAt").asText("none"),
                    each.path("source").asText(),
                    each.path("createdBy").asText(),
                    each.path("comment").asText());
        }
        table.print(globals.streams().out());
        return 0;
    }
}
