package tocsin.server.cli.rules;

import com.fasterxml.jackson.databind.JsonNode;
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
import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.command.CommandFiles;
import tocsin.server.cli.command.ConfigFiles;
import tocsin.server.cli.command.Globals;
import tocsin.server.replay.Night;
import tocsin.server.replay.PageChanges;
import tocsin.server.replay.Recording;
import tocsin.server.replay.ReplayFormat;
import tocsin.server.replay.ReplayReport;
import tocsin.server.replay.ReplayReport.Run;
import tocsin.server.replay.ReplayRun;
import tocsin.server.replay.ReplayRun.Change;
import tocsin.server.replay.TimeInput;
import tocsin.server.responses.ApiJson;
import tocsin.server.responses.ReplayReportResponse;
import tocsin.storage.local.DataFolder;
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
      description = "Exit with status 4 if a page is lost; with delayed, also if one comes later.")
  Optional<String> failOn = Optional.empty();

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
    if (!List.of("text", "markdown", "json", "html").contains(format)) {
      throw new CommandException("--format: expected text, markdown, json or html, got " + format);
    }
    if (globals.wantsJson() && !isGiven("--format")) {
      format = "json";
    }
    if (failOn.filter(kind -> !List.of("lost", "delayed").contains(kind)).isPresent()) {
      throw new CommandException("--fail-on: expected lost or delayed, got " + failOn.get());
    }
    if (rules.isEmpty() && config.isEmpty() && !(namesMember() && tocsinConfig.isPresent())) {
      throw new CommandException("expected --rules, --config.file or both");
    }
    Instant end = to.map(text -> time("--to", text, Instant.now())).orElseGet(Instant::now);
    Instant start = time("--from", from, end);
    if (!start.isBefore(end)) {
      throw new CommandException("start time is not before end time");
    }
    if (namesMember()) {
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

  /// An address in amtool's configuration file does not count, since it is meant for other
  /// commands.
  private boolean namesMember() {
    for (CommandSpec each = spec; each != null; each = each.parent()) {
      if (each.commandLine().getParseResult().hasMatchedOption("--alertmanager.url")) {
        return true;
      }
    }
    return false;
  }

  private int onMember(Instant start, Instant end) throws InterruptedException {
    if (isGiven("--interval")) {
      throw new CommandException(
          "--interval cannot be used with --alertmanager.url, because the member has its own");
    }
    var replay = MemberReplay.run(globals, start, end, night(), rules, config, tocsinConfig);
    write(replay::report, replay::render);
    return status(
        !replay.report().path("lost").isEmpty(),
        !replay.report().path("delayed").isEmpty(),
        replay.report().path("warnings").valueStream().map(JsonNode::asText).toList());
  }

  private int status(boolean loses, boolean delays, List<String> warnings) {
    if (failOn.filter(kind -> loses || (delays && kind.equals("delayed"))).isPresent()) {
      globals
          .streams()
          .err()
          .print("The change would " + (loses ? "lose" : "delay") + " a page.\n");
      return UNSAFE;
    }
    if (strict && !warnings.isEmpty()) {
      globals.streams().err().print("The replay is incomplete. " + warnings.getFirst() + "\n");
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
    Change original = compares ? original(changed, own) : changed;
    ReplayRun.Input input = input(start, end, original, changed, own, network);
    Optional<Run> before =
        compares ? Optional.of(run(input, original, "before")) : Optional.empty();
    var report =
        new ReplayReport(
            start, end, input.night(), run(input, changed, compares ? "after" : "replay"), before);
    write(
        () -> ApiJson.MAPPER.valueToTree(ReplayReportResponse.of(report)),
        each -> each.render(report));
    // A failed query is only a warning of the report, so the command itself does not fail.
    if (report.after().warnings().stream().anyMatch(each -> each.contains("status 401"))) {
      url.map(address -> globals.server(address).loginAdvice())
          .ifPresent(globals.streams().err()::print);
    }
    PageChanges pages = PageChanges.of(report);
    return status(!pages.lost().isEmpty(), !pages.delayed().isEmpty(), report.after().warnings());
  }

  private Change original(Change changed, Settings own) {
    Change read =
        change(
            beforeRules.isEmpty() ? rules : beforeRules,
            beforeConfig.or(() -> config),
            beforeTocsinConfig.isEmpty() ? own : ConfigFiles.settings(beforeTocsinConfig));
    return read.with(MovedGroups.aligned(read.groups(), changed.groups(), storages(own)));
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
                  network,
                  options.parser(),
                  limits.evaluations())
              .open(Stream.concat(original.groups().stream(), changed.groups().stream()).toList()),
          new Recording(
              EventStore.read(data.resolve("history")),
              Recording.alertNames(original.groups(), changed.groups())),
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

  private static Duration length(String text) {
    try {
      return DurationText.parse(text);
    } catch (IllegalArgumentException e) {
      throw new CommandException("--interval: " + e.getMessage());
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
                ? length(interval)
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
        .withWarnings(problems)
        .withSources(own.perSource());
  }

  private Run run(ReplayRun.Input input, Change change, String name) throws InterruptedException {
    var progress = new ProgressBar(globals.streams().err(), name);
    try {
      Run run = ReplayRun.run(input, change, progress::at);
      progress.done();
      return run;
    } catch (IllegalArgumentException e) {
      throw new CommandException(String.valueOf(e.getMessage()));
    }
  }

  private void write(Supplier<JsonNode> json, Function<ReplayFormat, String> rendered) {
    String text =
        format.equals("json")
            ? json.get().toPrettyString() + "\n"
            : rendered.apply(ReplayFormat.valueOf(format.toUpperCase(Locale.ROOT)));
    if (file.isPresent()) {
      CommandFiles.write(file.get(), text);
    } else {
      PrintStream out = globals.streams().out();
      out.print(text);
    }
  }
}
