package tocsin.server.cli;

import static java.util.Map.entry;

import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.function.Function;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;
import tocsin.server.cli.alert.AckCommands;
import tocsin.server.cli.alert.AlertAdd;
import tocsin.server.cli.alert.AlertQuery;
import tocsin.server.cli.alert.Explain;
import tocsin.server.cli.alert.HistoryCommand;
import tocsin.server.cli.alert.NoiseCommand;
import tocsin.server.cli.alert.NoteCommand;
import tocsin.server.cli.alert.PageCommand;
import tocsin.server.cli.alert.ResolveCommand;
import tocsin.server.cli.backup.BackupCommand;
import tocsin.server.cli.backup.RestoreCommand;
import tocsin.server.cli.check.CheckFiles;
import tocsin.server.cli.cluster.ClusterMembers;
import tocsin.server.cli.cluster.ClusterShow;
import tocsin.server.cli.cluster.ProblemsCommand;
import tocsin.server.cli.cluster.RetireCommand;
import tocsin.server.cli.cluster.SourcesCommand;
import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.command.CommandGroup;
import tocsin.server.cli.command.CommandProvider;
import tocsin.server.cli.command.Globals;
import tocsin.server.cli.command.Streams;
import tocsin.server.cli.config.CheckConfig;
import tocsin.server.cli.config.CheckPrometheusConfig;
import tocsin.server.cli.config.CheckTeamRoutes;
import tocsin.server.cli.config.CheckWebConfig;
import tocsin.server.cli.config.ConfigShow;
import tocsin.server.cli.config.RoutesShow;
import tocsin.server.cli.config.RoutesTest;
import tocsin.server.cli.config.SchemaCommand;
import tocsin.server.cli.config.TemplateRenderCommand;
import tocsin.server.cli.configs.RulesDiff;
import tocsin.server.cli.configs.RulesSync;
import tocsin.server.cli.configs.VersionCommands;
import tocsin.server.cli.export.ExportCommand;
import tocsin.server.cli.oncall.OnCallCommands;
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
import tocsin.server.cli.shadow.ShadowReportCommand;
import tocsin.server.cli.shadow.ShadowRulesCommand;
import tocsin.server.cli.silence.PolicyShow;
import tocsin.server.cli.silence.RecurringAdd;
import tocsin.server.cli.silence.RecurringDelete;
import tocsin.server.cli.silence.RecurringQuery;
import tocsin.server.cli.silence.SilenceAdd;
import tocsin.server.cli.silence.SilenceExpire;
import tocsin.server.cli.silence.SilenceImport;
import tocsin.server.cli.silence.SilenceQuery;
import tocsin.server.cli.silence.SilenceUpdate;
import tocsin.server.cli.tsdb.CreateBlocks;
import tocsin.server.cli.tsdb.CreateRuleBlocks;

/// Runs the subcommands. Scripts know the tools of upstream by name, so `tocsin amtool …` and
/// `tocsin promtool …` also work, and call themselves so in errors.
public final class Cli {
  private static final Set<String> ALIASES = Set.of("amtool", "promtool");

