package tocsin.server.cli;

import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

import tocsin.server.cli.alert.AckCommands;
import tocsin.server.cli.alert.AlertAdd;
import tocsin.server.cli.alert.AlertQuery;
import tocsin.server.cli.alert.Explain;
import tocsin.server.cli.cluster.ClusterMembers;
import tocsin.server.cli.cluster.ClusterShow;
import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.command.CommandGroup;
import tocsin.server.cli.command.Globals;
import tocsin.server.cli.command.Streams;
import tocsin.server.cli.config.CheckConfig;
import tocsin.server.cli.config.CheckPrometheusConfig;
import tocsin.server.cli.config.CheckWebConfig;
import tocsin.server.cli.config.ConfigShow;
import tocsin.server.cli.config.RoutesShow;
import tocsin.server.cli.config.RoutesTest;
import tocsin.server.cli.config.TemplateRenderCommand;
import tocsin.server.cli.outbox.OutboxCommands;
import tocsin.server.cli.outbox.ReceiverCommands;
import tocsin.server.cli.query.InstantQuery;
import tocsin.server.cli.query.LabelsQuery;
import tocsin.server.cli.query.PromqlFormat;
import tocsin.server.cli.query.RangeQuery;
import tocsin.server.cli.query.SeriesQuery;
import tocsin.server.cli.rules.CheckRules;
import tocsin.server.cli.rules.Replay;
import tocsin.server.cli.rules.TestRules;
import tocsin.server.cli.silence.SilenceAdd;
import tocsin.server.cli.silence.SilenceExpire;
import tocsin.server.cli.silence.SilenceImport;
import tocsin.server.cli.silence.SilenceQuery;
import tocsin.server.cli.silence.SilenceUpdate;
import tocsin.server.cli.tsdb.CreateBlocks;
import tocsin.server.cli.tsdb.CreateRuleBlocks;

import java.io.InputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// Runs the client's verbs. Scripts know the tools of upstream by name, so `tocsin amtool …` and
/// `tocsin promtool …` also work, and call themselves so in errors.
public final class Cli {
    private static final Set<String> NAMES =
            Set.of(
                    "ack",
                    "alert",
                    "silence",
                    "check-config",
                    "config",
                    "cluster",
                    "check",
                    "test",
                    "replay",
                    "query",
                    "explain",
                    "outbox",
                    "receiver",
                    "template",
                    "promql",
                    "tsdb",
                    "amtool",
                    "promtool",
                    "help");

    private Cli() {}

    /// Whether an argument is one of the verbs.
    public static boolean has(String argument) {
        return NAMES.contains(argument);
    }

    /// Runs a verb of this process.
    ///
    /// @return the exit status
    public static int run(String... arguments) {
        var out = new PrintStream(System.out, false, StandardCharsets.UTF_8);
        var err = new PrintStream(System.err, true, StandardCharsets.UTF_8);
        int status = run(new Streams(System.in, out, err), ConfigDefaults.find(), arguments);
        out.flush();
        return status;
    }

    static int run(Streams streams, ConfigDefaults defaults, String... arguments) {
        String first = arguments[0];
        boolean alias = first.equals("amtool") || first.equals("promtool");
        String program = alias ? first : "tocsin";
        List<String> rest =
                alias ? List.of(arguments).subList(1, arguments.length) : List.of(arguments);
        var globals = new Globals(streams);
        CommandLine line = commandLine(program, globals, defaults);
        try (globals) {
            var given = DefaultCommands.complete(helped(rest), line).toArray(String[]::new);
            if (given.length == 0) {
                line.usage(streams.err());
                return 1;
            }
            return line.execute(given);
        } catch (CommandException e) {
            return fail(streams.err(), program, e);
        }
    }

    /// `help silence` is another way to say `silence --help`.
    private static List<String> helped(List<String> words) {
        if (words.isEmpty() || !words.getFirst().equals("help")) {
            return words;
        }
        var asked = new ArrayList<>(words.subList(1, words.size()));
        asked.add("--help");
        return asked;
    }

