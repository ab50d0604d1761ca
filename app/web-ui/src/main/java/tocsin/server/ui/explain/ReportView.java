package tocsin.server.ui.explain;

import java.util.List;
import java.util.function.Predicate;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.pipeline.Explanation;
import tocsin.server.explain.AlertReport;
import tocsin.server.explain.Cause;
import tocsin.server.explain.ExplainReport;
import tocsin.server.explain.ExplainSource;
import tocsin.server.explain.RuleReport;
import tocsin.server.explain.path.ShortForms;
import tocsin.server.ui.alerts.AlertQuery;
import tocsin.server.ui.alerts.AlertRow;
import tocsin.server.ui.page.Ago;
import tocsin.server.ui.page.Link;
import tocsin.server.ui.page.Phrases;
import tocsin.server.ui.page.RouteText;
import tocsin.server.ui.page.TypedMatchers;

/// An explanation, as its template needs it.
record ReportView(
    String verdict,
    List<Cause> notes,
    List<String> warnings,
    List<NamedLink> suggestions,
    List<RuleReport> rules,
    List<AlertSection> alerts,
    boolean more) {
  record NamedLink(String name, String href) {}

  /// @param ownVerdict empty if it equals the page's
  /// @param inhibitor the fingerprint of the inhibiting alert, or empty
  /// @param sameFor counts the `others`, which have the same answer; empty if there are none
  record AlertSection(
      AlertReport report,
      String state,
      String ownVerdict,
      List<AlertRow.Chip> chips,
      boolean isStored,
      String inhibitor,
      List<RouteRow> routes,
      List<Timeline.Step> steps,
      List<StageBox> stages,
      String sameFor,
      List<NamedLink> others) {}

  record RouteRow(
      String receiver,
      String route,
      List<AlertRow.Chip> chips,
      String nextFlush,
      List<IntegrationRow> integrations) {}

  record IntegrationRow(String integration, String reason, String lastNotified) {}

  /// @param isTold whether the verdict gives the outcome of these alerts
  static ReportView of(
      ExplainReport report,
      String verdict,
      Predicate<List<AlertReport>> isTold,
      ExplainSource source) {
    List<List<AlertReport>> stories = report.stories();
    return new ReportView(
        verdict,
        report.notes(),
        report.warnings(),
        report.suggestions().stream().map(name -> new NamedLink(name, explainLink(name))).toList(),
        report.rules(),
        stories.stream()
            .map(story ->
                section(
                    story,
                    stories.size() == 1 && isTold.test(story) ? "" : story.getFirst().headline(),
                    source))
            .toList(),
        report.more());
  }

  static String explainLink(String alertName) {
    return Link.to("explain")
        .with("filter", TypedMatchers.text(Matcher.equal(Labels.ALERT_NAME, alertName)))
        .toString();
  }

  private static AlertSection section(
      List<AlertReport> story, String ownVerdict, ExplainSource source) {
    AlertReport alert = story.getFirst();
    String state = alert.state().equals("forgotten") ? "ended" : alert.state();
    return new AlertSection(
        alert,
        state,
        ownVerdict,
        AlertRow.chips(alert.labels(), AlertQuery.ALL),
        alert.current().isPresent(),
        alert
            .current()
            .flatMap(current -> current.alert().status().inhibitedBy().stream().findFirst())
            .map(Fingerprint::toString)
            .orElse(""),
        alert.current().stream()
            .flatMap(current -> current.ways().stream())
            .map(route -> route(route, source))
            .toList(),
        Timeline.of(alert.timeline().reversed(), false, source.now()),
        StageBox.row(alert, state),
        story.size() > 1 ? Phrases.count(story.size() - 1, "other alert") : "",
        story.stream()
            .skip(1)
            .map(each ->
                new NamedLink(
                    ShortForms.alert(each.labels()), "alerts/" + each.fingerprint() + "/why"))
            .toList());
  }

  private static RouteRow route(Explanation.Way route, ExplainSource source) {
    return new RouteRow(
        route.receiver(),
        RouteText.route(route.routeId()),
        AlertRow.chips(route.groupLabels(), AlertQuery.ALL),
        route.nextFlush().map(at -> Ago.of(at, source.now()).text()).orElse(""),
        route.integrations().stream().map(each -> integration(each, source)).toList());
  }

  private static IntegrationRow integration(
      Explanation.IntegrationStatus integration, ExplainSource source) {
    return new IntegrationRow(
        integration.place(),
        integration.why(),
        integration
            .lastNotification()
            .map(last ->
                Ago.of(last.at(), source.now()).text()
                    + " by "
                    + source.history().host(last.member()))
            .orElse(""));
  }
}
