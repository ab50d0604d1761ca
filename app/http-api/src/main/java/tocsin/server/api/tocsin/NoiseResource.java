package tocsin.server.api.tocsin;

import com.fasterxml.jackson.core.JsonGenerator;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;

import tocsin.labels.Matcher;
import tocsin.server.explain.ExplainSource;
import tocsin.server.explain.NoiseAnalysis;
import tocsin.server.explain.NoiseReport;
import tocsin.server.http.JsonAnswer;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;

import java.io.IOException;
import java.util.Optional;
import java.util.function.Function;

/// The noise report as JSON.
@Path("/api/tocsin/v1/noise")
@Scoped(Scoping.CONFINED)
public final class NoiseResource {
    private final ExplainSource source;
    private final QueryParsing requests;

    public NoiseResource(ExplainSource source, Function<String, Matcher> matchers) {
        this.source = source;
        this.requests = new QueryParsing(matchers, source::now);
    }

    /// The report for `since`, `until`, `night` and `timeZone`.
    @GET
    public Response report(@Context UriInfo uri) throws InterruptedException {
        return requests.handle(
                uri,
                parameters -> {
                    NoiseReport report = NoiseAnalysis.report(source, parameters);
                    return JsonAnswer.of(json -> new ReportJson(json).report(report));
                });
    }

    private record ReportJson(JsonGenerator json) {
        void report(NoiseReport report) throws IOException {
            json.writeStartObject();
            json.writeStringField("summary", report.summary());
            json.writeStringField("since", report.since().toString());
            json.writeStringField("until", report.until().toString());
            json.writeStringField("night", report.night().toString());
            JsonFields.completeness(json, report.warnings());
            json.writeNumberField("notifications", report.total().notifications());
            json.writeNumberField("atNight", report.total().atNight());
            timing("timeToAcknowledge", report.timeToAcknowledge());
            timing("timeToResolve", report.timeToResolve());
            JsonFields.objects(json, "rules", report.rules(), this::rule);
            JsonFields.objects(json, "receivers", report.receivers(), this::count);
            JsonFields.objects(json, "people", report.people(), this::count);
            JsonFields.objects(json, "days", report.days(), this::count);
            JsonFields.objects(json, "hours", report.hours(), this::count);
            JsonFields.objects(
                    json,
                    "flapping",
                    report.flapping(),
                    alert -> {
                        json.writeStringField(
                                "fingerprint", alert.labels().fingerprint().toString());
                        JsonFields.labels(json, "labels", alert.labels());
                        json.writeNumberField("flaps", alert.flaps());
                    });
            json.writeEndObject();
        }

        void rule(NoiseReport.Rule rule) throws IOException {
            count(rule.count());
            json.writeNumberField("fired", rule.fired());
            json.writeNumberField("flaps", rule.flaps());
            timing("timeToAcknowledge", rule.timeToAcknowledge());
            timing("timeToResolve", rule.timeToResolve());
            JsonFields.objects(json, "receivers", rule.receivers(), this::count);
            json.writeStringField("replay", "/" + rule.replay());
        }

        void count(NoiseReport.Count count) throws IOException {
            json.writeStringField("name", count.name());
            json.writeNumberField("notifications", count.notifications());
            json.writeNumberField("atNight", count.atNight());
        }

        void timing(String field, Optional<NoiseReport.Timing> timing) throws IOException {
            if (timing.isPresent()) {
                json.writeObjectFieldStart(field);
                json.writeNumberField("count", timing.get().count());
                json.writeNumberField("medianSeconds", timing.get().median().toSeconds());
                json.writeNumberField("p90Seconds", timing.get().p90().toSeconds());
                json.writeEndObject();
            }
        }
    }
}
