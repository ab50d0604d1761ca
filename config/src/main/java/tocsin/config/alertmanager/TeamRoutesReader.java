package tocsin.config.alertmanager;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.config.RoutingFragment;
import tocsin.config.RoutingFragment.Source;
import tocsin.config.TimeIntervalReader;
import tocsin.config.ZeroValues;
import tocsin.config.settings.OnCallReader;
import tocsin.config.settings.OutboxReader;
import tocsin.config.settings.TeamAccess;
import tocsin.http.Network;
import tocsin.inhibit.InhibitRule;
import tocsin.integration.TemplateWording;
import tocsin.labels.Matcher;
import tocsin.labels.MatcherParser;
import tocsin.labels.Scope;
import tocsin.notify.Receiver;
import tocsin.oncall.OnCallConfig;
import tocsin.pipeline.PipelineConfig;
import tocsin.routing.Route;
import tocsin.routing.RouteSpec;
import tocsin.timeinterval.TimeInterval;
import tocsin.yaml.Fields;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlNode;
import tocsin.yaml.YamlReader;

/// Reads the routing of teams beside one `alertmanager.yml`. Teams are less trusted than that file:
/// they cannot use the server's files or variables, nor its AWS role or proxy unless they are
/// allowed to.
public final class TeamRoutesReader {
  private final MatcherParser matchers;
  private final Network network;
  private final Path folder;
  private final YamlNode base;
  private final TemplateWording baseWording;
  private final TeamAccess access;

  /// A team's routes, with its `on_call` and `outbox`.
  public record Read(RoutingFragment routing, OnCallConfig onCall) {}

  /// Creates a reader beside one `alertmanager.yml`.
  ///
  /// @param base the server's configuration
  public TeamRoutesReader(
      MatcherParser matchers,
      Network network,
      Path folder,
      YamlNode base,
      TemplateWording baseWording,
      TeamAccess access) {
    this.access = access;
    this.matchers = matchers;
    this.network = network;
    this.folder = folder;
    this.base = base;
    this.baseWording = baseWording;
  }

  /// A copy with another `scopes.allow`.
  public TeamRoutesReader allowing(TeamAccess other) {
    return new TeamRoutesReader(matchers, network, folder, base, baseWording, other);
  }

  /// The server's configuration, with its included files merged and its variables expanded.
  public YamlNode serverDocument() {
    return base;
  }

  /// Whether another reader lets a team use the same parts of the server's environment.
  public boolean allowsTheSame(TeamRoutesReader other, Optional<Scope> team) {
    return allowed(team).equals(other.allowed(team));
  }

  /// Whether a team's groups may have `source_tenants`.
  public boolean allowsSourceTenants(Optional<Scope> team) {
    return lists(access.sourceTenants(), team);
  }

  private UntrustedFields.Allowed allowed(Optional<Scope> team) {
    return new UntrustedFields.Allowed(lists(access.awsRole(), team), lists(access.proxy(), team));
  }

  private static boolean lists(Set<String> teams, Optional<Scope> team) {
    return teams.contains("*") || team.filter(own -> teams.containsAll(own.values())).isPresent();
  }

  /// Parses a fragment. If it is invalid, problems are added and the result is empty.
  ///
  /// @param templates the texts that the `templates` of a standalone fragment can name
  /// @param problems must be empty
  public Optional<Read> read(
      Source source, String text, Map<String, String> templates, Problems problems) {
    if (!source.standalone()) {
      return readInheriting(source, text, problems);
    }
    return parse(text, source, problems).flatMap(fields -> uploaded(source, fields, templates));
  }

  /// Parses a fragment that has the server's templates and `global` even if it is standalone.
  public Optional<Read> readInheriting(Source source, String text, Problems problems) {
    return parse(text, source, problems).flatMap(fields -> inheriting(source, fields));
  }

