package tocsin.config.alertmanager;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import tocsin.config.ConfigDocument;
import tocsin.config.ConfigSources;
import tocsin.config.OwnKeys;
import tocsin.config.RoutingFragment;
import tocsin.config.TimeIntervalReader;
import tocsin.config.lint.SpellingLint;
import tocsin.config.settings.MustacheFields;
import tocsin.config.settings.Scopes;
import tocsin.config.settings.TeamAccess;
import tocsin.http.Network;
import tocsin.inhibit.InhibitRule;
import tocsin.integration.Defaults;
import tocsin.integration.NotificationTemplates;
import tocsin.integration.RouteLabelWords;
import tocsin.integration.TemplateWording;
import tocsin.labels.MatcherParser;
import tocsin.metering.RequestMemory;
import tocsin.notify.Receiver;
import tocsin.outbox.DeliveryPolicies;
import tocsin.pipeline.PipelineConfig;
import tocsin.routing.Route;
import tocsin.template.Templates;
import tocsin.timeinterval.TimeInterval;
import tocsin.yaml.Fields;
import tocsin.yaml.Problems;
import tocsin.yaml.Problems.Problem;
import tocsin.yaml.YamlNode;
import tocsin.yaml.YamlReader;

/// Reads an `alertmanager.yml`.
public final class AlertmanagerFile {
  private final MatcherParser matchers;
  private final String externalUrl;
  private final Network network;
  private final Function<String, Optional<List<String>>> onCall;

  /// A loaded configuration.
  ///
  /// @param printed the configuration with defaults filled in and secrets redacted
  /// @param warnings likely mistakes that do not prevent loading
  /// @param wording the receivers' templates
  /// @param templates the patterns of the template files
  /// @param ownKeys the keys of the main file that only Tocsin has, sorted
  /// @param document with its includes, and without the values of variables that may be secrets
  /// @param fragments reads the routing of teams; present if this was read from a text
  public record Read(
      PipelineConfig pipeline,
      String printed,
      List<Problem> warnings,
      NotificationTemplates wording,
      List<String> templates,
      Optional<TracingSettings> tracing,
      List<EventOutput.Named> eventOutputs,
      ConfigSources sources,
      List<String> ownKeys,
      YamlNode document,
      Optional<TeamRoutesReader> fragments) {
    /// Copies the lists.
    public Read {
      warnings = List.copyOf(warnings);
      templates = List.copyOf(templates);
      eventOutputs = List.copyOf(eventOutputs);
      ownKeys = List.copyOf(ownKeys);
    }

    /// Returns a copy with the delivery policies of `tocsin.yml`.
    public Read with(DeliveryPolicies terms) {
      return with(pipeline.with(terms));
    }

    /// Returns a copy with other routes, receivers and inhibition rules.
    public Read with(PipelineConfig other) {
      return new Read(
          other,
          printed,
          warnings,
          wording,
          templates,
          tracing,
          eventOutputs,
          sources,
          ownKeys,
          document,
          fragments);
    }

    /// Returns a copy in which the tenants that a label names have groups of their own.
    public Read withTenants(String label) {
      return with(pipeline.withTenants(label));
    }

    /// Returns a copy with the routing of teams before its own routes. Its own inhibition rules no
    /// longer let one team's alerts mute another's.
    ///
    /// @throws IllegalArgumentException if two receivers have one name
    public Read withFragments(List<RoutingFragment> teams, Scopes scopes) {
      return teams.isEmpty() && !scopes.enabled() ? this : FragmentMerge.merge(this, teams, scopes);
    }
  }

  /// Creates a reader.
  ///
  /// @param externalUrl the base of links in notifications
  /// @param network shared by all HTTP clients
  public AlertmanagerFile(MatcherParser matchers, String externalUrl, Network network) {
    this(matchers, externalUrl, network, _ -> Optional.of(List.of()));
  }

  /// Creates a reader whose templates can ask who is on call.
  ///
  /// @param onCall who is on call for a schedule now; empty if it is unknown. It must not block
  public AlertmanagerFile(
      MatcherParser matchers,
      String externalUrl,
      Network network,
      Function<String, Optional<List<String>>> onCall) {
    this.onCall = onCall;
    this.matchers = matchers;
    this.externalUrl = externalUrl;
    this.network = network;
  }

  /// Parses a configuration. If it is invalid, problems are added and the result is empty.
  ///
  /// @param file the name for messages, and the base of relative paths
  public Optional<Read> read(Path file, String text, Problems problems) {
    return read(file, text, MustacheFields.NONE, problems);
  }

  /// Parses a configuration after applying Mustache overrides to its receivers.
  public Optional<Read> read(Path file, String text, MustacheFields mustache, Problems problems) {
    return read(file, text, mustache, Optional.empty(), problems);
  }

