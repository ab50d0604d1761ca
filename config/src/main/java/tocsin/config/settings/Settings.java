package tocsin.config.settings;

import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import tocsin.alertmanagers.Alerting;
import tocsin.events.EventSender;
import tocsin.http.Destinations;
import tocsin.labels.Labels;
import tocsin.oncall.OnCallConfig;
import tocsin.outbox.DeliveryPolicies;
import tocsin.problem.ProblemSettings;
import tocsin.rules.RuleSettings.Operation;
import tocsin.silence.SilenceSettings;
import tocsin.yaml.Fields;
import tocsin.yaml.Lookups;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlNode;
import tocsin.yaml.YamlReader;

/// Every section of `tocsin.yml`, which has the settings that upstream's files lack.
///
/// @param ruleFiles file patterns
/// @param ruleVariables the environment variables that rule files get
/// @param selfScrape the interval for storing the member's own metrics; zero turns it off
/// @param outgoing the notification settings
/// @param onCall the escalation steps and the section `on_call`
/// @param storages the remote storages and their users
/// @param otlp the translation of OpenTelemetry metrics
/// @param document the parsed file, for the lines of keys
public record Settings(
    List<String> ruleFiles,
    List<String> ruleVariables,
    Evaluation evaluation,
    List<PerSource> perSource,
    SourceTimeout sourceTimeout,
    Duration catchUpWait,
    Labels externalLabels,
    Duration selfScrape,
    Outgoing outgoing,
    OnCallConfig onCall,
    List<EventSender> eventSenders,
    ProblemSettings problems,
    Storages storages,
    Otlp otlp,
    SilenceSettings silences,
    Optional<ShadowRules> shadowRules,
    Scopes scopes,
    TeamAccess teamAccess,
    YamlNode document) {
  /// The settings without a file.
  public static final Settings DEFAULTS =
      new Settings(
          List.of(),
          List.of(),
          Evaluation.DEFAULT,
          List.of(),
          SourceTimeout.DEFAULT,
          CatchUpWait.DEFAULT,
          Labels.EMPTY,
          Duration.ofSeconds(15),
          Outgoing.DEFAULTS,
          OnCallConfig.NONE,
          List.of(),
          ProblemSettings.DEFAULT,
          Storages.NONE,
          Otlp.DEFAULT,
          SilenceSettings.DEFAULT,
          Optional.empty(),
          Scopes.DEFAULT,
          TeamAccess.NONE,
          new YamlNode.Mapping("", 0, "", new LinkedHashMap<>()));

  /// The notification settings.
  ///
  /// @param terms the delivery policies in `outbox`
  /// @param destinations the allowed addresses
  /// @param mustache overrides of receiver fields
  /// @param alerting external Alertmanagers
  /// @param names validates the receiver names in `outbox` and `on_call` against the defined ones
  /// @param intervals the same for the time intervals of steps
  public record Outgoing(
      DeliveryPolicies terms,
      Destinations destinations,
      MustacheFields mustache,
      Alerting alerting,
      Consumer<Set<String>> names,
      Consumer<Set<String>> intervals) {
    /// The defaults.
    public static final Outgoing DEFAULTS =
        new Outgoing(
            DeliveryPolicies.DEFAULT,
            Destinations.DEFAULT,
            MustacheFields.NONE,
            Alerting.NONE,
            _ -> {},
            _ -> {});
  }

  /// The `evaluation` section.
  ///
  /// @param interval the default for groups
  /// @param queryOffset the default for groups
  /// @param resendDelay the minimum time before a firing alert is sent again
  /// @param operation catch-up, concurrency and restoration settings
  /// @param quarantine whether the last valid version of an invalid rule file keeps running
  public record Evaluation(
      Duration interval,
      Duration queryOffset,
      Duration resendDelay,
      Operation operation,
      boolean quarantine) {
    static final Evaluation DEFAULT =
        new Evaluation(
            Duration.ofMinutes(1), Duration.ZERO, Duration.ofMinutes(1), Operation.DEFAULT, false);
  }

  /// Parses the file. The result must not be used if problems were added.
  ///
  /// @param file the name for messages, and the base of relative paths
  public static Settings read(Path file, String text, Problems problems) {
    return YamlReader.read(file.toString(), text, problems)
        .map(top -> SettingsReader.read(file, top, problems))
        .orElse(DEFAULTS);
  }

  /// Whether the file sets `evaluation.query_offset`, even to zero.
  public boolean setsQueryOffset() {
    return document instanceof YamlNode.Mapping top
        && top.find("evaluation").orElse(null) instanceof YamlNode.Mapping section
        && Fields.of(section, new Problems()).duration("query_offset").isPresent();
  }

  /// Returns a copy in which flags override the evaluation settings.
  public Settings with(UnaryOperator<Evaluation> flags) {
    return new Settings(
        ruleFiles,
        ruleVariables,
        flags.apply(evaluation),
        perSource,
        sourceTimeout,
        catchUpWait,
        externalLabels,
        selfScrape,
        outgoing,
        onCall,
        eventSenders,
        problems,
        storages,
        otlp,
        silences,
        shadowRules,
        scopes,
        teamAccess,
        document);
  }

  /// The top-level keys, as the reader asks for them.
  public static Set<String> sections() {
    var keys = new TreeSet<String>();
    var lookups =
        new Lookups() {
          @Override
          public void read(String path, String key, Shape shape) {
            if (path.isEmpty()) {
              keys.add(key);
            }
          }
        };
    var _ = read(Path.of("tocsin.yml"), "{}", new Problems(lookups));
    return keys;
  }
}
