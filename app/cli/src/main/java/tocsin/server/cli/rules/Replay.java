package tocsin.server.cli.rules;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import tocsin.config.RuleFiles;
import tocsin.duration.DurationText;
import tocsin.history.EventStore;
import tocsin.labels.Labels;
import tocsin.promql.eval.Engine;
import tocsin.promql.eval.EngineOptions;
import tocsin.promql.parse.ParserOptions;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleSettings;
import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.command.CommandFiles;
import tocsin.server.cli.command.ConfigFiles;
import tocsin.server.cli.command.Globals;
import tocsin.server.replay.Night;
import tocsin.server.replay.Recording;
import tocsin.server.replay.ReplayHtml;
import tocsin.server.replay.ReplayJson;
import tocsin.server.replay.ReplayReport;
import tocsin.server.replay.ReplayReport.Run;
import tocsin.server.replay.ReplayRun;
import tocsin.server.replay.ReplayRun.Change;
import tocsin.server.replay.ReplayText;
import tocsin.server.replay.TimeInput;
import tocsin.storage.local.DataFolder;
import tocsin.yaml.Problems;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;

/// `replay`: runs rules and routing over a data directory, and compares two configurations.
@Command(
        name = "replay",
        mixinStandardHelpOptions = true,
        description = "Show which notifications a change to rules or routing would have caused.")
public final class Replay implements Callable<Integer> {
    private static final int INCOMPLETE = 3;

    private final Globals globals;

    @Option(
            names = "--from",
            required = true,
            description =
                    "Start time: RFC 3339, a local time, Unix seconds, or a duration before"
                            + " the end, such as 7d.")
    String from = "";

    @Option(names = "--to", description = "End time (default: now).")
    Optional<String> to = Optional.empty();

    @Option(
            names = "--data",
            defaultValue = "data",
            description = "Tocsin or Prometheus data directory; it may be in use.")
    Path data = Path.of("data");

    @Option(names = "--rules", description = "Rule files, as globs; repeatable.")
    List<String> rules = List.of();

    @Option(names = "--config.file", description = "Alertmanager configuration to replay.")
    Optional<Path> config = Optional.empty();

    @Option(names = "--before.rules", description = "Rules to compare with; repeatable.")
    List<String> beforeRules = List.of();

    @Option(
            names = "--before.config.file",
            description = "Alertmanager configuration to compare with.")
    Optional<Path> beforeConfig = Optional.empty();

    @Option(
            names = "--night",
            defaultValue = "22:00-06:00",
            description = "Hours that count as night.")
    String night = "22:00-06:00";

    @Option(
            names = "--time-zone",
            defaultValue = "UTC",
            description = "Time zone of --night and of local times.")
    String zone = "UTC";

    @Option(names = "--interval", defaultValue = "1m", description = "Default evaluation interval.")
    String interval = "1m";

    @Option(names = "--format", defaultValue = "text", description = "text, json or html.")
    String format = "text";

    @Option(names = "--out", description = "Output file (default: standard output).")
    Optional<Path> file = Optional.empty();

    @Option(
            names = "--strict",
            description = "Exit with status 3 if a rule failed or data is missing.")
    boolean strict;

    public Replay(Globals globals) {
        this.globals = globals;
    }

    @Override
    public Integer call() throws InterruptedException {
        if (!List.of("text", "json", "html").contains(format)) {
            throw new CommandException("--format: expected text, json or html, got " + format);
        }
        if (rules.isEmpty() && config.isEmpty()) {
            throw new CommandException("expected --rules, --config.file or both");
        }
        Instant end = to.map(text -> time("--to", text, Instant.now())).orElseGet(Instant::now);
        Instant start = time("--from", from, end);
        if (!start.isBefore(end)) {
            throw new CommandException("start time is not before end time");
        }
        boolean compares = !beforeRules.isEmpty() || beforeConfig.isPresent();
        Change changed = change(rules, config);
        Change original =
                compares
                        ? change(
                                beforeRules.isEmpty() ? rules : beforeRules,
                                beforeConfig.or(() -> config))
                        : changed;
        ReplayRun.Input input =
                input(start, end, Recording.alertNames(original.groups(), changed.groups()));
        Optional<Run> before =
                compares ? Optional.of(run(input, original, "before")) : Optional.empty();
        var report =
                new ReplayReport(
                        start,
                        end,
                        input.night(),
                        run(input, changed, compares ? "after" : "replay"),
                        before);
        write(report);
        if (strict && !report.after().warnings().isEmpty()) {
            globals.streams()
                    .err()
                    .print(
                            "The replay is incomplete. "
                                    + report.after().warnings().getFirst()
                                    + "\n");
            return INCOMPLETE;
        }
        return 0;
    }

    private Instant time(String flag, String text, Instant end) {
        try {
            return TimeInput.parse(text, end, night().zone());
        } catch (IllegalArgumentException e) {
            throw new CommandException(flag + ": " + e.getMessage());
        }
    }

    private ReplayRun.Input input(Instant start, Instant end, Set<String> ruleNames) {
        Path samples = data.resolve("samples");
        Path folder = Files.isDirectory(samples) ? samples : data;
        var options =
                new EngineOptions(
                        ParserOptions.SERVER,
                        EngineOptions.SERVER.lookback(),
                        () -> length(interval),
                        false,
                        false,
                        false);
        try {
            return new ReplayRun.Input(
                    DataFolder.open(folder),
                    new Recording(EventStore.read(data.resolve("history")), ruleNames),
                    start,
                    end,
                    night(),
                    options,
                    Engine.Limits.SERVER,
                    System::nanoTime);
        } catch (IOException e) {
            throw new CommandException("cannot read " + folder + ": " + e.getMessage());
        }
    }

    private Night night() {
        try {
            return Night.parse(night, zone);
        } catch (IllegalArgumentException e) {
            throw new CommandException("--" + e.getMessage());
        }
    }

    private static Duration length(String text) {
        try {
            return DurationText.parse(text);
        } catch (IllegalArgumentException e) {
            throw new CommandException("--interval: " + e.getMessage());
        }
    }

    private Change change(List<String> globs, Optional<Path> routing) {
        var problems = new Problems();
        List<RuleGroupSpec> groups =
                RuleFiles.read(globs, RuleSyntax.of(ParserOptions.SERVER), problems);
        if (!problems.isEmpty()) {
            throw new CommandException(problems.report().strip());
        }
        if (groups.isEmpty() && !globs.isEmpty()) {
            throw new CommandException("no rules in " + String.join(", ", globs));
        }
        RuleSettings defaults = RuleSettings.defaults("http://localhost");
        var settings =
                new RuleSettings(
                        length(interval),
                        defaults.queryOffset(),
                        defaults.resendDelay(),
                        defaults.externalUrl(),
                        Labels.EMPTY,
                        defaults.operation());
        return new Change(
                groups,
                settings,
                routing.map(path -> ConfigFiles.read(path, ConfigFiles.text(path)).pipeline()));
    }

    private Run run(ReplayRun.Input input, Change change, String name) throws InterruptedException {
        var progress = new ProgressBar(globals.streams().err(), name);
        Run run = ReplayRun.run(input, change, progress::at);
        progress.done();
        return run;
    }

    private void write(ReplayReport report) {
        String text =
                switch (format) {
                    case "json" -> ReplayJson.of(report);
                    case "html" -> ReplayHtml.of(report);
                    default -> ReplayText.of(report);
                };
        if (file.isPresent()) {
            CommandFiles.write(file.get(), text);
        } else {
            PrintStream out = globals.streams().out();
            out.print(text);
        }
    }
}
