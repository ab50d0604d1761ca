package tocsin.server.cli.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tocsin.config.rules.RuleFiles;
import tocsin.config.settings.PerSource;
import tocsin.config.settings.Settings;
import tocsin.config.settings.Storages;
import tocsin.config.storages.StorageSyntax;
import tocsin.duration.DurationText;
import tocsin.history.EventStore;
import tocsin.http.Destinations;
import tocsin.http.Network;
import tocsin.oncall.OnCallConfig;
import tocsin.promql.eval.Engine;
import tocsin.promql.eval.EngineOptions;
import tocsin.promql.source.SeriesSource;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleSettings;
import tocsin.server.cli.command.ApiServer;
import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.command.CommandFiles;
import tocsin.server.cli.command.ConfigFiles;
import tocsin.server.cli.command.Globals;
import tocsin.server.files.FileDigests;
import tocsin.server.replay.Baseline;
import tocsin.server.replay.MovedGroups;
import tocsin.server.replay.Night;
import tocsin.server.replay.Recording;
import tocsin.server.replay.ReplayFormat;
import tocsin.server.replay.ReplayReport;
import tocsin.server.replay.ReplayRun;
import tocsin.server.replay.ReplayRun.Change;
import tocsin.server.replay.RuleChanges;
import tocsin.server.replay.TimeInput;
import tocsin.server.responses.ApiJson;
import tocsin.server.responses.ReplayReportResponse;
import tocsin.storage.local.DataFolder;
import tocsin.text.LogText;
import tocsin.version.Version;
import tocsin.yaml.Problems;

/// `replay`: runs rules and routing over stored samples, and compares two configurations.
@Command(
    name = "replay",
    mixinStandardHelpOptions = true,
    description = "Show which notifications a change to rules or routing would have caused.")
public final class Replay implements Callable<Integer> {
  private static final int INCOMPLETE = 3;
  private static final int UNSAFE = 4;

  /// With one of these, the replay runs here.
  private static final List<String> LOCAL_FLAGS =
      List.of(
          "--data", "--url", "--before.rules", "--before.config.file", "--before.tocsin.config");

  private static final Network.Limits STORAGE_LIMITS =
      new Network.Limits(Duration.ofSeconds(10), Duration.ofMinutes(5), 256 << 20);

  private final Globals globals;

  @Spec @Nullable CommandSpec spec;

  @Option(
      names = "--from",
      defaultValue = "7d",
      description =
          "Start time: RFC 3339, a local time, Unix seconds, or a duration before the end.")
  String from = "7d";

  @Option(names = "--to", description = "End time (default: now).")
  Optional<String> to = Optional.empty();

  @Option(
      names = "--data",
      defaultValue = "data",
      description = "Tocsin or Prometheus data directory; it may be in use.")
  Path data = Path.of("data");

  @Option(
      names = "--url",
      description = "Evaluate the rules on this server with Prometheus's query API.")
  Optional<String> url = Optional.empty();

