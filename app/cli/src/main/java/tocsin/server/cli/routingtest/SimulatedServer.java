package tocsin.server.cli.routingtest;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import tocsin.alert.Alert;
import tocsin.alertmanagers.Alerting;
import tocsin.config.settings.AlertRelabeling;
import tocsin.config.settings.Scopes;
import tocsin.config.settings.Sources;
import tocsin.duration.DurationText;
import tocsin.labels.Labels;
import tocsin.labels.Quoting;
import tocsin.loop.VirtualLoop;
import tocsin.notify.Peers;
import tocsin.notify.Receiver;
import tocsin.oncall.OnCallHost;
import tocsin.pipeline.AlertPipeline;
import tocsin.pipeline.SilenceAutomation;
import tocsin.problem.ProblemSettings;
import tocsin.problem.detect.AlarmOutlet;
import tocsin.problem.detect.ProblemMonitor;
import tocsin.promql.AttributedSeries;
import tocsin.promql.source.SeriesSource;
import tocsin.replica.LoneReplication;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.group.SourceDirectory;
import tocsin.rules.unittest.Failure;
import tocsin.rules.unittest.RuleTestFile.Test;
import tocsin.rules.unittest.RuleTestRun;
import tocsin.rules.unittest.ServerRules;
import tocsin.server.files.JoinedFiles;
import tocsin.server.replay.VirtualPipeline;

/// Adds `tocsin.yml` to a [RoutingTest], applies the test's [Scenario], and checks who is paged.
public final class SimulatedServer implements RuleTestRun.Onward, ServerRules {
  private final Test test;
  private final Scenario scenario;
  private final JoinedFiles files;
  private final Duration interval;
  private final VirtualLoop loop;
  private final List<VirtualPipeline.Page> pages = new ArrayList<>();
  private final Set<Labels> arrived = new HashSet<>();
  private final AlertPipeline pipeline;
  private final RoutingTest routing;
  private final SimulatedOnCall onCall;
  private final SourceDirectory directory = new SourceDirectory();
  private Optional<Sources> sources = Optional.empty();

  /// Starts the server at the loop's time.
  ///
  /// @param interval between two steps
  /// @throws IllegalArgumentException if the test does not fit the configuration
  public SimulatedServer(
      Test test, Scenario scenario, JoinedFiles files, Duration interval, VirtualLoop loop) {
    ScenarioNames.check(test, scenario, files);
    if (test.start().equals(Instant.EPOCH)
        && !files.onCall().schedules().isEmpty()
        && !(scenario.checks().isEmpty() && test.routing().notificationChecks().isEmpty())) {
      throw new IllegalArgumentException(
          "who is on call depends on the date; set start_timestamp, such as"
              + " 2027-03-28T03:00:00+02:00");
    }
    this.test = test;
    this.scenario = scenario;
    this.files = files;
    this.interval = interval;
    this.loop = loop;
    var virtual =
        new VirtualPipeline(
            loop,
            files
                .pipeline()
                .withReceivers(
                    files.pipeline().receivers().stream().map(this::simulated).toList()));
    virtual.use(files.onCall(), List.of());
    this.pipeline = virtual.pipeline();
    this.onCall = new SimulatedOnCall(test, scenario, files.onCall(), virtual.onCallHost(), loop);
    watchProblems(virtual.onCallHost());
    pipeline.onArrival(alert -> {
      arrived.add(alert.labels());
      onCall.arrived(alert);
    });
    this.routing = new RoutingTest(test, loop, virtual, pages);
    var silences = new SilenceAutomation(pipeline, new LoneReplication(), loop, test.externalUrl());
    silences.use(files.settings().silences());
    silences.start();
    scenario
        .acks()
        .forEach(ack -> routing.at(ack.period().from(), failures -> acknowledge(ack, failures)));
    scenario
        .checks()
        .forEach(
            check -> routing.at(check.period().until(), failures -> checkPages(check, failures)));
  }

