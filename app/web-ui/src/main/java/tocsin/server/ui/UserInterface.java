package tocsin.server.ui;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tocsin.labels.Matcher;
import tocsin.routing.Route;
import tocsin.server.api.alertmanager.Alerting;
import tocsin.server.api.alertmanager.ClusterStatus;
import tocsin.server.api.silences.SilenceService;
import tocsin.server.api.tocsin.AckService;
import tocsin.server.api.tocsin.OutboxService;
import tocsin.server.api.tocsin.PeerProgress;
import tocsin.server.forms.Submissions;
import tocsin.server.http.RequestScope;
import tocsin.server.member.services.Explanations;
import tocsin.server.member.services.ProblemService;
import tocsin.server.member.services.RuleService;
import tocsin.server.notebooks.NotebookStore;
import tocsin.server.shadow.ShadowMode;
import tocsin.server.shadow.rules.RuleShadow;
import tocsin.server.sources.SourceReport;
import tocsin.server.teams.TeamStatus;
import tocsin.server.ui.actions.ActionPage;
import tocsin.server.ui.actions.MessageActions;
import tocsin.server.ui.alerts.AcksPage;
import tocsin.server.ui.alerts.AlertFinder;
import tocsin.server.ui.alerts.AlertPage;
import tocsin.server.ui.alerts.AlertRules;
import tocsin.server.ui.alerts.AlertsPage;
import tocsin.server.ui.alerts.CompletionsResource;
import tocsin.server.ui.alerts.ResolvePage;
import tocsin.server.ui.alerts.RespondPage;
import tocsin.server.ui.alerts.Snapshots;
import tocsin.server.ui.editor.RuleEditor;
import tocsin.server.ui.explain.AlertExplanationPage;
import tocsin.server.ui.explain.ExplainPage;
import tocsin.server.ui.explain.HistoryPage;
import tocsin.server.ui.explain.NoisePage;
import tocsin.server.ui.explain.TimelinePage;
import tocsin.server.ui.graph.GraphPage;
import tocsin.server.ui.graph.Queries;
import tocsin.server.ui.manual.ManualPages;
import tocsin.server.ui.manual.RunbooksPage;
import tocsin.server.ui.notebooks.NotebooksPage;
import tocsin.server.ui.notebooks.ScopedNotebooks;
import tocsin.server.ui.oncall.OnCallPage;
import tocsin.server.ui.openapi.ApiPage;
import tocsin.server.ui.page.Assets;
import tocsin.server.ui.page.Banner;
import tocsin.server.ui.page.BannerPage;
import tocsin.server.ui.page.FormsOnce;
import tocsin.server.ui.page.Rendering;
import tocsin.server.ui.page.TeamChoicePage;
import tocsin.server.ui.page.TeamNarrowing;
import tocsin.server.ui.page.TeamPicker;
import tocsin.server.ui.page.TypedMatchers;
import tocsin.server.ui.rules.EvaluationsPage;
import tocsin.server.ui.rules.ReplayPage;
import tocsin.server.ui.rules.RulesPage;
import tocsin.server.ui.rules.ShadowRulesPage;
import tocsin.server.ui.rules.SourcesPage;
import tocsin.server.ui.silences.RecurringPage;
import tocsin.server.ui.silences.SilencesPage;
import tocsin.server.ui.status.Build;
import tocsin.server.ui.status.ClusterOverview;
import tocsin.server.ui.status.Received;
import tocsin.server.ui.status.ReceiverPage;
import tocsin.server.ui.status.RoutesPage;
import tocsin.server.ui.status.ShadowPage;
import tocsin.server.ui.status.StatusPages;
import tocsin.server.ui.status.TeamsPage;

/// All pages, as resources for the HTTP server.
public final class UserInterface {
  private UserInterface() {}

  /// What the pages read and change.
  ///
  /// @param received the notifications of the built-in receiver, newest first
  /// @param matchers parses a list of matchers, or throws IllegalArgumentException
  /// @param teamNames empty if the configuration has no teams
  /// @param problems for the banner
  public record Ports(
      Alerting alerting,
      Optional<ShadowMode> shadow,
      Supplier<ClusterStatus> cluster,
      Supplier<List<PeerProgress>> peers,
      Supplier<List<String>> unreachablePeers,
      RuleService rules,
      Supplier<SourceReport> sources,
      ReplayPage.Replaying replaying,
      Queries queries,
      Explanations explain,
      AckService acks,
      Supplier<Route> routes,
      Supplier<List<Received>> received,
      OutboxService outbox,
      Function<String, List<Matcher>> matchers,
      Build build,
      SilenceService silences,
      NotebookStore notebooks,
      TeamStatus teams,
      Supplier<Optional<TeamPicker.Teams>> teamNames,
      ProblemService problems,
      Submissions submissions) {}

