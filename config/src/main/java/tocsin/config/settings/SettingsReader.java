package tocsin.config.settings;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tocsin.config.PositiveDuration;
import tocsin.config.rules.RuleVariables;
import tocsin.config.settings.Settings.Evaluation;
import tocsin.config.settings.Settings.Outgoing;
import tocsin.config.variables.Variables;
import tocsin.events.EventSender;
import tocsin.labels.LabelNames;
import tocsin.labels.Labels;
import tocsin.problem.ProblemSettings;
import tocsin.rules.Restoration;
import tocsin.rules.RuleSettings.Downtime;
import tocsin.rules.RuleSettings.Operation;
import tocsin.silence.SilenceSettings;
import tocsin.yaml.Fields;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlNode;

/// Reads the top level of `tocsin.yml` and its section `evaluation`.
final class SettingsReader {
  private static final int MAX_COUNT = 100_000;

  private SettingsReader() {}

  private static YamlNode withVariables(YamlNode top, Problems problems) {
    if (!(top instanceof YamlNode.Mapping sections)) {
      return top;
    }
    Variables.warnOfUnexpanded(sections.without("external_labels"), Variables.USE_A_FILE, problems);
    return sections
        .find("external_labels")
        .map(labels ->
            labels.mapScalars(label -> Variables.expandLabel(label, System.getenv(), problems)))
        .map(labels -> sections.with("external_labels", labels))
        .orElse(sections);
  }

  static Settings read(Path file, YamlNode document, Problems errors) {
    Fields top = Fields.of(withVariables(document, errors), errors);
    Path folder = Optional.ofNullable(file.toAbsolutePath().getParent()).orElse(Path.of("/"));
    List<String> globs =
        top.texts("rule_files").stream()
            .map(glob -> folder.resolve(glob).normalize().toString())
            .toList();
    List<String> ruleVariables = RuleVariables.names(top);
    Fields evaluation =
        top.fields("evaluation").orElse(Fields.of(Settings.DEFAULTS.document(), errors));
    List<PerSource> perSource = PerSource.read(evaluation, folder.normalize());
    var sourceTimeout = new SourceTimeout(evaluation.duration("source_timeout"));
    Duration catchUpWait = CatchUpWait.read(evaluation);
    Labels external = externalLabels(top);
    Duration selfScrape =
        top.fields("self_scrape")
            .map(SettingsReader::selfScrape)
            .orElse(Settings.DEFAULTS.selfScrape());
    OnCallReader onCall = OnCallReader.ofServer(top, folder);
    List<EventSender> eventSenders = EventSendersReader.read(top, folder);
    ProblemsSection problems = ProblemsSection.read(top, ProblemSettings.DEFAULT);
    OutboxReader.Read outbox = OutboxReader.read(top, onCall);
    var outgoing =
        new Outgoing(
            outbox.terms(),
            DestinationsReader.read(top),
            MustacheFields.read(top),
            new AlertingReader(folder).read(top),
            outbox.names().andThen(onCall::checkReceivers).andThen(problems.names()),
            onCall::checkIntervals);
    Storages storages = new StoragesReader(folder).read(top);
    Otlp otlp = OtlpReader.read(top);
    SilenceSettings silences =
        top.fields("silences").map(SilencesReader::read).orElse(SilenceSettings.DEFAULT);
    Optional<ShadowRules> shadowRules = new ShadowRulesReader(folder).read(top);
    Optional<Fields> teams = top.fields("scopes");
    TeamAccess access = teams.map(TeamAccess::read).orElse(TeamAccess.NONE);
    Scopes scopes = teams.map(new ScopesReader(folder)::read).orElse(Scopes.DEFAULT);
    top.done("tocsin.yml");
    return new Settings(
        globs,
        ruleVariables,
        evaluation(evaluation),
        perSource,
        sourceTimeout,
        catchUpWait,
        external,
        selfScrape,
        outgoing,
        onCall.config(Map.of()),
        eventSenders,
        problems.settings(),
        storages,
        otlp,
        silences,
        shadowRules,
        scopes,
        access,
        document);
  }

  private static Evaluation evaluation(Fields fields) {
    Evaluation defaults = Settings.DEFAULTS.evaluation();
    Duration interval = PositiveDuration.read(fields, "interval", defaults.interval());
    var read =
        new Evaluation(
            interval,
            fields.duration("query_offset").orElse(defaults.queryOffset()),
            fields.duration("resend_delay").orElse(defaults.resendDelay()),
            operation(fields),
            fields.bool("quarantine").orElse(false));
    fields.done("evaluation");
    return read;
  }

  private static Operation operation(Fields fields) {
    Operation defaults = Operation.DEFAULT;
    return new Operation(
        fields.parsed("downtime", SettingsReader::downtime).orElse(defaults.downtime()),
        catchUpIterations(fields),
        number(fields, "concurrency", defaults.concurrency()),
        fields.duration("input_wait").orElse(defaults.inputWait()),
        new Restoration(
            fields
                .duration("for_outage_tolerance")
                .orElse(defaults.restoration().outageTolerance()),
            fields.duration("for_grace_period").orElse(defaults.restoration().gracePeriod())),
        fields.duration("late_data_tolerance"),
        fields.duration("max_settle").orElse(defaults.maxSettle()));
  }

  private static int catchUpIterations(Fields fields) {
    fields.renamed("catch_up_slots", "catch_up_iterations");
    return number(fields, "catch_up_iterations", Operation.DEFAULT.maxCatchUp());
  }

  private static Downtime downtime(String word) {
    return switch (word) {
      case "recheck" -> Downtime.RECHECK;
      case "count" -> Downtime.COUNT;
      case "freeze" -> Downtime.FREEZE;
      default ->
          throw new IllegalArgumentException(
              "expected recheck, count or freeze, found \"" + word + "\"");
    };
  }

  private static int number(Fields fields, String key, int otherwise) {
    long number = fields.integer(key).orElse((long) otherwise);
    if (number < 0 || number > MAX_COUNT) {
      fields.problem(key, "expected a number from 0 to " + MAX_COUNT);
    }
    return Math.clamp(number, 0, MAX_COUNT);
  }

  private static Duration selfScrape(Fields fields) {
    Duration interval = fields.duration("interval").orElse(Settings.DEFAULTS.selfScrape());
    fields.done("self_scrape");
    return interval;
  }

  private static Labels externalLabels(Fields top) {
    var labels = top.textMap("external_labels");
    for (String name : labels.keySet()) {
      if (!LabelNames.isUtf8(name) || name.equals(Labels.METRIC_NAME)) {
        top.problem("external_labels", "\"" + name + "\" is not a valid label name");
      }
    }
    return Labels.of(labels);
  }
}