  private void watchProblems(OnCallHost host) {
    ProblemSettings settings = files.settings().problems();
    var config =
        new ProblemMonitor.Config(
            scenario.problemAlerts() ? settings : settings.releasedOnly(),
            files.onCall().heartbeats().values(),
            files.settings().scopes().teamLabel(),
            UnaryOperator.identity());
    var dependencies =
        new ProblemMonitor.Dependencies(
            loop, pipeline, host, Peers.alone("test"), test.externalUrl());
    new ProblemMonitor(new AlarmOutlet(dependencies, () -> config), new PrometheusRegistry())
        .start();
  }

  private Receiver simulated(Receiver receiver) {
    return receiver.integrations().isEmpty()
        ? receiver
        : RoutingTest.withOneIntegration(
            receiver, new SimulatedNotifier(receiver, scenario.failures(), loop, pages::add));
  }

  /// For the template function `onCall`.
  public Optional<List<String>> onCall(String schedule) {
    return onCall.people(schedule, routing.templateTime());
  }

  @Override
  public void accept(List<Alert> alerts) {
    Alerting alerting = files.settings().outgoing().alerting();
    if (alerting.ownPipeline()) {
      routing.accept(AlertRelabeling.apply(test.externalLabels(), alerting.relabel(), alerts));
    }
  }

  @Override
  public void step(Instant now) {
    routing.post(now, interval);
  }

  @Override
  public List<Failure> check(Instant fromInclusive, Instant toExclusive) {
    return routing.check(fromInclusive, toExclusive);
  }

  @Override
  public SeriesSource attach(SeriesSource series) {
    var search = new Sources(series);
    Scopes teams = files.settings().scopes();
    search.reloaded(teams.enabled() ? Optional.of(teams.label()) : Optional.empty());
    sources = Optional.of(search);
    return new AttributedSeries(series, directory);
  }

  @Override
  public List<RuleGroupSpec> groups(List<RuleGroupSpec> written, Instant at) {
    Sources search = sources.orElseThrow();
    List<RuleGroupSpec> groups = search.expand(written, files.settings().perSource(), at);
    directory.use(search.found().exporters(), search.found().copiedGroups());
    return groups;
  }

  @Override
  public Instant end() {
    return routing.end();
  }

  /// After the test: the checks that could not have failed, as with a misspelt label.
  List<String> warnings() {
    pages.forEach(
        page -> page.notification().alerts().forEach(alert -> arrived.add(alert.labels())));
    return scenario.checks().stream()
        .map(Scenario.PagingCheck::labels)
        .distinct()
        .filter(labels ->
            !labels.isEmpty()
                && arrived.stream().noneMatch(alert -> RoutingTest.contains(alert, labels)))
        .map(labels ->
            "paging_test: the labels "
                + labels
                + " match no alert of the test"
                + (test.name().isEmpty() ? "" : " " + Quoting.quote(test.name())))
        .toList();
  }

  private void acknowledge(Scenario.Ack ack, List<Failure> failures) {
    var found = pipeline.views().alerts(labels -> RoutingTest.contains(labels, ack.labels()));
    if (found.isEmpty()) {
      failures.add(
          Failure.of(
              test,
              "input_acks: no alert with "
                  + ack.labels()
                  + " fires at "
                  + DurationText.format(ack.period().from())));
    }
    Duration length = ack.period().until().minus(ack.period().from());
    found.forEach(each -> pipeline.acks().put(each.alert(), "test", "", length));
  }

  private void checkPages(Scenario.PagingCheck check, List<Failure> failures) {
    var lines =
        new ArrayList<>(
            new PageMatch(test.start(), check, files.onCall().peopleByReceiver())
                .difference(pages));
    if (lines.isEmpty()) {
      return;
    }
    ScenarioNames.withCalendar(files.onCall()).stream()
        .filter(name -> !scenario.calendars().containsKey(name))
        .forEach(name ->
            lines.add(
                "The calendar of "
                    + name
                    + " is empty, because input_calendars has no file for"
                    + " it."));
    failures.add(
        Failure.of(
            test,
            "pages%s from %s to %s"
                .formatted(
                    check.labels().isEmpty() ? "" : " for " + check.labels(),
                    DurationText.format(check.period().from()),
                    DurationText.format(check.period().until())),
            lines));
  }
}
