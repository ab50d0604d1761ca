package tocsin.server.api.tocsin;

import com.fasterxml.jackson.core.JsonGenerator;

import tocsin.alert.Alert;
import tocsin.history.Event;
import tocsin.history.internal.Rejection;
import tocsin.pipeline.Explanation;
import tocsin.server.explain.AlertReport;
import tocsin.server.explain.EventLine;
import tocsin.server.explain.ExplainReport;
import tocsin.server.explain.RuleReport;
import tocsin.server.explain.path.Finding;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.function.UnaryOperator;

/// Writes the fields of explanations and events. Times are RFC 3339, in UTC.
///
/// @param hosts gives the host of a member
record ExplainJson(JsonGenerator json, UnaryOperator<String> hosts) {
    void report(ExplainReport report) throws IOException {
        json.writeStringField("verdict", report.verdict());
        json.writeStringField("code", report.reason().code());
        JsonFields.objects(
                json,
                "outcomes",
                report.outcomes(),
                outcome -> {
                    json.writeStringField("code", outcome.getKey().code());
                    json.writeNumberField("alerts", outcome.getValue());
                });
        context(report);
        JsonFields.objects(
                json, "alerts", report.alerts(), each -> alert(each, report.verdictOf(each)));
        JsonFields.objects(
                json,
                "stories",
                report.stories(),
                story ->
                        JsonFields.strings(
                                json,
                                "alerts",
                                story.stream().map(AlertReport::fingerprint).toList()));
        json.writeBooleanField("more", report.more());
    }

    void context(ExplainReport report) throws IOException {
        json.writeStringField("at", report.at().toString());
        JsonFields.completeness(json, report.warnings());
        notes(report);
        JsonFields.objects(json, "rules", report.rules(), this::rule);
    }

    void notes(ExplainReport report) throws IOException {
        JsonFields.objects(
                json,
                "notes",
                report.notes(),
                note -> {
                    json.writeStringField("code", note.reason().code());
                    json.writeStringField("text", note.text());
                });
    }

    private void rule(RuleReport rule) throws IOException {
        json.writeStringField("name", rule.name());
        json.writeStringField("group", rule.group());
        json.writeStringField("file", rule.file());
        json.writeStringField("expression", rule.expression());
        JsonFields.unlessEmpty(json, "owner", rule.owner());
        json.writeStringField("state", rule.state().word());
        json.writeStringField("verdict", rule.verdict());
        json.writeStringField("code", rule.reason().code());
        path(rule.path(), rule.notable());
    }

    private void path(List<Finding> path, List<Finding> notable) throws IOException {
        JsonFields.objects(
                json,
                "path",
                path,
                finding -> {
                    json.writeStringField("stage", finding.stage().word());
                    json.writeStringField("kind", finding.kind().word());
                    json.writeStringField("title", finding.title());
                    json.writeStringField("text", finding.text());
                    json.writeBooleanField("notable", notable.contains(finding));
                });
    }

    void alert(AlertReport alert, String verdict) throws IOException {
        json.writeStringField("verdict", verdict);
        json.writeStringField("code", alert.reason().code());
        json.writeStringField("name", alert.name());
        json.writeStringField("fingerprint", alert.fingerprint().toString());
        json.writeStringField("state", alert.state());
        JsonFields.labels(json, "labels", alert.labels());
        path(alert.path(), alert.notable());
        if (alert.current().isPresent()) {
            current(alert.current().get());
        }
        JsonFields.objects(
                json,
                "timeline",
                alert.timeline(),
                line -> {
                    summary(line);
                    json.writeStringField("title", line.title());
                    json.writeNumberField("count", line.count());
                    json.writeStringField("lastAt", line.lastAt().toString());
                });
        JsonFields.objects(json, "history", alert.history(), this::event);
        json.writeBooleanField("truncated", alert.truncated());
    }

    private void current(Explanation explanation) throws IOException {
        Alert alert = explanation.alert().alert();
        JsonFields.labels(json, "annotations", alert.annotations());
        json.writeStringField("startsAt", alert.startsAt().toString());
        json.writeStringField("endsAt", alert.endsAt().toString());
        json.writeStringField("updatedAt", alert.updatedAt().toString());
        JsonFields.strings(json, "silencedBy", explanation.alert().status().silencedBy());
        JsonFields.strings(json, "inhibitedBy", explanation.alert().status().inhibitedBy());
        JsonFields.objects(json, "routes", explanation.ways(), this::route);
    }

    private void route(Explanation.Way route) throws IOException {
        json.writeStringField("route", route.routeId());
        json.writeStringField("receiver", route.receiver());
        json.writeStringField("groupKey", route.groupKey());
        JsonFields.labels(json, "groupLabels", route.groupLabels());
        JsonFields.unlessEmpty(
                json, "nextFlush", route.nextFlush().map(Instant::toString).orElse(""));
        JsonFields.strings(json, "mutedBy", route.mutedBy());
        JsonFields.objects(json, "integrations", route.ears(), this::integration);
    }

    private void integration(Explanation.Ear integration) throws IOException {
        json.writeStringField("integration", integration.place());
        json.writeStringField("code", integration.reason().code());
        json.writeStringField("reason", integration.why());
        json.writeStringField("why", integration.why()); // deprecated
        if (integration.lastTold().isPresent()) {
            notification("lastNotification", integration.lastTold().get());
            notification("lastTold", integration.lastTold().get()); // deprecated
        }
    }

    private void notification(String field, Explanation.LastTold last) throws IOException {
        json.writeObjectFieldStart(field);
        json.writeStringField("at", last.at().toString());
        json.writeStringField("member", last.member());
        json.writeStringField("host", hosts.apply(last.member()));
        json.writeBooleanField("asFiring", last.asFiring());
        json.writeBooleanField("asResolved", last.asResolved());
        json.writeEndObject();
    }

    private void summary(EventLine line) throws IOException {
        json.writeStringField("at", line.event().at().toString());
        json.writeStringField("type", line.event().kind().type());
        json.writeStringField("host", line.host());
        JsonFields.unlessEmpty(json, "receiver", line.event().receiver());
        JsonFields.unlessEmpty(json, "summary", line.summary());
    }

    void event(EventLine line) throws IOException {
        Event event = line.event();
        summary(line);
        json.writeStringField("event", event.kind().word()); // deprecated
        json.writeStringField("member", line.member());
        JsonFields.unlessEmpty(json, "alertName", line.alertName());
        JsonFields.unlessEmpty(json, "instance", line.instance());
        JsonFields.strings(json, "alerts", event.alerts());
        if (!event.labels().isEmpty()) {
            JsonFields.labels(json, "labels", event.labels());
        }
        JsonFields.unlessEmpty(json, "groupKey", event.group());
        JsonFields.unlessEmpty(json, "detail", event.detail());
        JsonFields.unlessEmpty(
                json, "code", Rejection.of(event).map(found -> found.reason().code()).orElse(""));
    }
}
