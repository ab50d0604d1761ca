package tocsin.server.api.tocsin;

import com.fasterxml.jackson.core.JsonGenerator;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;

import tocsin.server.http.JsonAnswer;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.shadow.GroupNotification;
import tocsin.server.shadow.Observation;
import tocsin.server.shadow.ReportQuery;
import tocsin.server.shadow.ShadowMode;
import tocsin.server.shadow.ShadowReport;

import java.io.IOException;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/// `/api/tocsin/v1/shadow`: the report, and the webhook for Alertmanager's copies.
@Path("/api/tocsin/v1/shadow")
@Scoped(Scoping.REFUSED)
public final class ShadowResource {
    private final Optional<ShadowMode> shadow;

    public ShadowResource(Optional<ShadowMode> shadow) {
        this.shadow = shadow;
    }

    /// Outside shadow mode a copy is discarded without an error, because the webhook may remain in
    /// `alertmanager.yml` after the switch.
    @POST
    @Path("webhook")
    public Response receive(String body) {
        GroupNotification copy;
        try {
            copy = GroupNotification.fromWebhook(body);
        } catch (IllegalArgumentException e) {
            throw JsonAnswer.refused(400, "not an Alertmanager webhook payload: " + e.getMessage());
        }
        shadow.ifPresent(mode -> mode.receive(copy));
        return Response.noContent().build();
    }

    @GET
    public Response report(@Context UriInfo uri) {
        ReportQuery query;
        try {
            query = ReportQuery.parse(uri.getQueryParameters()::getFirst);
        } catch (IllegalArgumentException e) {
            throw JsonAnswer.refused(400, String.valueOf(e.getMessage()));
        }
        ShadowReport report =
                shadow.map(mode -> mode.report(query))
                        .orElseGet(() -> new ShadowReport(List.of(), List.of()));
        return JsonAnswer.of(json -> write(json, report, query));
    }

    private void write(JsonGenerator json, ShadowReport report, ReportQuery query)
            throws IOException {
        json.writeStartObject();
        json.writeBooleanField("enabled", shadow.isPresent());
        json.writeArrayFieldStart("warnings");
        for (String warning : report.warnings()) {
            json.writeString(warning);
        }
        json.writeEndArray();
        json.writeObjectFieldStart("counts");
        for (ShadowReport.Result result : ShadowReport.Result.values()) {
            json.writeNumberField(result.label(), report.count(result));
        }
        json.writeEndObject();
        json.writeArrayFieldStart("notifications");
        for (ShadowReport.Row row : query.select(report)) {
            write(json, row);
        }
        json.writeEndArray();
        json.writeEndObject();
    }

    private static void write(JsonGenerator json, ShadowReport.Row row) throws IOException {
        Observation sent = row.notification();
        json.writeStartObject();
        json.writeStringField("result", row.result().label());
        json.writeStringField("at", sent.at().truncatedTo(ChronoUnit.SECONDS).toString());
        json.writeStringField("receiver", sent.receiver());
        json.writeStringField("groupKey", sent.groupKey());
        json.writeNumberField("firing", sent.firing());
        json.writeNumberField("resolved", sent.resolved());
        json.writeStringField("exampleAlert", sent.example());
        if (row.delay().isPresent()) {
            json.writeNumberField("delaySeconds", row.delay().get().toMillis() / 1000.0);
        }
        json.writeStringField("reason", row.reason());
        json.writeEndObject();
    }
}