    private static CommandLine commandLine(
            String program, Globals globals, ConfigDefaults defaults) {
        var line = new CommandLine(globals).setCommandName(program);
        line.addSubcommand(
                "alert",
                new CommandLine(new CommandGroup())
                        .addSubcommand(new AlertQuery(globals))
                        .addSubcommand(new AlertAdd(globals)));
        line.addSubcommand(
                "silence",
                new CommandLine(new CommandGroup())
                        .addSubcommand(new SilenceQuery(globals))
                        .addSubcommand(new SilenceAdd(globals))
                        .addSubcommand(new SilenceExpire(globals))
                        .addSubcommand(new SilenceImport(globals))
                        .addSubcommand(new SilenceUpdate(globals)));
        line.addSubcommand(new CheckConfig(globals));
        line.addSubcommand(
                "config",
                new CommandLine(new CommandGroup())
                        .addSubcommand(new ConfigShow(globals))
                        .addSubcommand(
                                "routes",
                                new CommandLine(new CommandGroup())
                                        .addSubcommand(new RoutesShow(globals))
                                        .addSubcommand(new RoutesTest(globals))));
        line.addSubcommand(
                "cluster",
                new CommandLine(new CommandGroup())
                        .addSubcommand(new ClusterShow(globals))
                        .addSubcommand(new ClusterMembers(globals)));
        line.addSubcommand(new Explain(globals));
        line.addSubcommand("ack", AckCommands.all(globals));
        line.addSubcommand("outbox", OutboxCommands.all(globals));
        line.addSubcommand("receiver", ReceiverCommands.all(globals));
        line.addSubcommand(
                "template",
                new CommandLine(new CommandGroup())
                        .addSubcommand(new TemplateRenderCommand(globals)));
        line.addSubcommand(
                "check",
                new CommandLine(new CommandGroup())
                        .addSubcommand(new CheckPrometheusConfig(globals))
                        .addSubcommand(new CheckRules(globals))
                        .addSubcommand(new CheckWebConfig(globals)));
        line.addSubcommand(
                "test", new CommandLine(new CommandGroup()).addSubcommand(new TestRules(globals)));
        line.addSubcommand(new Replay(globals));
        line.addSubcommand(
                "query",
                new CommandLine(new CommandGroup())
                        .addSubcommand(new InstantQuery(globals))
                        .addSubcommand(new RangeQuery(globals))
                        .addSubcommand(new SeriesQuery(globals))
                        .addSubcommand(new LabelsQuery(globals)));
        line.addSubcommand(
                "tsdb",
                new CommandLine(new CommandGroup())
                        .addSubcommand(
                                "create-blocks-from",
                                new CommandLine(new CommandGroup())
                                        .addSubcommand(new CreateBlocks(globals))
                                        .addSubcommand(new CreateRuleBlocks(globals))));
        line.addSubcommand(
                "promql",
                new CommandLine(new CommandGroup()).addSubcommand(new PromqlFormat(globals)));
        return settled(line, program, globals, defaults);
    }

    /// The verbs and what each does, a line each.
    public static String list() {
        var none = new Streams(InputStream.nullInputStream(), System.out, System.err);
        return CommandList.of(
                commandLine("tocsin", new Globals(none), ConfigDefaults.of(List.of())));
    }

    /// As amtool's and promtool's, every verb tells of itself.
    private static void giveHelp(CommandLine line) {
        line.getCommandSpec()
                .mixinStandardHelpOptions(true)
                .versionProvider(new Globals.Versions());
        line.getSubcommands().values().forEach(Cli::giveHelp);
    }

    private static CommandLine settled(
            CommandLine line, String program, Globals globals, ConfigDefaults defaults) {
        PrintStream err = globals.streams().err();
        giveHelp(line);
        line.getHelpSectionMap()
                .put(
                        CommandLine.Model.UsageMessageSpec.SECTION_KEY_COMMAND_LIST,
                        _ -> CommandList.of(line));
        return line.setAbbreviatedOptionsAllowed(false)
                .setTrimQuotes(false)
                .setUnmatchedOptionsArePositionalParams(false)
                .setUsageHelpWidth(100)
                .setDefaultValueProvider(defaults)
                .setOut(new PrintWriter(globals.streams().out(), true, StandardCharsets.UTF_8))
                .setErr(new PrintWriter(err, true, StandardCharsets.UTF_8))
                .setParameterExceptionHandler((e, _) -> fail(err, program, reason(e)))
                .setExecutionExceptionHandler((e, _, _) -> {
                    if (e instanceof CommandException verb) {
                        return fail(err, program, verb);
                    }
                    throw e;
                });
    }

    private static int fail(PrintStream err, String program, CommandException e) {
        return fail(err, program, String.valueOf(e.getMessage()));
    }

    private static int fail(PrintStream err, String program, String reason) {
        err.print(program + ": error: " + reason + "\n");
        return 1;
    }

    private static String reason(ParameterException e) {
        if (e instanceof UnmatchedArgumentException unmatched) {
            String argument = unmatched.getUnmatched().getFirst();
            if (argument.startsWith("--")) {
                return "unknown long flag '" + argument.split("=", 2)[0] + "', try --help";
            }
            return argument.startsWith("-")
                    ? "unknown short flag '" + argument + "', try --help"
                    : "unexpected " + argument + ", try --help";
        }
        return e.getMessage() == null ? "wrong usage, try --help" : e.getMessage();
    }
}
