package tocsin.server.wiring;

import com.codahale.metrics.health.HealthCheckRegistry;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import tocsin.files.FileSnapshot;
import tocsin.http.Network;
import tocsin.loop.LoopThread;
import tocsin.memory.MemoryBudget;
import tocsin.oncall.Rosters;
import tocsin.server.adapters.ConsolePart;
import tocsin.server.adapters.ProcessProblems;
import tocsin.server.adapters.ShadowedRules;
import tocsin.server.adapters.StalledLoops;
import tocsin.server.adapters.TrendQueries;
import tocsin.server.api.tocsin.OnCallTokens;
import tocsin.server.calendar.CalendarDownloads;
import tocsin.server.environment.AlertmanagersPart;
import tocsin.server.environment.DataDirectory;
import tocsin.server.environment.Networks;
import tocsin.server.environment.ProcessEnvironment;
import tocsin.server.environment.ProcessOutputs;
import tocsin.server.environment.Telemetry;
import tocsin.server.files.DataPrivacy;
import tocsin.server.flags.HostPort;
import tocsin.server.flags.Options;
import tocsin.server.flags.SettingsFromFlags;
import tocsin.server.http.ControlPages;
import tocsin.server.http.DurabilityCheck;
import tocsin.server.http.HttpServer;
import tocsin.server.http.HttpSettings;
import tocsin.server.http.OtherSites;
import tocsin.server.http.WebSecurity;
import tocsin.server.kubernetes.DirectoryWatch;
import tocsin.server.lifecycle.Lifecycle;
import tocsin.server.member.Member;
import tocsin.server.member.configuration.ActiveConfiguration;
import tocsin.server.member.configuration.Configuration;
import tocsin.server.member.environment.MemberSettings;
import tocsin.server.member.environment.StartException;
import tocsin.server.member.rules.RoutedStorages.Served;
import tocsin.server.member.services.RuleService;
import tocsin.server.metrics.LoopMetrics;
import tocsin.server.metrics.ProcessMetrics;
import tocsin.server.metrics.SelfScrape;
import tocsin.server.metrics.SelfScraping;
import tocsin.server.metrics.TeamMetrics;
import tocsin.server.reload.ClusterFiles;
import tocsin.server.reload.ClusterVariables;
import tocsin.server.reload.ConfigMonitor;
import tocsin.server.reload.ConfigReader;
import tocsin.server.reload.ConfigWarnings;
import tocsin.server.reload.LoadRecorder;
import tocsin.server.reload.LoadedFiles;
import tocsin.server.reload.Reloader;
import tocsin.server.reload.RollbackWarnings;
import tocsin.server.reload.SavedSnapshot;
import tocsin.server.reload.ShadowRulesPart;
import tocsin.server.replay.Replays;
import tocsin.server.storages.StoragesPart;
import tocsin.server.trends.TrendSearches;
import tocsin.server.ui.alerts.AlertRules;
import tocsin.version.Version;

/// Opens a member in the real environment, and connects it to its files and its HTTP routes.
public final class Assembly {
  private final Reloader reloader;
  private final HttpServer http;
  private final CompletionStage<Void> renamed;

  private Assembly(Reloader reloader, HttpServer http, CompletionStage<Void> renamed) {
    this.renamed = renamed;
    this.reloader = reloader;
    this.http = http;
  }

  /// Opens a member; its components are registered with `lifecycle`, even if this fails.
  public static Assembly open(Options options, Lifecycle lifecycle)
      throws StartException, InterruptedException {
    return open(options, lifecycle, Instant.now());
  }

  /// Opens a member whose start began earlier, with that of its process.
  public static Assembly open(Options options, Lifecycle lifecycle, Instant began)
      throws StartException, InterruptedException {
    // Some mistakes show only when a component opens, so the whole start is repeated.
    return SavedSnapshot.ofConfiguration(options)
        .start(files -> {
          Lifecycle attempt = lifecycle.opened("member", new Lifecycle());
          try {
            return assemble(options, attempt, began, files);
          } catch (StartException e) {
            try (attempt) {
              throw e;
            }
          }
        });
  }

