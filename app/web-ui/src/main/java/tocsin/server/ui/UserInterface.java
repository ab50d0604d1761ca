package tocsin.server.ui;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import tocsin.labels.Matcher;
import tocsin.server.api.tocsin.Inbox;
import tocsin.server.forms.Submissions;
import tocsin.server.http.RequestScope;
import tocsin.server.member.Member;
import tocsin.server.member.services.Services;
import tocsin.server.shadow.rules.RuleShadow;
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
import tocsin.server.ui.status.ReceiverPage;
import tocsin.server.ui.status.RoutesPage;
import tocsin.server.ui.status.ShadowPage;
import tocsin.server.ui.status.StatusPages;
import tocsin.server.ui.status.TeamsPage;

/// All pages, as resources for the HTTP server.
public final class UserInterface {
  private UserInterface() {}

  /// Creates the pages. All arguments after `services` come from the process around the member.
  ///
  /// @param parser parses a list of matchers, or throws IllegalArgumentException
  /// @param editor empty unless the configuration API is enabled
  public static List<Object> pages(
      Services services,
      Function<String, List<Matcher>> parser,
      Submissions submissions,
      Queries queries,
      ReplayPage.Replaying replaying,
      Optional<RuleEditor> editor,
      Optional<RuleShadow> shadowRules,
      Inbox inbox,
      Build build) {
    Member member = services.member();
    Supplier<Instant> clock = services.alerts()::now;
    Supplier<ClusterOverview> cluster =
        () -> ClusterOverview.of(member.mesh(), services.rules().members(RequestScope.current()));
    var assets = new Assets();
    var matchers = new TypedMatchers(parser);
    var snapshots = new Snapshots(services);
    var picker = new TeamPicker(() -> TeamPicker.Teams.of(member.config()), snapshots::labelValues);
    var render =
        new Rendering(
            assets,
            new Banner(services.problems()::within),
            picker,
            editor.isPresent(),
            () -> !services.schedules().isEmpty() || !services.heartbeats().isEmpty());
    var finder = new AlertFinder(snapshots, matchers, services.receivers());
    var alertRules = new AlertRules(services.rules(), queries);
    var pages = new ArrayList<Object>();
    Collections.addAll(
        pages,
        assets,
        new BannerPage(services.problems(), render),
        new TeamNarrowing(picker),
        new FormsOnce(submissions, render),
        new TeamChoicePage(picker, render),
        new ApiPage(render),
        new ManualPages(render),
        new RunbooksPage(render),
        new ShadowPage(member.pipeline().shadow(), services.silences(), render),
        new ShadowRulesPage(shadowRules, clock, render),
        new AlertsPage(finder, render),
        new AlertPage(snapshots, alertRules, render),
        new CompletionsResource(snapshots),
        new ResolvePage(services.acks(), finder, snapshots, render),
        new ActionPage(new MessageActions(services), snapshots, render),
        new AcksPage(services.acks(), finder, render),
        new RespondPage(services.acks(), services.pages(), snapshots, render),
        new OnCallPage(services, render),
        new RecurringPage(services.recurringSilences(), services.silences(), finder, render),
        new SilencesPage(services.silences(), finder, render),
        new NotebooksPage(services.notebooks(), snapshots, alertRules, clock, render),
        new RulesPage(services.rules(), queries, clock, render),
        new SourcesPage(member.sources()::report, clock, render),
        new EvaluationsPage(services.rules(), clock, render),
        new ReplayPage(replaying, clock, render),
        new GraphPage(queries, clock, render),
        new AlertExplanationPage(services.explanations(), render),
        new ExplainPage(services.explanations(), matchers, render),
        new HistoryPage(services.explanations(), matchers, render),
        new TimelinePage(services.explanations(), matchers, render),
        new NoisePage(services.explanations(), render),
        new RoutesPage(services.routing(), matchers, services.explanations(), render),
        new TeamsPage(member.teams(), clock, render),
        new ReceiverPage(services, render),
        new StatusPages(services, cluster, inbox, build, snapshots, render));
    editor.ifPresent(each -> pages.addAll(each.pages(clock, render)));
    return pages;
  }
}