  private static final Map<String, Function<Globals, Object>> BUILT_IN =
      Map.ofEntries(
          entry("ack", AckCommands::all),
          entry("alert", g -> group(new AlertQuery(g), new AlertAdd(g))),
          entry("backup", BackupCommand::new),
          entry(
              "check",
              g ->
                  group(
                      new CheckFiles(g),
                      new CheckPrometheusConfig(g),
                      new CheckRules(g),
                      new CheckTeamRoutes(g),
                      new CheckWebConfig(g))),
          entry("check-config", CheckConfig::new),
          entry("cluster", g -> group(new ClusterShow(g), new ClusterMembers(g))),
          entry("config", Cli::config),
          entry("explain", Explain::new),
          entry("export", ExportCommand::new),
          entry("history", HistoryCommand::new),
          entry("noise", NoiseCommand::new),
          entry("on-call", OnCallCommands::all),
          entry("outbox", OutboxCommands::all),
          entry("promql", g -> group(new PromqlFormat(g))),
          entry("query", Cli::query),
          entry("receiver", ReceiverCommands::all),
          entry(
              "recurring-silence",
              g -> group(new RecurringQuery(g), new RecurringAdd(g), new RecurringDelete(g))),
          entry("replay", Replay::new),
          entry("restore", RestoreCommand::new),
          entry("note", NoteCommand::new),
          entry("page", PageCommand::new),
          entry("resolve", ResolveCommand::new),
          entry("schema", SchemaCommand::new),
          entry("retire", RetireCommand::new),
          entry("rules", Cli::rules),
          entry("shadow", g -> group(new ShadowReportCommand(g), new ShadowRulesCommand(g))),
          entry("silence", Cli::silence),
          entry("silence-policy", PolicyShow::new),
          entry("sources", SourcesCommand::new),
          entry("problems", ProblemsCommand::new),
          entry("template", g -> group(new TemplateRenderCommand(g))),
          entry("test", g -> group(new TestRules(g))),
          entry("tsdb", Cli::tsdb));

  private static final Map<String, Function<Globals, Object>> SUBCOMMANDS = subcommands();

  private Cli() {}

  private static Map<String, Function<Globals, Object>> subcommands() {
    var all = new HashMap<>(BUILT_IN);
    for (CommandProvider provider :
        ServiceLoader.load(CommandProvider.class, Cli.class.getClassLoader())) {
      all.put(provider.name(), provider::create);
    }
    return Map.copyOf(all);
  }

  /// The first arguments that select a subcommand.
  public static Set<String> names() {
    var names = new HashSet<>(SUBCOMMANDS.keySet());
    names.addAll(ALIASES);
    names.add("help");
    return names;
  }

  /// Whether an argument is a subcommand.
  public static boolean has(String argument) {
    return names().contains(argument);
  }

  /// Runs a subcommand on the standard streams.
  ///
  /// @return the exit status
  public static int run(String... arguments) {
    var out = new PrintStream(System.out, false, StandardCharsets.UTF_8);
    var err = new PrintStream(System.err, true, StandardCharsets.UTF_8);
    int status =
        run(
            new Streams(System.in, out, err),
            ConfigDefaults.find(),
            Optional.of(Globals.LOCAL_URL),
            arguments);
    out.flush();
    return status;
  }

  /// Runs a subcommand without the user's configuration files, and discards its output.
  ///
  /// @return the exit status
  public static int runSilently(String... arguments) {
    var discard = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
    return runIsolated(new Streams(InputStream.nullInputStream(), discard, discard), arguments);
  }

  /// Runs a subcommand on these streams, without the user's configuration files.
  ///
  /// @return the exit status
  public static int runIsolated(Streams streams, String... arguments) {
    return run(streams, ConfigDefaults.of(List.of()), Optional.empty(), arguments);
  }

  static int run(
      Streams streams, ConfigDefaults defaults, Optional<String> localUrl, String... arguments) {
    String first = arguments[0];
    boolean alias = ALIASES.contains(first);
    String program = alias ? first : "tocsin";
    List<String> rest =
        alias ? List.of(arguments).subList(1, arguments.length) : List.of(arguments);
    // Upstream's tools have no default server.
    var globals = new Globals(streams, alias ? Optional.empty() : localUrl);
    CommandLine line =
        commandLine(program, globals, defaults, rest.isEmpty() ? "" : rest.getFirst());
    try (globals) {
      var given = DefaultCommands.complete(withHelpFlag(rest), line).toArray(String[]::new);
      if (given.length == 0) {
        line.usage(streams.err());
        return 1;
      }
      int status = line.execute(given);
      if (status != 0) {
        globals.loginAdvice().forEach(streams.err()::print);
      }
      return status;
    } catch (CommandException e) {
      return fail(streams.err(), program, e);
    }
  }

  /// Treats `help silence` as `silence --help`.
  private static List<String> withHelpFlag(List<String> words) {
    if (words.isEmpty() || !words.getFirst().equals("help")) {
      return words;
    }
    var asked = new ArrayList<>(words.subList(1, words.size()));
    asked.add("--help");
    return asked;
  }