  private static Assembly assemble(
      Options options, Lifecycle lifecycle, Instant began, FileSnapshot files)
      throws StartException, InterruptedException {
    boolean isFromCopy = !files.contents().isEmpty();
    var registry = new PrometheusRegistry();
    var process = new ProcessMetrics(registry, Version.TOCSIN, Version.ALERTMANAGER);
    Network network = lifecycle.opened("network", Networks.forReceivers());
    WebSecurity security =
        SavedSnapshot.ofWebConfiguration(options)
            .start(web -> web.call(() -> WebSetup.security(options, network, registry)));
    var slowStart = lifecycle.opened("slow start", SlowStart.watch(options, security, began));
    String external = WebSetup.externalUrl(options, security.tls().isPresent());
    var budget = new MemoryBudget(options.memory().budget(), options.memory().limits());
    MemberSettings settings = SettingsFromFlags.of(options, external, budget);

    // Locked and checked first, because loading rule files can write to the data directory.
    DataDirectory home = lifecycle.opened("home", DataDirectory.open(settings.directory()));
    var reader = new ConfigReader(options, external, network, process);
    Configuration first = SavedSnapshot.ofConfiguration(options).load(reader, files);
    reader.accepted(first);

    var config = new ActiveConfiguration(first, settings, InstantSource.system());
    var warnings = new ConfigWarnings(options, reader, config);
    security.watchScopes(label -> {
      config.rolesHaveScopes(label);
      warnings.rolesHaveScopes(label);
    });
    lifecycle.opened("kubernetes", DirectoryWatch.open(options.kubernetes(), config.teams()));

    // What the member sends to is opened before it, so that it is closed after it.
    var telemetry =
        lifecycle.opened("telemetry", new Telemetry(options, first.routing(), network, registry));
    var alertmanagers = AlertmanagersPart.open(options, first.settings(), lifecycle, registry);
    Lifecycle ofStorages = lifecycle.opened("storages", new Lifecycle());
    var trends = new TrendSearches(InstantSource.system(), registry);
    var outputs =
        new ProcessOutputs(
            telemetry,
            alertmanagers,
            process,
            trends,
            options.shadow(),
            new CalendarDownloads(network),
            lifecycle);
    var environment =
        new ProcessEnvironment(
            options, home, budget, outputs, security::restrictsAccess, lifecycle, registry);
    Member member = Member.open(settings, environment, config);

    warnings.loaded();
    Rosters rosters = member.pipeline().onCallHost().rosters();
    reader.use(rosters);
    security.admit(new OnCallTokens(member.onCall().heartbeats(), rosters));
    alertmanagers.recordIn(member.pipeline().rejectedAlerts());
    var storages =
        new StoragesPart(member, settings, options.prometheusUrls(), budget, ofStorages, registry);
    Map<String, Served> served = storages.use(first.settings().storages());
    var rules =
        new RuleService(
            member.rules()::groups,
            member.rules()::withCurrentValues,
            member.rules()::cycles,
            member.rules()::members,
            reader::quarantined);
    var alertRules = new AlertRules(rules, storages.consoleQueries());
    trends.use(receiver ->
        new TrendQueries(
            alertRules, storages.consoleQueries(), config, receiver, member.clock().instant()));
    var shadowed = new ShadowedRules(member.rules(), storages, config);
    var shadowRules =
        ShadowRulesPart.open(
            member.mesh(), shadowed, first.settings(), budget, lifecycle, registry);
    ConsolePart console = ConsolePart.open(member, lifecycle);
    security.use(console.endedSessions());
    registry.register(new TeamMetrics(member.teams()));
    LoopMetrics.register(registry, lifecycle.open(LoopThread.class));

    var scraping = new SelfScraping(member.store());
    var loadedFiles = new LoadedFiles(options, reader, config);
    var variables = new ClusterVariables(reader, member, environment);
    var reloader =
        new Reloader(
            reader,
            member,
            new Reloader.Followers(
                storages,
                alertmanagers,
                shadowRules,
                scraping,
                warnings,
                variables,
                loaded ->
                    new RollbackWarnings(settings.directory()).write(loaded, options.configFile())),
            new LoadRecorder(reader, config, environment.history().disk(), member.mesh().self()),
            loadedFiles,
            SavedSnapshot.ofConfiguration(options));
    var routes =
        new HttpRoutes(
            options,
            registry,
            budget,
            member,
            rules,
            reader,
            new ClusterFiles(
                loadedFiles, member.mesh(), environment.history().disk().store()::host),
            environment.history(),
            telemetry,
            storages,
            shadowRules,
            alertmanagers,
            lifecycle.opened("replays", new Replays()),
            console,
            WebSetup.watch(lifecycle),
            Instant.now());
    var readiness = new HealthCheckRegistry();
    readiness.register("durability", new DurabilityCheck(member.health()::diskError));
    OtherSites otherSites = WebSetup.otherSites(options.web());
    HttpSettings web = WebSetup.settings(options.web()).withMemory(budget).allowing(otherSites);
    List<Object> pages =
        routes.pages(
            web.prefix(),
            new ControlPages(reloader, readiness, () -> StalledLoops.now(console.loops())));
    member.awaitPeers();
    HttpServer http =
        lifecycle.opened("http", WebSetup.listen(web, security, pages, registry, slowStart::close));
    if (options.web().probeListen().isPresent()) {
      lifecycle.opened("probes", WebSetup.probes(options.web().probeListen().get(), readiness));
    }

    var instance = new HostPort(Networks.hostName(), http.addresses().getFirst().getPort());
    scraping.start(
        new SelfScrape(registry, "tocsin", instance.toString()), first.settings().selfScrape());
    var configMonitor = new ConfigMonitor(options, reloader, warnings, security);
    var problems =
        new ProcessProblems(
            reader,
            shadowRules.shadow(),
            console.loops(),
            () ->
                options.isOpenToOthers()
                    && config.scopes().enabled()
                    && !security.requiresAuthentication(),
            options.alertsOnInvalidFiles());
    member.start(
        served,
        () -> {
          shadowRules.rulesLoaded();
          environment.recordWorkOf(member);
        },
        List.of(configMonitor, problems, otherSites, environment.shutOutPeers()),
        variables::awaitCompared);
    reloader.started(files);
    DataPrivacy.protect(home.folder());
    if (isFromCopy) {
      // Metrics, the status page and explanations then report the current files' errors.
      reloader.reloadOrLog();
    }
    configMonitor.start();
    http.prepareApi();
    http.addresses().forEach(address -> WebSetup.announce(address, security));
    return new Assembly(reloader, http, environment.renamed());
  }

  /// Calls back, on any thread, if the member turns out to be a clone. Opening it again gives it a
  /// new name.
  public void whenRenamed(Runnable listener) {
    var _ = renamed.thenRun(listener);
  }

  /// Reloads the configuration. If it is invalid, the previous one stays active.
  public void reload() {
    reloader.reloadOrLog();
  }

  /// Whether a configuration file has changed since it was last read.
  public boolean filesChanged() {
    return reloader.filesChanged();
  }

  /// The addresses listened on.
  public List<InetSocketAddress> addresses() {
    return http.addresses();
  }
}