  @Option(
      names = "--tocsin.config",
      description = "Take the storages, schedules and evaluation settings from this tocsin.yml.")
  Optional<Path> tocsinConfig = Optional.empty();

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
      names = "--before.tocsin.config",
      description = "Schedules and escalations to compare with.")
  Optional<Path> beforeTocsinConfig = Optional.empty();

  @Option(
      names = "--fail-on",
      description =
          "Exit with status 4 if a page is lost, or a part of the change was not evaluated; with"
              + " delayed, also if a page comes later.")
  Optional<String> failOn = Optional.empty();

  @Option(
      names = "--accept",
      paramLabel = "TEXT",
      description = "Pass in spite of --fail-on if this text has the code that the report names.")
  String accepted = "";

  @Parameters(
      arity = "0..1",
      paramLabel = "FOLDER",
      description = "With --alertmanager.url: replay the files that tocsin check finds here.")
  Optional<Path> folder = Optional.empty();

  @Option(
      names = "--base",
      paramLabel = "FOLDER",
      description = "A copy of the current folder before the change, which shows what has changed.")
  Optional<Path> base = Optional.empty();

  @Option(
      names = "--exclude",
      paramLabel = "GLOB",
      description = "Leave out the files and folders whose paths end like this; repeatable.")
  List<String> excluded = List.of();

  @Option(
      names = "--max-wait",
      defaultValue = "10m",
      description = "Cancel a replay on a member after this time.")
  String maxWait = "10m";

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

  @Option(names = "--format", defaultValue = "text", description = "text, markdown, json or html.")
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
    try {
      return run();
    } catch (CommandException | IllegalArgumentException e) {
      // It may quote the files.
      throw new CommandException(LogText.lines(String.valueOf(e.getMessage())));
    }
  }

  private int run() throws InterruptedException {
    if (!List.of("text", "markdown", "json", "html").contains(format)) {
      throw new CommandException("--format: expected text, markdown, json or html, got " + format);
    }
    if (globals.wantsJson() && !isGiven("--format")) {
      format = "json";
    }
    if (failOn.filter(kind -> !List.of("lost", "delayed").contains(kind)).isPresent()) {
      throw new CommandException("--fail-on: expected lost or delayed, got " + failOn.get());
    }
    boolean namesMember = Globals.isNamedIn(spec);
    checkSelection(namesMember);
    Instant end = to.map(text -> time("--to", text, Instant.now())).orElseGet(Instant::now);
    Instant start = time("--from", from, end);
    if (!start.isBefore(end)) {
      throw new CommandException("start time is not before end time");
    }
    if (namesMember) {
      Optional<String> local = LOCAL_FLAGS.stream().filter(this::isGiven).findFirst();
      if (local.isEmpty()) {
        return onMember(start, end);
      }
      globals
          .streams()
          .err()
          .print("Note: with " + local.get() + ", the replay runs here and not on the member.\n");
    }
    var client =
        new Network.Rules(
            Destinations.DEFAULT,
            STORAGE_LIMITS,
            "tocsin/" + Version.TOCSIN,
            System.getenv(),
            InstantSource.system());
    try (var network = new Network(client)) {
      return replay(start, end, ConfigFiles.settings(tocsinConfig), network);
    }
  }

  private void checkSelection(boolean namesMember) {
    if (folder.isPresent()) {
      Optional<String> other =
          Stream.concat(
                  LOCAL_FLAGS.stream(), Stream.of("--rules", "--config.file", "--tocsin.config"))
              .filter(this::isGiven)
              .findFirst();
      if (other.isPresent()) {
        throw new CommandException(other.get() + " cannot be used with a folder");
      }
      if (!namesMember) {
        throw new CommandException(
            "a folder is replayed on a member; name one with --alertmanager.url");
      }
    } else if (base.isPresent() || !excluded.isEmpty()) {
      throw new CommandException("--base and --exclude need a folder to replay");
    } else if (rules.isEmpty() && config.isEmpty() && !(namesMember && tocsinConfig.isPresent())) {
      throw new CommandException("expected --rules, --config.file or both, or a folder");
    }
    if (!accepted.isEmpty() && failOn.isEmpty()) {
      throw new CommandException("--accept needs --fail-on");
    }
  }

  private int onMember(Instant start, Instant end) throws InterruptedException {
    if (isGiven("--interval")) {
      throw new CommandException(
          "--interval cannot be used with --alertmanager.url, because the member has its own");
    }
    ChangedFiles files =
        folder
            .map(path -> ChangedFiles.in(path, excluded))
            .orElseGet(() -> ChangedFiles.named(config, tocsinConfig, rules));
    Optional<ChangedFiles> before = base.flatMap(this::filesBefore);
    if (files.isEmpty() && before.filter(each -> !each.isEmpty()).isEmpty()) {
      throw new CommandException("found no configuration or rule file in " + folder.orElseThrow());
    }
    ObjectNode request = files.request(before).put("compare", true);
    request.put("from", start.toString()).put("to", end.toString());
    request.put("night", night().hours()).put("timeZone", night().zoneName());
    var replay = MemberReplay.run(globals, request, length("--max-wait", maxWait));
    return conclude(
        replay::report,
        replay::render,
        replay.report().path("warnings").valueStream().map(JsonNode::asText).toList());
  }

  /// Empty if they are invalid, as before a change that repairs them, or if the folder is new.
  private Optional<ChangedFiles> filesBefore(Path copy) {
    if (!Files.isDirectory(copy)) {
      throw new CommandException("--base: " + copy + " is no folder");
    }
    Path here = Path.of("").toAbsolutePath();
    Path replayed = folder.orElseThrow().toAbsolutePath().normalize();
    try {
      return Optional.of(
          ChangedFiles.in(
              replayed.startsWith(here) ? copy.resolve(here.relativize(replayed)) : copy,
              excluded));
    } catch (CommandException e) {
      globals
          .streams()
          .err()
          .print(LogText.oneLine("Note: --base is not used: " + e.getMessage()) + "\n");
      return Optional.empty();
    }
  }

  /// Writes a report, and returns the exit status.
  private int conclude(
      Supplier<JsonNode> json, Function<ReplayFormat, String> rendered, List<String> warnings) {
    Optional<Objection> objection =
        failOn.flatMap(kind -> Objection.to(json.get(), kind.equals("delayed")));
    String text =
        switch (format) {
          case "json" -> LogText.lines(json.get().toPrettyString()) + "\n";
          case "html" -> rendered.apply(ReplayFormat.HTML);
          default ->
              rendered.apply(ReplayFormat.valueOf(format.toUpperCase(Locale.ROOT)))
                  + objection.map(each -> "\n" + each.advice(accepted) + "\n").orElse("");
        };
    file.ifPresentOrElse(
        path -> CommandFiles.write(path, text), () -> globals.streams().out().print(text));
    PrintStream err = globals.streams().err();
    if (objection.isPresent() && !objection.get().isAcceptedIn(accepted)) {
      err.print(
          objection.get().reason()
              + " To accept that, pass --accept="
              + objection.get().code()
              + "\n");
      return UNSAFE;
    }
    if (strict && !warnings.isEmpty()) {
      err.print("The replay is incomplete. " + LogText.oneLine(warnings.getFirst()) + "\n");
      return INCOMPLETE;
    }
    return 0;
  }

  private int replay(Instant start, Instant end, Settings own, Network network)
      throws InterruptedException {
    boolean compares =
        !beforeRules.isEmpty() || beforeConfig.isPresent() || beforeTocsinConfig.isPresent();
    if (failOn.isPresent() && (!compares || config.isEmpty())) {
      throw new CommandException(
          "--fail-on needs --config.file, and --alertmanager.url or a --before flag to compare"
              + " with");
    }
    if (compares && tocsinConfig.isPresent() && beforeTocsinConfig.isEmpty()) {
      globals
          .streams()
          .err()
          .print(
              "Note: without --before.tocsin.config, schedules and escalations are the same on both"
                  + " sides.\n");
    }
    Change changed = change(rules, config, own);
    for (PerSource entry : changed.perSource()) {
      if (changed.groups().stream()
          .noneMatch(group -> PerSource.first(List.of(entry), group).isPresent())) {
        globals
            .streams()
            .err()
            .print(
                "Note: the entry "
                    + entry.file()
                    + " of evaluation.per_source selects none of the replayed"
                    + " rule files.\n");
      }
    }
    if (!changed.onCall().schedules().isEmpty()) {
      globals
          .streams()
          .err()
          .print(
              "Note: only a replay on the server has the overrides and calendars of"
                  + " schedules.\n");
    }
    Optional<Baseline> baseline = compares ? Optional.of(baseline(changed, own)) : Optional.empty();
    Change original = baseline.map(Baseline::before).orElse(changed);
    Change tried =
        changed.with(
            new RuleChanges(original.groups(), changed.groups()).afterWithoutRemovedMetrics());
    var progress = new ProgressBar(globals.streams().err(), "replay");
    ReplayReport report =
        Baseline.report(
            input(start, end, original, tried, own, network), baseline, tried, progress::at);
    progress.done();
    int status =
        conclude(
            () -> ApiJson.MAPPER.valueToTree(ReplayReportResponse.of(report)),
            each -> each.render(report),
            report.after().warnings());
    // A failed query is only a warning of the report. A command that fails gets this advice anyway.
    if (status == 0) {
      globals.loginAdvice().forEach(globals.streams().err()::print);
    }
    return status;
  }

  private Baseline baseline(Change changed, Settings own) {
    Change read =
        change(
            beforeRules.isEmpty() ? rules : beforeRules,
            beforeConfig.or(() -> config),
            beforeTocsinConfig.isEmpty() ? own : ConfigFiles.settings(beforeTocsinConfig));
    FileDigests now = digests(config, tocsinConfig);
    FileDigests then =
        digests(beforeConfig.or(() -> config), beforeTocsinConfig.or(() -> tocsinConfig));
    return new Baseline(
        read.with(MovedGroups.aligned(read.groups(), changed.groups(), storages(own))),
        now.renamedSince(then),
        now.unevaluatedSince(then, false));
  }

  private static FileDigests digests(Optional<Path> routing, Optional<Path> settings) {
    return ChangedFiles.named(routing, settings, List.of()).digests();
  }

  private Instant time(String flag, String text, Instant end) {
    try {
      return TimeInput.parse(text, end, night().zone());
    } catch (IllegalArgumentException e) {
      throw new CommandException(flag + ": " + e.getMessage());
    }
  }

  /// `--url` replaces the storages of the file.
  private Storages storages(Settings own) {
    return url.map(
            address -> {
              var storage =
                  new Storages.Storage(
                      "url", globals.server(address).asStorage(), Optional.empty());
              return new Storages(List.of(storage), storage.name(), storage.name(), List.of());
            })
        .orElse(own.storages());
  }

  private SeriesSource onDisk(Storages storages, String name) {
    Path samples = data.resolve("samples");
    Path folder = Files.isDirectory(samples) ? samples : data;
    for (Storages.Storage storage : storages.all()) {
      if (storage.name().equals(name)
          && storage.source() instanceof Storages.Source.Folder(Path path)) {
        folder = path;
      }
    }
    try {
      return DataFolder.open(folder);
    } catch (IOException e) {
      throw new CommandException("cannot read " + folder + ": " + e.getMessage());
    }
  }

  private ReplayRun.Input input(
      Instant start, Instant end, Change original, Change changed, Settings own, Network network) {
    Storages storages = storages(own);
    // Rules on remote storages need no data directory, but a misspelt one is an error.
    if (!Files.isDirectory(data) && (isGiven("--data") || changed.groups().isEmpty())) {
      throw new CommandException("cannot read " + data + ": no such directory");
    }
    EngineOptions options =
        Features.promql(globals.features()).engineOptions(changed.settings()::interval);
    Engine.Limits limits = Engine.Limits.SERVER;
    try {
      return new ReplayRun.Input(
          new ReplayStorages(
                  storages,
                  name -> onDisk(storages, name),
                  Optional.empty(),
                  network,
                  options.parser(),
                  limits.evaluations(),
                  () -> url.map(globals::server).ifPresent(ApiServer::noteUnauthorized))
              .open(Stream.concat(original.groups().stream(), changed.groups().stream()).toList()),
          new Recording(
              EventStore.read(data.resolve("history")),
              Recording.alertNames(original.groups(), changed.groups()),
              url.isPresent()),
          start,
          end,
          night(),
          options,
          limits,
          System::nanoTime);
    } catch (IOException e) {
      throw new CommandException("cannot read " + data + ": " + e.getMessage());
    } catch (IllegalArgumentException e) {
      throw new CommandException("storages: " + e.getMessage());
    }
  }

  private boolean isGiven(String flag) {
    return spec != null && spec.commandLine().getParseResult().hasMatchedOption(flag);
  }

  private Night night() {
    try {
      return Night.parse(night, zone);
    } catch (IllegalArgumentException e) {
      throw new CommandException("--" + e.getMessage());
    }
  }

  private static Duration length(String flag, String text) {
    try {
      return DurationText.parse(text);
    } catch (IllegalArgumentException e) {
      throw new CommandException(flag + ": " + e.getMessage());
    }
  }

  private Change change(List<String> globs, Optional<Path> routing, Settings own) {
    var problems = new Problems();
    // The patterns in storage.groups expect absolute paths, as rule_files gives them.
    List<String> patterns =
        tocsinConfig.isEmpty()
            ? globs
            : globs.stream()
                .map(glob -> Path.of(glob).toAbsolutePath().normalize().toString())
                .toList();
    List<RuleGroupSpec> groups =
        RuleFiles.read(
            patterns,
            own.ruleVariables(),
            new StorageSyntax(
                RuleSyntax.of(Features.parser(globals.features())), storages(own), false),
            problems);
    if (!problems.isEmpty()) {
      throw new CommandException(problems.report().strip());
    }
    if (groups.isEmpty() && !globs.isEmpty()) {
      throw new CommandException("no rules in " + String.join(", ", globs));
    }
    RuleSettings defaults = RuleSettings.defaults("http://localhost");
    var settings =
        new RuleSettings(
            tocsinConfig.isEmpty() || isGiven("--interval")
                ? length("--interval", interval)
                : own.evaluation().interval(),
            own.evaluation().queryOffset(),
            own.evaluation().resendDelay(),
            defaults.externalUrl(),
            own.externalLabels(),
            defaults.operation());
    return new Change(
            storages(own).withDefaults(groups, settings),
            settings,
            routing.map(path -> ConfigFiles.read(path, ConfigFiles.text(path)).pipeline()),
            // Escalations are replayed for the sake of schedules, or to compare them.
            own.onCall().schedules().isEmpty() && beforeTocsinConfig.isEmpty()
                ? OnCallConfig.NONE
                : own.onCall(),
            List.of())
        .withWarnings(problems.recovered().stream().map(String::valueOf).toList())
        .withSources(own.perSource());
  }
}
