package tocsin.server.api.tocsin;

import com.google.common.collect.Lists;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import tocsin.alert.Alert;
import tocsin.history.Event;
import tocsin.history.Rejection;
import tocsin.pipeline.Explanation;
import tocsin.server.explain.AlertReport;
import tocsin.server.explain.Cause;
import tocsin.server.explain.EventLine;
import tocsin.server.explain.ExplainReport;
import tocsin.server.explain.RuleReport;
import tocsin.server.explain.path.PathLine;
import tocsin.server.responses.EventResponse;
import tocsin.server.responses.ExplainResponse;

/// Turns explanations and events into responses.
///
/// @param hosts gives the host of a member
record ExplainResponses(UnaryOperator<String> hosts) {
  ExplainResponse all(ExplainReport report) {
    return new ExplainResponse(
        report.verdict(),
        report.reason().code(),
        Lists.transform(
            report.outcomes(),
            each -> new ExplainResponse.Outcome(each.getKey().code(), each.getValue())),
        context(report),
        Lists.transform(report.alerts(), each -> alert(each, report)),
        Lists.transform(report.stories(), ExplainResponses::story),
        report.more());
  }

  ExplainResponse.OneAlert first(ExplainReport report) {
    return new ExplainResponse.OneAlert(alert(report.alerts().getFirst(), report), context(report));
  }

  static ExplainResponse.NotFound notFound(ExplainReport report) {
    List<String> context =
        Stream.concat(report.notes().stream().map(Cause::text), report.warnings().stream())
            .toList();
    return new ExplainResponse.NotFound(
        report.verdict() + (context.isEmpty() ? "" : " (" + String.join("; ", context) + ")"),
        report.verdict(),
        report.reason().code(),
        notes(report),
        report.suggestions());
  }

  private static ExplainResponse.Story story(List<AlertReport> alerts) {
    return new ExplainResponse.Story(
        Lists.transform(alerts, each -> each.fingerprint().toString()));
  }

  private static ExplainResponse.Context context(ExplainReport report) {
    return new ExplainResponse.Context(
        report.at(),
        report.warnings().isEmpty(),
        report.warnings(),
        notes(report),
        Lists.transform(report.rules(), ExplainResponses::rule));
  }

  private static List<ExplainResponse.Note> notes(ExplainReport report) {
    return Lists.transform(
        report.notes(), note -> new ExplainResponse.Note(note.reason().code(), note.text()));
  }

  private static ExplainResponse.Rule rule(RuleReport rule) {
    return new ExplainResponse.Rule(
        rule.name(),
        rule.group(),
        rule.file(),
        rule.expression(),
        rule.owner(),
        rule.state().word(),
        rule.verdict(),
        rule.reason().code(),
        path(rule.path(), rule.notable()));
  }

  private static List<ExplainResponse.Finding> path(List<PathLine> path, List<PathLine> notable) {
    return Lists.transform(
        path,
        each ->
            new ExplainResponse.Finding(
                each.stage().word(),
                each.kind().word(),
                each.title(),
                each.text(),
                notable.contains(each)));
  }

  private ExplainResponse.Alert alert(AlertReport alert, ExplainReport report) {
    Optional<Alert> current = alert.current().map(now -> now.alert().alert());
    var status = alert.current().map(now -> now.alert().status());
    return new ExplainResponse.Alert(
        report.verdictOf(alert),
        alert.reason().code(),
        alert.name(),
        alert.fingerprint().toString(),
        alert.state(),
        alert.labels().toMap(),
        path(alert.path(), alert.notable()),
        current.map(now -> now.annotations().toMap()),
        current.map(Alert::startsAt),
        current.map(Alert::endsAt),
        current.map(Alert::updatedAt),
        status.map(now -> Lists.transform(now.silencedBy(), Object::toString)),
        status.map(now -> Lists.transform(now.inhibitedBy(), Object::toString)),
        alert.current().map(now -> Lists.transform(now.ways(), this::route)),
        Lists.transform(alert.timeline(), ExplainResponses::folded),
        Lists.transform(alert.history(), ExplainResponses::event),
        alert.truncated());
  }

  private ExplainResponse.Route route(Explanation.Way route) {
    return new ExplainResponse.Route(
        route.routeId(),
        route.receiver(),
        route.groupKey(),
        route.groupLabels().toMap(),
        route.nextFlush(),
        route.mutedBy(),
        Lists.transform(route.integrations(), this::integration));
  }

  private ExplainResponse.Integration integration(Explanation.IntegrationStatus integration) {
    return new ExplainResponse.Integration(
        integration.place(),
        integration.reason().code(),
        integration.why(),
        integration.lastNotification().map(this::notification));
  }

  private ExplainResponse.LastNotification notification(Explanation.LastNotification last) {
    return new ExplainResponse.LastNotification(
        last.at(), last.member(), hosts.apply(last.member()), last.asFiring(), last.asResolved());
  }

  private static ExplainResponse.FoldedEvent folded(EventLine line) {
    return new ExplainResponse.FoldedEvent(
        line.event().at(),
        line.event().kind().type(),
        line.host(),
        line.event().receiver(),
        line.summary(),
        line.title(),
        line.count(),
        line.lastAt());
  }

  static EventResponse event(EventLine line) {
    Event event = line.event();
    return new EventResponse(
        event.at(),
        event.kind().type(),
        line.host(),
        event.receiver(),
        line.summary(),
        line.member(),
        line.alertName(),
        line.instance(),
        line.place(),
        Lists.transform(event.alerts(), Object::toString),
        Lists.transform(line.status().isEmpty() ? List.of() : event.firing(), Object::toString),
        Lists.transform(event.resolved(), Object::toString),
        event.labels().toMap(),
        event.group(),
        event.detail(),
        Rejection.of(event).map(found -> found.reason().code()).orElse(""));
  }
}
