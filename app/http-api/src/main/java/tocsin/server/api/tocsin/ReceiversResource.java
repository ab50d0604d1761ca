package tocsin.server.api.tocsin;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;

import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;

import org.jspecify.annotations.Nullable;

import tocsin.config.web.Role;
import tocsin.integration.Degradation;
import tocsin.integration.WordingException;
import tocsin.server.api.tocsin.OutboxService.Tested;
import tocsin.server.api.tocsin.ReceiverHealth.Line;
import tocsin.server.http.RequiresRole;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.template.TemplateData.Facts;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Receiver health, test notifications and template previews.
@Path("/api/tocsin/v1")
@Scoped(Scoping.CONFINED)
public final class ReceiversResource {
    private final OutboxService outbox;

    public ReceiversResource(OutboxService outbox) {
        this.outbox = outbox;
    }

    /// Every integration of every receiver.
    @GET
    @Path("receivers")
    public Response list() throws InterruptedException {
        List<Line> lines = ReceiverHealth.of(outbox);
        return OutboxJson.answer(pages -> {
            pages.json().writeStartArray();
            for (Line line : lines) {
                write(pages.json(), line);
            }
            pages.json().writeEndArray();
        });
    }

    private static void write(JsonGenerator json, Line line) throws IOException {
        json.writeStartObject();
        json.writeStringField("receiver", line.place().receiver());
        json.writeStringField("integration", line.place().integration());
        json.writeNumberField("index", line.place().index());
        json.writeBooleanField("sendResolved", line.sendResolved());
        instant(json, "lastSuccess", line.health().lastSuccess());
        if (line.health().lastFailure().isPresent()) {
            var failure = line.health().lastFailure().get();
            json.writeObjectFieldStart("lastError");
            json.writeStringField("at", failure.at().toString());
            json.writeStringField("reason", failure.reason());
            json.writeStringField("error", failure.cause());
            json.writeEndObject();
        }
        json.writeNumberField("attempts", line.health().attempts());
        json.writeNumberField("failuresInARow", line.health().failures());
        json.writeNumberField("lastLatencySeconds", line.health().latency().toNanos() / 1e9);
        json.writeNumberField("queued", line.queued());
        json.writeNumberField("pending", line.pending());
        json.writeNumberField("dead", line.dead());
        json.writeNumberField("oldestSeconds", line.oldest().toNanos() / 1e9);
        instant(json, "pausedUntil", line.pausedUntil());
        json.writeArrayFieldStart("degradations");
        for (Degradation each : line.degradations()) {
            json.writeStartObject();
            json.writeStringField("at", each.at().toString());
            json.writeStringField("cause", each.cause().label());
            json.writeStringField("error", each.detail());
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeEndObject();
    }

    private static void instant(JsonGenerator json, String field, Optional<Instant> at)
            throws IOException {
        if (at.isPresent()) {
            json.writeStringField(field, at.get().toString());
        }
    }

    /// Whom one receiver, or each, would notify of a new alert.
    @GET
    @Path("receivers/steps")
    public Response steps(
            @QueryParam("name") @Nullable String name,
            @QueryParam("at") @DefaultValue("") String time) {
        Instant at = SchedulesResource.time("at", time).orElseGet(outbox::now);
        List<String> names = outbox.receiverNames();
        if (name != null && !names.contains(name)) {
            throw OutboxJson.refused(404, "there is no receiver \"" + name + "\"");
        }
        ArrayNode all = JsonNodeFactory.instance.arrayNode();
        for (String each : name == null ? names : List.of(name)) {
            all.addObject()
                    .put("receiver", each)
                    .put("discards", outbox.reach().discards(each))
                    .putPOJO("steps", ReceiverSteps.of(outbox, each, at));
        }
        return SchedulesResource.answer(all);
    }

    /// Tests a receiver whose name does not fit in a path. The Prometheus Operator uses slashes.
    @POST
    @Path("receivers/test")
    public Response testNamed(@QueryParam("name") @Nullable String name)
            throws InterruptedException {
        if (name == null) {
            throw OutboxJson.refused(400, "name: expected the name of a receiver");
        }
        return test(name);
    }

    /// Sends a test notification to each integration of a receiver, and returns the results.
    @POST
    @Path("receivers/{name}/test")
    public Response test(@PathParam("name") String name) throws InterruptedException {
        List<Tested> tested =
                outbox.test(name)
                        .orElseThrow(() ->
                                OutboxJson.refused(404, "there is no receiver \"" + name + "\""));
        return OutboxJson.answer(pages -> pages.tested(tested));
    }

    /// The template data of a current or past group, in Alertmanager's format.
    @GET
    @Path("template/data")
    @RequiresRole(Role.EDITOR)
    public Response data(@QueryParam("group") @Nullable String group) throws InterruptedException {
        if (group == null || group.isEmpty()) {
            throw OutboxJson.refused(400, "group: expected a group's key");
        }
        Facts facts = outbox.facts(group).orElseThrow(() -> unknown(group));
        return OutboxJson.answer(pages -> pages.facts(facts));
    }

    /// Renders the template in the request body for a group.
    @POST
    @Path("template/render")
    @Consumes(MediaType.WILDCARD)
    public Response render(
            @QueryParam("group") @Nullable String group,
            @QueryParam("type") @Nullable String type,
            String template)
            throws InterruptedException {
        if (group == null || group.isEmpty()) {
            throw OutboxJson.refused(400, "group: expected a group's key");
        }
        if (type != null && !type.equals("text") && !type.equals("html")) {
            throw OutboxJson.refused(400, "type: expected text or html, got \"" + type + "\"");
        }
        try {
            String text =
                    outbox.render(group, template, "html".equals(type))
                            .orElseThrow(() -> unknown(group));
            return Response.ok(text, "text/plain; charset=utf-8").build();
        } catch (WordingException e) {
            throw OutboxJson.refused(422, String.valueOf(e.getMessage()));
        }
    }

    private static WebApplicationException unknown(String group) {
        return OutboxJson.refused(404, "unknown group \"" + group + "\"");
    }
}