  /// Creates the pages, with that of shadow mode for rules.
  public static List<Object> pages(Ports ports, Optional<RuleShadow> shadowRules) {
    return pages(ports, shadowRules, Optional.empty(), Optional.empty());
  }

  /// Creates the pages, with the rule editor if the configuration API is enabled.
  public static List<Object> pages(
      Ports ports,
      Optional<RuleShadow> shadowRules,
      Optional<RuleEditor> editor,
      Optional<OnCallPage.Ports> onCall) {
    var assets = new Assets();
    var matchers = new TypedMatchers(ports.matchers());
    Supplier<ClusterOverview> cluster =
        () ->
            ClusterOverview.of(
                ports.cluster().get(), ports.rules().members(RequestScope.current()));

    var snapshots = new Snapshots(ports.alerting(), ports.acks());
    var picker = new TeamPicker(ports.teamNames(), snapshots::labelValues);
    var render =
        new Rendering(
            assets,
            new Banner(ports.problems()::within),
            picker,
            editor.isPresent(),
            () -> onCall.filter(OnCallPage.Ports::isConfigured).isPresent());
    var finder = new AlertFinder(snapshots, matchers, ports.outbox());
    var alertRules = new AlertRules(ports.rules(), ports.queries());
    var optional = new ArrayList<Object>();
    editor.ifPresent(each -> optional.addAll(each.pages(ports.alerting()::now, render)));
    onCall.ifPresent(each -> optional.add(new OnCallPage(each, ports.outbox(), render)));
    onCall.ifPresent(
        each -> optional.add(new RespondPage(ports.acks(), each.pages(), snapshots, render)));
    return joined(
        optional,
        assets,
        new BannerPage(ports.problems(), render),
        new TeamNarrowing(picker),
        new FormsOnce(ports.submissions(), render),
        new TeamChoicePage(picker, render),
        new ApiPage(render),
        new ManualPages(render),
        new RunbooksPage(render),
        new ShadowPage(ports.shadow(), ports.alerting(), render),
        new ShadowRulesPage(shadowRules, ports.alerting()::now, render),
        new AlertsPage(finder, render),
        new AlertPage(snapshots, alertRules, render),
        new CompletionsResource(snapshots),
        new ResolvePage(ports.acks(), finder, snapshots, render),
        new ActionPage(
            new MessageActions(ports.alerting(), ports.acks(), ports.routes()), snapshots, render),
        new AcksPage(ports.acks(), finder, render),
        new RecurringPage(ports.silences(), ports.alerting(), finder, render),
        new SilencesPage(ports.alerting(), ports.silences()::settings, finder, render),
        new NotebooksPage(
            new ScopedNotebooks(ports.notebooks()),
            snapshots,
            alertRules,
            ports.alerting()::now,
            render),
        new RulesPage(ports.rules(), ports.queries(), ports.alerting()::now, render),
        new SourcesPage(ports.sources(), ports.alerting()::now, render),
        new EvaluationsPage(ports.rules(), ports.alerting()::now, render),
        new ReplayPage(ports.replaying(), ports.alerting()::now, render),
        new GraphPage(ports.queries(), ports.alerting()::now, render),
        new AlertExplanationPage(ports.explain(), render),
        new ExplainPage(ports.explain(), matchers, render),
        new HistoryPage(ports.explain(), matchers, render),
        new TimelinePage(ports.explain(), matchers, render),
        new NoisePage(ports.explain(), render),
        new RoutesPage(ports.routes(), matchers, ports.explain(), render),
        new TeamsPage(ports.teams(), ports.alerting()::now, render),
        new ReceiverPage(ports.outbox(), render),
        new StatusPages(
            ports.alerting(),
            () -> cluster.get().with(ports.peers().get(), ports.unreachablePeers().get()),
            ports.outbox(),
            ports.received(),
            ports.build(),
            snapshots,
            render));
  }

  private static List<Object> joined(List<Object> optional, Object... always) {
    return Stream.concat(Stream.of(always), optional.stream()).toList();
  }
}
