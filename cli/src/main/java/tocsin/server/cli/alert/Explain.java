package tocsin.server.cli.alert;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import tocsin.labels.Matcher;
import tocsin.labels.MatcherText;
import tocsin.server.cli.command.Arguments;
import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.command.Globals;
import tocsin.server.cli.command.QueryString;
import tocsin.server.cli.output.Json;
import tocsin.server.cli.output.Output;
import tocsin.server.cli.output.Table;
import tocsin.server.cli.output.TerminalStream;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Map.Entry;
import java.util.Set;
import java.util.concurrent.Callable;

/// `explain`: how it stands with alerts on each of their ways to a receiver, and what happened.
@Command(name = "explain", description = "Say why somebody was, or was not, paged about alerts.")
public final class Explain implements Callable<Integer> {
    private static final String FINGERPRINT = "[0-9a-fA-F]{16}";

    /// More are no answer to a question about one.
    private static final int MOST = 20;

    private final Globals globals;

    @Option(
            names = {"-n", "--events"},
            defaultValue = "20",
            description = "How many of the newest events to show of each alert; 0 for none.")
    int events = 20;

    @Parameters(arity = "0..*", description = "A fingerprint, or matchers; all must match.")
    List<String> alerts = List.of();

    public Explain(Globals globals) {
        this.globals = globals;
    }

    @Override
    public Integer call() {
        if (alerts.isEmpty()) {
            throw new CommandException("expected a fingerprint, or matchers");
        }
        boolean isOne = alerts.size() == 1 && alerts.getFirst().matches(FINGERPRINT);
        Set<String> found = isOne ? Set.of(alerts.getFirst()) : matching();
        if (found.isEmpty()) {
            throw new CommandException("no alert that matches was heard of");
        }
        ArrayNode answers = Json.MAPPER.createArrayNode();
        found.stream()
                .limit(MOST)
                .forEach(id -> answers.add(globals.own().get("/explain?fingerprint=" + id)));
        PrintStream out = globals.streams().out();
        if (globals.wantsJson()) {
            out.print(answers + "\n");
            return 0;
        }
        for (JsonNode each : answers) {
            print(each, out);
        }
        if (found.size() > MOST) {
            out.print((found.size() - MOST) + " more match; name one more closely\n");
        }
        return 0;
    }

    /// The fingerprints of alerts that fire, then of all others that were heard of.
    private Set<String> matching() {
        var filters = new ArrayList<Entry<String, String>>();
        for (Matcher matcher : Arguments.matchers(alerts, globals.matchers())) {
            filters.add(Map.entry("filter", MatcherText.of(matcher)));
        }
        var found = new LinkedHashSet<String>();
        globals.api().alerts(filters).forEach(each -> found.add(each.path("fingerprint").asText()));
        globals.own()
                .get("/history/alerts" + QueryString.of(filters))
                .forEach(each -> found.add(each.asText()));
        return found;
    }

    private void print(JsonNode alert, PrintStream out) {
        Output output = globals.format();
        out.print(alert.path("fingerprint").asText() + "  " + alert.path("state").asText());
        if (alert.has("startsAt")) {
            boolean fires = alert.path("state").asText().equals("firing");
            out.print(" since " + output.date(alert, fires ? "startsAt" : "endsAt"));
            out.print("\n" + Output.labels(alert.path("labels")));
        }
        out.print("\n");
        for (JsonNode route : alert.path("routes")) {
            if (route.path("integrations").isEmpty()) {
                out.print(
                        "  %s: tells nobody, for it has no integrations\n"
                                .formatted(route.path("receiver").asText()));
            }
            for (JsonNode ear : route.path("integrations")) {
                out.print(
                        "  %s: %s\n"
                                .formatted(
                                        ear.path("integration").asText(),
                                        TerminalStream.oneLine(ear.path("why").asText())));
            }
        }
        List<JsonNode> history = new ArrayList<>();
        alert.path("history").forEach(history::add);
        if (events > 0 && !history.isEmpty()) {
            out.print("\n");
            var table = new Table("At", "Event", "Receiver", "Detail");
            for (JsonNode event :
                    history.subList(Math.max(0, history.size() - events), history.size())) {
                table.line(
                        output.date(event, "at"),
                        event.path("event").asText(),
                        event.path("receiver").asText(),
                        event.path("detail").asText());
            }
            table.print(out);
        }
        out.print("\n");
    }
}
