package tocsin.server.cli.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Option;

import tocsin.reason.Reason;
import tocsin.rules.RuleSpec;
import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.command.Globals;
import tocsin.server.cli.output.Json;
import tocsin.server.cli.output.Output;
import tocsin.server.cli.output.TerminalStream;
import tocsin.server.explain.Cause;
import tocsin.server.rulecheck.AlertRouting;
import tocsin.server.rulecheck.Finding;
import tocsin.server.rulecheck.RuleChecker;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The part of `check rules` that asks a server: its flags, its findings and their output.
final class LiveCheck {
    @Option(
            names = "--url",
            description = "Also check against the live data of this Tocsin or Prometheus server.")
    @Nullable String url;

    @Option(
            names = "--config.file",
            description =
                    "With --url: the alertmanager.yml that routes the alerts (default: the"
                            + " server's).")
    @Nullable Path routingFile;

    @Option(
            names = "--ignore",
            description = "With --url: codes of findings to leave out, separated by commas.")
    String ignore = "";

    /// A valid rule file.
    record Source(String name, String text, List<RuleSpec> rules) {}

    private record Located(String file, RuleSpec rule, Finding finding) {}

    boolean isRequested() {
        if (url == null && (routingFile != null || !ignore.isEmpty())) {
            throw new CommandException("--config.file and --ignore need --url");
        }
        return url != null;
    }

    /// Prints the findings, and returns whether they fail the check.
    boolean fails(Globals globals, List<Source> sources, boolean warningsAreFatal) {
        Output output = globals.format();
        Set<Reason> ignored = IgnoreComments.parse("--ignore", ignore);
        var target = new PrometheusTarget(globals.server(Objects.requireNonNull(url)));
        Optional<AlertRouting> routing = RoutingSource.read(routingFile, globals, target);
        if (routing.isEmpty()) {
            globals.streams()
                    .err()
                    .print("Routing is not checked; give --config.file or --alertmanager.url\n");
        }
        List<RuleSpec> rules = sources.stream().flatMap(source -> source.rules().stream()).toList();
        var checker =
                new RuleChecker(
                        target,
                        routing,
                        rules.stream()
                                .filter(RuleSpec.Recording.class::isInstance)
                                .map(RuleSpec::name)
                                .collect(Collectors.toSet()));
        var found = new ArrayList<Located>();
        for (Source source : sources) {
            var comments = new IgnoreComments(source.name(), source.text(), source.rules());
            for (RuleSpec rule : source.rules()) {
                checker.check(rule).stream()
                        .filter(each ->
                                !ignored.contains(each.cause().reason())
                                        && !comments.ignores(rule, each.cause().reason()))
                        .forEach(each -> found.add(new Located(source.name(), rule, each)));
            }
        }
        int errors = (int) found.stream().filter(each -> each.finding().isError()).count();
        if (globals.wantsJson()) {
            output.json(json(found));
        } else {
            found.forEach(each ->
                    globals.streams().out().print(TerminalStream.oneLine(text(each)) + "\n"));
            globals.streams()
                    .out()
                    .print(
                            "Checked %s against live data: %s, %s\n"
                                    .formatted(
                                            count(rules.size(), "rule"),
                                            count(errors, "error"),
                                            count(found.size() - errors, "warning")));
        }
        return errors > 0 || (warningsAreFatal && !found.isEmpty());
    }

    private static String count(int number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }

    private static String text(Located each) {
        Cause cause = each.finding().cause();
        return "%s:%d: %s: %s: %s [%s]"
                .formatted(
                        each.file(),
                        each.rule().line(),
                        each.finding().severity(),
                        each.rule().name(),
                        cause.text(),
                        cause.reason().code());
    }

    private static JsonNode json(List<Located> found) {
        ArrayNode array = Json.MAPPER.createArrayNode();
        for (Located each : found) {
            array.addObject()
                    .put("file", each.file())
                    .put("line", each.rule().line())
                    .put("rule", each.rule().name())
                    .put("severity", each.finding().severity())
                    .put("code", each.finding().cause().reason().code())
                    .put("message", each.finding().cause().text());
        }
        return array;
    }
}