  /// The parser. If `first` names a subcommand, the others are left out, because building them
  /// takes longer than most commands run.
  private static CommandLine commandLine(
      String program, Globals globals, ConfigDefaults defaults, String first) {
    var line = new CommandLine(globals).setCommandName(program);
    SUBCOMMANDS.forEach((name, create) -> {
      if (name.equals(first) || !SUBCOMMANDS.containsKey(first)) {
        line.addSubcommand(name, create.apply(globals));
      }
    });
    return settled(line, program, globals, defaults);
  }

  private static CommandLine config(Globals globals) {
    return VersionCommands.addForAlertmanager(group(new ConfigShow(globals)), globals)
        .addSubcommand("routes", group(new RoutesShow(globals), new RoutesTest(globals)));
  }

  private static CommandLine rules(Globals globals) {
    return VersionCommands.addForRules(
        group(new RulesDiff(globals), new RulesSync(globals)), globals);
  }

  private static CommandLine query(Globals globals) {
    return group(
        new InstantQuery(globals),
        new RangeQuery(globals),
        new SeriesQuery(globals),
        new LabelsQuery(globals));
  }

  private static CommandLine silence(Globals globals) {
    return group(
        new SilenceQuery(globals),
        new SilenceAdd(globals),
        new SilenceExpire(globals),
        new SilenceImport(globals),
        new SilenceUpdate(globals));
  }

  private static CommandLine tsdb(Globals globals) {
    return group()
        .addSubcommand(
            "create-blocks-from", group(new CreateBlocks(globals), new CreateRuleBlocks(globals)));
  }

  private static CommandLine group(Object... subcommands) {
    var group = new CommandLine(new CommandGroup());
    for (Object subcommand : subcommands) {
      group.addSubcommand(subcommand);
    }
    return group;
  }

  /// All subcommands with their flags, for help and completion.
  public static CommandLine definition(String program) {
    return definition(program, "");
  }

  /// The same, or only the subcommand `first` if there is one of that name.
  public static CommandLine definition(String program, String first) {
    var none = new Streams(InputStream.nullInputStream(), System.out, System.err);
    return commandLine(
        program, new Globals(none, Optional.empty()), ConfigDefaults.of(List.of()), first);
  }

  /// Adds `--help` and `--version` to every subcommand, as amtool and promtool do.
  private static void giveHelp(CommandLine line) {
    line.getCommandSpec().mixinStandardHelpOptions(true).versionProvider(new Globals.Versions());
    line.getSubcommands().values().forEach(Cli::giveHelp);
  }

  private static CommandLine settled(
      CommandLine line, String program, Globals globals, ConfigDefaults defaults) {
    PrintStream err = globals.streams().err();
    giveHelp(line);
    CommandList.putFirst(line);
    return line.setAbbreviatedOptionsAllowed(false)
        .setTrimQuotes(false)
        .setUnmatchedOptionsArePositionalParams(false)
        .setUsageHelpWidth(100)
        .setDefaultValueProvider(defaults)
        .setExecutionStrategy(parsed -> {
          OutputFlag.check(parsed, globals);
          return new CommandLine.RunLast().execute(parsed);
        })
        .setOut(new PrintWriter(globals.streams().out(), true, StandardCharsets.UTF_8))
        .setErr(new PrintWriter(err, true, StandardCharsets.UTF_8))
        .setParameterExceptionHandler((e, _) -> fail(err, program, reason(e)))
        .setExecutionExceptionHandler((e, _, _) -> {
          if (e instanceof CommandException failure) {
            return fail(err, program, failure);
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
      CommandLine command = e.getCommandLine();
      return UnknownArgument.describe(
          unmatched.getUnmatched().getFirst(),
          command.getCommandSpec(),
          command.getSubcommands().keySet());
    }
    return e.getMessage() == null ? "wrong usage, try --help" : e.getMessage();
  }
}
