package tocsin.server.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;

import picocli.CommandLine.Command;

import tocsin.server.cli.command.Globals;
import tocsin.server.cli.output.Table;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;

/// `sources`: the senders of samples.
@Command(name = "sources", description = "List the senders of samples, and their rule files.")
public final class SourcesCommand implements Callable<Integer> {
    private final Globals globals;

    public SourcesCommand(Globals globals) {
        this.globals = globals;
    }

    @Override
    public Integer call() {
        JsonNode report = globals.own().get("/sources");
        if (globals.wantsJson()) {
            globals.format().json(report);
            return 0;
        }
        for (JsonNode problem : report.path("problems")) {
            globals.streams().err().print("Warning: " + problem.path("detail").asText() + "\n");
        }
        var table = new Table("Source", "State", "Last sample", "Delay", "Series", "Rule files");
        for (JsonNode source : report.path("sources")) {
            table.line(
                    source.path("name").asText(),
                    source.path("state").asText(),
                    source.has("lastSampleAt")
                            ? Instant.parse(source.path("lastSampleAt").asText())
                                    .truncatedTo(ChronoUnit.SECONDS)
                                    .toString()
                            : "-",
                    source.has("delaySeconds") ? source.path("delaySeconds").asLong() + "s" : "-",
                    source.path("series").asText(),
                    source.path("ruleFiles")
                            .valueStream()
                            .map(JsonNode::asText)
                            .collect(Collectors.joining(" ")));
        }
        table.print(globals.streams().out());
        return 0;
    }
}
