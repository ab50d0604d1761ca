package tocsin.server.cli.silence;

import com.fasterxml.jackson.databind.JsonNode;

import picocli.CommandLine.Command;

import tocsin.server.cli.command.Globals;
import tocsin.server.cli.output.Table;

import java.util.concurrent.Callable;

/// `silence-policy`.
@Command(name = "silence-policy", description = "Show the silence policy and notices.")
public final class PolicyShow implements Callable<Integer> {
    private final Globals globals;

    public PolicyShow(Globals globals) {
        this.globals = globals;
    }

    @Override
    public Integer call() {
        JsonNode policy = globals.own().get("/silence-policy");
        if (globals.wantsJson()) {
            globals.streams().out().print(policy + "\n");
            return 0;
        }
        var table = new Table("Setting", "Value");
        table.line("policy.max_duration", policy.path("maxDuration").asText("none"));
        table.line("policy.comment_pattern", policy.path("commentPattern").asText("none"));
        table.line("policy.reject_match_all", policy.path("rejectMatchAll").asText());
        table.line("notices.created", policy.path("notifyCreated").asText());
        table.line("notices.expiring_within", policy.path("notifyExpiringWithin").asText("none"));
        table.print(globals.streams().out());
        return 0;
    }
}
