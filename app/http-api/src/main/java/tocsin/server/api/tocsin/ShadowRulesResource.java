package tocsin.server.api.tocsin;

import com.fasterxml.jackson.core.JsonGenerator;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;

import tocsin.server.http.JsonAnswer;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.shadow.rules.Finding;
import tocsin.server.shadow.rules.RuleShadow;
import tocsin.server.shadow.rules.RulesQuery;
import tocsin.server.shadow.rules.RulesReport;

import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// `/api/tocsin/v1/shadow/rules`: how the rules compare with those of Prometheus or vmalert.
@Path("/api/tocsin/v1/shadow/rules")
@Scoped(Scoping.REFUSED)
public final class ShadowRulesResource {
    private final RuleShadow shadow;

    public ShadowRulesResource(RuleShadow shadow) {
        this.shadow = shadow;
    }

    @GET
    public Response report(@Context UriInfo uri) {
        RulesQuery query;
        try {
            query = RulesQuery.parse(uri.getQueryParameters()::getFirst);
        } catch (IllegalArgumentException e) {
            throw JsonAnswer.refused(400, String.valueOf(e.getMessage()));
        }
        RulesReport report = shadow.report(query);
        return JsonAnswer.of(json -> write(json, report));
    }

    private static void write(JsonGenerator json, RulesReport report) throws IOException {
        json.writeStartObject();
        json.writeBooleanField("enabled", report.enabled());
        json.writeStringField("verdict", report.verdict().label());
        write(json, "comparedAt", report.comparedAt());
        write(json, "warnings", report.warnings());
        write(json, "notes", report.notes());
        writeCounts(json, report::count);
        json.writeArrayFieldStart("causes");
        for (RulesReport.CauseCount cause : report.causes()) {
            json.writeStartObject();
            json.writeStringField("reason", cause.reason());
            json.writeNumberField("rules", cause.rules());
            json.writeNumberField("findings", cause.findings());
            json.writeStringField("rule", cause.rule());
            json.writeStringField("detail", cause.detail());
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeArrayFieldStart("groups");
        for (RulesReport.Group group : report.groups()) {
            json.writeStartObject();
            json.writeStringField("file", group.file());
            json.writeStringField("name", group.name());
            json.writeStringField("mode", group.mode().label());
            json.writeStringField("verdict", group.verdict().label());
            json.writeArrayFieldStart("rules");
            for (RulesReport.Rule rule : group.rules()) {
                write(json, rule);
            }
            json.writeEndArray();
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeEndObject();
    }

    private static void write(JsonGenerator json, RulesReport.Rule rule) throws IOException {
        json.writeStartObject();
        json.writeStringField("name", rule.name());
        json.writeStringField("type", rule.type());
        json.writeStringField("verdict", rule.verdict().label());
        write(json, "comparedSince", Optional.of(rule.since()));
        writeCounts(json, rule::count);
        json.writeArrayFieldStart("findings");
        for (Finding finding : rule.findings()) {
            write(json, finding);
        }
        json.writeEndArray();
        json.writeEndObject();
    }

    private static void write(JsonGenerator json, Finding finding) throws IOException {
        json.writeStartObject();
        json.writeStringField("subject", finding.subject().label());
        json.writeObjectFieldStart("labels");
        for (int i = 0; i < finding.labels().size(); i++) {
            json.writeStringField(finding.labels().name(i), finding.labels().value(i));
        }
        json.writeEndObject();
        json.writeStringField("result", finding.result().label());
        json.writeStringField("reason", finding.cause().reason().label());
        json.writeStringField("detail", finding.cause().detail());
        write(json, "since", Optional.of(finding.since()));
        write(json, "until", finding.until());
        json.writeEndObject();
    }

    private static void writeCounts(JsonGenerator json, Function<Finding.Result, Integer> count)
            throws IOException {
        json.writeObjectFieldStart("counts");
        for (Finding.Result result : Finding.Result.values()) {
            json.writeNumberField(result.label(), count.apply(result));
        }
        json.writeEndObject();
    }

    private static void write(JsonGenerator json, String field, Optional<Instant> time)
            throws IOException {
        if (time.isPresent()) {
            json.writeStringField(field, time.get().truncatedTo(ChronoUnit.SECONDS).toString());
        }
    }

    private static void write(JsonGenerator json, String field, List<String> texts)
            throws IOException {
        json.writeArrayFieldStart(field);
        for (String text : texts) {
            json.writeString(text);
        }
        json.writeEndArray();
    }
}
