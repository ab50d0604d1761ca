package tocsin.server.api.tocsin;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;

import tocsin.labels.Fingerprint;
import tocsin.labels.Matcher;
import tocsin.server.explain.Cause;
import tocsin.server.explain.ExplainReport;
import tocsin.server.explain.ExplainService;
import tocsin.server.http.JsonAnswer;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Explains why alerts were or were not notified.
@Path("/api/tocsin/v1/explain")
@Scoped(Scoping.CONFINED)
public final class ExplainResource {
    private final ExplainService service;
    private final QueryParsing requests;

    public ExplainResource(ExplainService service, Function<String, Matcher> matchers) {
        this.service = service;
        this.requests = new QueryParsing(matchers, service.source()::now);
    }

    /// Explains one alert by `fingerprint`, or rules and alerts by `filter` or `receiver`, now or
    /// `at` a past time.
    @GET
    public Response explain(@Context UriInfo uri) throws InterruptedException {
        return requests.handle(
                uri,
                parameters -> {
                    Optional<Fingerprint> one = parameters.fingerprint();
                    boolean byReceiver = !parameters.text("receiver").isEmpty();
                    if (one.isEmpty() && parameters.matchers().isEmpty() && !byReceiver) {
                        throw new IllegalArgumentException(
                                "expected a fingerprint or a filter, or a receiver");
                    }
                    if (one.isPresent() && byReceiver) {
                        throw new IllegalArgumentException(
                                "receiver: cannot be combined with a fingerprint; use a filter");
                    }
                    ExplainReport report =
                            one.isPresent()
                                    ? service.explain(one.get(), parameters.time("at"))
                                    : service.explain(parameters);
                    return report.isEmpty() ? notFound(report) : found(report, one.isPresent());
                });
    }

    private Response found(ExplainReport report, boolean singleAlert) {
        return JsonAnswer.of(json -> {
            var fields = new ExplainJson(json, service.source().history()::host);
            json.writeStartObject();
            if (singleAlert) {
                fields.alert(
                        report.alerts().getFirst(), report.verdictOf(report.alerts().getFirst()));
                fields.context(report);
            } else {
                fields.report(report);
            }
            json.writeEndObject();
        });
    }

    private static Response notFound(ExplainReport report) {
        List<String> context =
                Stream.concat(report.notes().stream().map(Cause::text), report.warnings().stream())
                        .toList();
        Response body =
                JsonAnswer.of(json -> {
                    json.writeStartObject();
                    json.writeStringField(
                            "error",
                            report.verdict()
                                    + (context.isEmpty()
                                            ? ""
                                            : " (" + String.join("; ", context) + ")"));
                    json.writeStringField("verdict", report.verdict());
                    json.writeStringField("code", report.reason().code());
                    new ExplainJson(json, UnaryOperator.identity()).notes(report);
                    JsonFields.strings(json, "suggestions", report.suggestions());
                    json.writeEndObject();
                });
        return Response.fromResponse(body).status(404).build();
    }
}