  private Optional<Fields> parse(String text, Source source, Problems problems) {
    Optional<YamlNode> top = YamlReader.read(source.file(), text, problems);
    if (top.isEmpty() && problems.isEmpty()) {
      problems.add(new Problems.Problem(source.file(), 0, "", "the configuration is empty"));
    }
    top.ifPresent(node -> UntrustedFields.check(node, allowed(source.scope()), problems));
    // Reading a receiver can open the files that it names.
    if (top.isEmpty() || !problems.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(Fields.of(ZeroValues.apply(top.get(), problems), problems));
  }

  private Optional<Read> uploaded(Source source, Fields fields, Map<String, String> templates) {
    String tenant = source.scope().flatMap(Scope::onlyValue).orElse("anonymous");
    return new TemplateReader(network.rules().clock())
        .readUploaded(fields, templates, tenant)
        .map(own -> OnCallTemplates.ofTeam(baseWording, source.prefix(), Optional.of(own)))
        .flatMap(wording ->
            read(
                source,
                fields,
                wording,
                new ReceiverReader(
                    GlobalReader.read(fields, folder, network(source), wording), fields),
                fields));
  }

  private Optional<Read> inheriting(Source source, Fields fields) {
    TemplateWording wording =
        OnCallTemplates.ofTeam(baseWording, source.prefix(), Optional.empty());
    Fields server = Fields.of(base, new Problems());
    Fields withoutCredentials = Fields.of(UntrustedFields.withoutCredentials(base), new Problems());
    var defaults =
        new TeamDefaults(
            GlobalReader.read(server, folder, network(source), wording),
            GlobalReader.read(withoutCredentials, folder, network(source), wording));
    return read(source, fields, wording, new ReceiverReader(defaults::read, server), server);
  }

  /// What replaces the server's routing comes from an administrator.
  private Network network(Source source) {
    return source.standalone() && source.scope().isEmpty() ? network : network.forTeams();
  }

  /// @param withGlobal the configuration whose `global` applies
  private Optional<Read> read(
      Source source,
      Fields fields,
      TemplateWording wording,
      ReceiverReader receiverReader,
      Fields withGlobal) {
    TemplateTexts.check(fields.node(), wording.templates(), fields.problems())
        .forEach(fields.problems()::warn);
    Map<String, List<TimeInterval>> intervals = TimeIntervalReader.read(fields);
    List<Receiver> receivers = receiverReader.read(fields);
    List<InhibitRule> inhibitions = new InhibitReader(matchers).read(fields);
    Set<String> names = receivers.stream().map(Receiver::name).collect(Collectors.toSet());
    var routes = new RouteReader(matchers, names, intervals, network.rules().clock());
    Optional<RouteSpec> route =
        source.standalone() ? routes.read(fields).map(Route::spec) : routes.readSubtree(fields);
    Optional<Duration> resolveTimeout =
        source.standalone() ? Optional.of(resolveTimeout(withGlobal)) : Optional.empty();
    OnCallConfig onCall =
        source.standalone() ? OnCallConfig.NONE : onCall(source, fields, names, intervals.keySet());
    fields.done(source.standalone() ? "an uploaded configuration" : "a team's routes");
    if (!fields.problems().isEmpty()) {
      return Optional.empty();
    }
    var named = new HashMap<String, List<TimeInterval>>();
    intervals.forEach((name, interval) -> named.put(source.prefix() + name, interval));
    return Optional.of(
        new Read(
            new RoutingFragment(
                source,
                route.map(top -> confined(source, top, true)),
                receivers.stream()
                    .map(each ->
                        new Receiver(
                            source.prefix() + each.name(), each.labels(), each.integrations()))
                    .toList(),
                inhibitions.stream().map(rule -> confined(source, rule)).toList(),
                named,
                wording,
                ConfigPrinter.print(fields.node(), matchers),
                resolveTimeout),
            onCall));
  }

  /// Parses the `on_call` and `outbox` that are stored beside a standalone fragment.
  public Optional<OnCallConfig> readOnCall(
      RoutingFragment routing, String file, String text, Problems problems) {
    var source = new Source(file, routing.source().prefix(), routing.source().scope(), false);
    Set<String> names =
        routing.receivers().stream()
            .map(each -> each.name().substring(source.prefix().length()))
            .collect(Collectors.toSet());
    Optional<Fields> fields = parse(text, source, problems);
    Set<String> intervals =
        routing.timeIntervals().keySet().stream()
            .map(name -> name.substring(source.prefix().length()))
            .collect(Collectors.toSet());
    Optional<OnCallConfig> onCall = fields.map(top -> onCall(source, top, names, intervals));
    fields.ifPresent(top -> top.done("an on-call configuration"));
    return problems.isEmpty() ? onCall : Optional.empty();
  }

  private static OnCallConfig onCall(
      Source source, Fields top, Set<String> names, Set<String> intervals) {
    OnCallReader reader = OnCallReader.ofTeam(top, source);
    reader.checkReceivers(names);
    var policies = OutboxReader.readTeam(top, reader, source.prefix(), names);
    reader.checkIntervals(intervals);
    return reader.config(policies);
  }

  private static Duration resolveTimeout(Fields top) {
    return top.fields("global")
        .flatMap(global -> global.duration("resolve_timeout"))
        .orElse(PipelineConfig.RESOLVE_TIMEOUT);
  }

  private static RouteSpec confined(Source source, RouteSpec route, boolean isTop) {
    return new RouteSpec(
        route.receiver().map(name -> source.prefix() + name),
        isTop ? confined(source, route.matchers()) : route.matchers(),
        isTop ? !source.standalone() : route.continues(),
        route.groupBy(),
        route.groupWait(),
        route.groupInterval(),
        route.repeatInterval(),
        route.muteTimeIntervals().stream().map(name -> source.prefix() + name).toList(),
        route.activeTimeIntervals().stream().map(name -> source.prefix() + name).toList(),
        route.labels(),
        route.children().stream().map(child -> confined(source, child, false)).toList());
  }

  private static InhibitRule confined(Source source, InhibitRule rule) {
    return new InhibitRule(
        rule.name(),
        confined(source, rule.source()),
        confined(source, rule.target()),
        rule.equal());
  }

  /// The matcher is added even beside an equal one, so that group keys are those of the Prometheus
  /// Operator.
  private static List<Matcher> confined(Source source, List<Matcher> own) {
    return Stream.concat(own.stream(), source.scope().stream().map(scope -> scope.matcher()))
        .toList();
  }

  /// The reader beside a configuration that was read from a text.
  public static TeamRoutesReader of(AlertmanagerFile.Read server) {
    return server.fragments().orElseThrow();
  }
}