  /// Parses a configuration that an API client sent. It may use files and environment variables
  /// only as the running configuration does, so that the client cannot read them through it.
  public Optional<Read> readSubmitted(
      Path file, String text, ConfigSources running, Problems problems) {
    return read(file, text, MustacheFields.NONE, Optional.of(running), problems);
  }

  private Optional<Read> read(
      Path file,
      String text,
      MustacheFields mustache,
      Optional<ConfigSources> limit,
      Problems problems) {
    int before = problems.all().size();
    Optional<ConfigDocument> document = document(file, text, limit, problems);
    boolean parsed = problems.all().size() == before;
    if (parsed && document.isEmpty()) {
      problems.add(new Problem(file.toString(), 0, "", "no route provided in config"));
    }
    Optional<Read> read =
        parsed
            ? document.flatMap(found -> build(file, found, mustache, problems))
            : Optional.empty();
    document.map(ConfigDocument::redaction).ifPresent(problems::redact);
    return read;
  }

  private Optional<ConfigDocument> document(
      Path file, String text, Optional<ConfigSources> limit, Problems problems) {
    return YamlReader.read(file.toString(), text, problems)
        .map(top -> ConfigDocument.of(file, top, network.rules().environment(), limit, problems));
  }

  private Optional<Read> build(
      Path file, ConfigDocument document, MustacheFields mustache, Problems problems) {
    Fields fields = Fields.of(mustache.over(document.expanded()), problems);
    Path folder = file.toAbsolutePath().getParent();
    Path base = folder == null ? Path.of("") : folder;
    Optional<TracingSettings> tracing = fields.fields("tracing").flatMap(TracingReader::read);
    List<EventOutput.Named> eventOutputs =
        fields.fields("event_recorder").map(new EventRecorderReader(base)::read).orElse(List.of());
    Optional<Templates> templates = new TemplateReader(network.rules().clock()).read(fields, base);
    if (templates.isEmpty()) {
      return Optional.empty();
    }
    SpellingLint.check(fields.node(), problems);
    var warnings = new ArrayList<>(TemplateTexts.check(fields.node(), templates.get(), problems));
    var wording = new TemplateWording(new OnCallTemplates(templates.get(), onCall), externalUrl);
    Optional<PipelineConfig> pipeline = pipeline(fields, base, wording);
    pipeline.ifPresent(found -> warnings.addAll(RouteReader.warnings(found)));
    warnings.addAll(problems.warnings());
    warnings.replaceAll(warning -> warning.rewritten(document.redaction()));
    if (!problems.isEmpty()) {
      return Optional.empty();
    }
    return pipeline.map(found ->
        new Read(
            found,
            ConfigPrinter.print(document.printable(), matchers),
            warnings,
            wording,
            templateGlobs(file, fields),
            tracing,
            eventOutputs,
            document.sources(),
            List.copyOf(OwnKeys.in(document.written())),
            document.printable(),
            Optional.of(
                new TeamRoutesReader(
                    matchers, network, base, fields.node(), wording, TeamAccess.NONE))));
  }

  /// The patterns of the included files and templates that a text names, even if it has errors.
  public List<String> watchedGlobs(Path file, String text) {
    var ignored = new Problems();
    var globs = new ArrayList<String>();
    try (var _ = RequestMemory.temporary()) {
      document(file, text, Optional.empty(), ignored)
          .ifPresent(document -> {
            globs.addAll(document.sources().includes());
            globs.addAll(templateGlobs(file, Fields.of(document.expanded(), ignored)));
          });
    }
    return globs;
  }

  private static List<String> templateGlobs(Path file, Fields top) {
    return top.texts("templates").stream()
        .map(glob -> file.toAbsolutePath().resolveSibling(glob).toString())
        .toList();
  }

  private Optional<PipelineConfig> pipeline(Fields fields, Path folder, TemplateWording wording) {
    Problems problems = fields.problems();
    Defaults defaults = GlobalReader.read(fields, folder, network, wording);
    Map<String, List<TimeInterval>> intervals = TimeIntervalReader.read(fields);
    List<Receiver> receivers = new ReceiverReader(defaults, fields).read(fields);
    List<InhibitRule> inhibitRules = new InhibitReader(matchers).read(fields);
    var routes = new RouteReader(matchers, names(receivers), intervals, network.rules().clock());
    Optional<Route> route = routes.read(fields);
    fields.done("the configuration");
    if (route.isEmpty() || !problems.isEmpty()) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          new PipelineConfig(
              route.get(),
              receivers,
              inhibitRules,
              intervals,
              fields
                  .fields("global")
                  .flatMap(global -> global.duration("resolve_timeout"))
                  .orElse(PipelineConfig.RESOLVE_TIMEOUT),
              new RouteLabelWords(wording)));
    } catch (IllegalArgumentException e) {
      problems.add(fields.node(), String.valueOf(e.getMessage()));
      return Optional.empty();
    }
  }

  private static Set<String> names(List<Receiver> receivers) {
    return receivers.stream().map(Receiver::name).collect(Collectors.toSet());
  }
}
