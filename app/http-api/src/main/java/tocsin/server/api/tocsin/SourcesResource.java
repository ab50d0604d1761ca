package tocsin.server.api.tocsin;

import com.fasterxml.jackson.core.JsonGenerator;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;

import tocsin.config.internal.SourceProblem;
import tocsin.labels.Labels;
import tocsin.server.http.JsonAnswer;
import tocsin.server.http.RequestScope;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.sources.SourceReport;

import java.io.IOException;
import java.util.function.Supplier;

/// `/api/tocsin/v1/sources`: the senders of samples. A team has those whose labels are in its
/// scope.
@Path("/api/tocsin/v1/sources")
@Scoped(Scoping.CONFINED)
public final class SourcesResource {
    private final Supplier<SourceReport> sources;

    public SourcesResource(Supplier<SourceReport> sources) {
        this.sources = sources;
    }

    @GET
    public Response list() {
        SourceReport report = sources.get().within(RequestScope.current());
        return JsonAnswer.of(json -> {
            json.writeStartObject();
            json.writeArrayFieldStart("sources");
            for (SourceReport.Source source : report.sources()) {
                write(json, source);
            }
            json.writeEndArray();
            json.writeArrayFieldStart("problems");
            for (SourceProblem problem : report.problems()) {
                json.writeStartObject();
                json.writeStringField("kind", problem.kind().label());
                write(json, "example", problem.example());
                json.writeStringField("detail", problem.text());
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeEndObject();
        });
    }

    private static void write(JsonGenerator json, SourceReport.Source source) throws IOException {
        json.writeStartObject();
        json.writeStringField("name", source.name());
        write(json, "labels", source.labels());
        json.writeStringField("state", source.state().label());
        if (source.lastSample().isPresent()) {
            json.writeStringField("lastSampleAt", source.lastSample().get().toString());
        }
        if (source.delay().isPresent()) {
            json.writeNumberField("delaySeconds", source.delay().get().toMillis() / 1e3);
        }
        json.writeNumberField("series", source.series());
        json.writeArrayFieldStart("ruleFiles");
        for (String file : source.files()) {
            json.writeString(file);
        }
        json.writeEndArray();
        json.writeEndObject();
    }

    static void write(JsonGenerator json, String field, Labels labels) throws IOException {
        json.writeObjectFieldStart(field);
        for (int i = 0; i < labels.size(); i++) {
            json.writeStringField(labels.name(i), labels.value(i));
        }
        json.writeEndObject();
    }
}
