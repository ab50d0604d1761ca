package tocsin.server.api.tocsin;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;

import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;

import org.jspecify.annotations.Nullable;

import tocsin.duration.DurationText;
import tocsin.incident.Acknowledgement;
import tocsin.incident.Acknowledgements;
import tocsin.labels.Fingerprint;
import tocsin.labels.Matcher;
import tocsin.server.api.alertmanager.AlertFilter;
import tocsin.server.api.alertmanager.Alerting;
import tocsin.server.api.tocsin.Responding.Acknowledged;
import tocsin.server.api.tocsin.Responding.Word;
import tocsin.server.http.Caller;
import tocsin.server.http.JsonAnswer;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/// `/api/tocsin/v1/acks`: who looks after which alerts. `POST` takes `{"fingerprint" or "matchers",
/// "createdBy", "comment", "duration"}`.
@Path("/api/tocsin/v1/acks")
public final class AcksResource {
    /// An acknowledgement is a person's word about what they have seen; nobody has seen more.
    private static final int MOST = 1_000;

    private static final int LONGEST_TEXT = 4_096;
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Responding responding;
    private final Alerting alerting;
    private final Function<String, Matcher> matchers;

    /// The acknowledgements of this member.
    ///
    /// @param matchers reads one matcher, and throws IllegalArgumentException
    public AcksResource(
            Responding responding, Alerting alerting, Function<String, Matcher> matchers) {
        this.responding = responding;
        this.alerting = alerting;
        this.matchers = matchers;
    }

    /// The alerts that somebody looks after, the longest ago first.
    @GET
    public Response list() throws InterruptedException {
        return answer(responding.acknowledged());
    }

    /// Acknowledges alerts: one by its fingerprint, or all that fire and match.
    @POST
    public Response acknowledge(String body, @Context HttpHeaders headers)
            throws InterruptedException {
        JsonNode asked = json(body);
        var word =
                new Word(
                        who(asked.path("createdBy").asText(""), headers),
                        text(asked, "comment"),
                        length(text(asked, "duration")));
        var found = new ArrayList<Acknowledged>();
        for (Fingerprint alert : alerts(asked)) {
            responding.acknowledge(alert, word).ifPresent(found::add);
        }
        if (found.isEmpty()) {
            throw JsonAnswer.refused(404, "no alert fires that this is about");
        }
        return answer(found);
    }

    private static JsonNode json(String body) {
        try {
            JsonNode asked = JSON.readTree(body);
            if (asked.isObject()) {
                return asked;
            }
            throw JsonAnswer.refused(400, "expected a JSON object");
        } catch (JsonProcessingException e) {
            throw JsonAnswer.refused(400, "not JSON: " + e.getOriginalMessage());
        }
    }

    private static String text(JsonNode asked, String field) {
        String text = asked.path(field).asText("");
        if (text.length() > LONGEST_TEXT) {
            throw JsonAnswer.refused(
                    400, field + ": expected at most " + LONGEST_TEXT + " characters");
        }
        return text;
    }

    /// Where people log in, nobody speaks for another.
    private static String who(String said, HttpHeaders headers) {
        String user = Caller.of(headers).name();
        String who = user.isEmpty() ? said.strip() : user;
        if (who.isEmpty() || who.length() > LONGEST_TEXT) {
            throw JsonAnswer.refused(400, "createdBy: expected the name of who looks after it");
        }
        return who;
    }

    /// How long an acknowledgement holds that says so; the standard for an empty text.
    private static Duration length(String text) {
        if (text.isEmpty()) {
            return Acknowledgements.STANDARD;
        }
        try {
            Duration length = DurationText.parse(text);
            if (length.isPositive() && length.compareTo(Acknowledgements.LONGEST) <= 0) {
                return length;
            }
        } catch (IllegalArgumentException e) {
            throw JsonAnswer.refused(400, "duration: " + e.getMessage());
        }
        throw JsonAnswer.refused(400, "duration: expected more than nothing and at most 30d");
    }

    private List<Fingerprint> alerts(JsonNode asked) throws InterruptedException {
        String id = asked.path("fingerprint").asText("");
        if (!id.isEmpty()) {
            return List.of(fingerprint(id));
        }
        var wanted = new ArrayList<Matcher>();
        for (JsonNode each : asked.path("matchers")) {
            try {
                wanted.add(matchers.apply(each.asText()));
            } catch (IllegalArgumentException e) {
                throw JsonAnswer.refused(400, "matchers: " + e.getMessage());
            }
        }
        if (wanted.isEmpty()) {
            throw JsonAnswer.refused(400, "expected a fingerprint, or matchers");
        }
        var found = new ArrayList<Fingerprint>();
        var filter =
                new AlertFilter(
                        labels -> Matcher.all(wanted, labels), _ -> true, true, true, true, true);
        alerting.alerts(filter).rest().forEach(view -> found.add(view.alert().fingerprint()));
        if (found.size() > MOST) {
            throw JsonAnswer.refused(
                    400,
                    "%d alerts match, at most %d are acknowledged at once; a silence may be what is"
                                    .formatted(found.size(), MOST)
                            + " meant");
        }
        return found;
    }

    private static Fingerprint fingerprint(String text) {
        if (!text.matches("[0-9a-fA-F]{16}")) {
            throw JsonAnswer.refused(
                    400, "fingerprint: expected 16 hexadecimal digits, got \"" + text + "\"");
        }
        return Fingerprint.parse(text);
    }

    /// Takes an acknowledgement back.
    @DELETE
    @Path("{fingerprint}")
    public Response unacknowledge(
            @PathParam("fingerprint") String text,
            @QueryParam("by") @Nullable String by,
            @Context HttpHeaders headers)
            throws InterruptedException {
        if (!responding.unacknowledge(fingerprint(text), who(by == null ? "" : by, headers))) {
            throw JsonAnswer.refused(404, "nobody looks after an alert " + text);
        }
        return answer(List.of());
    }

    private static Response answer(List<Acknowledged> found) {
        return JsonAnswer.of(json -> {
            json.writeStartArray();
            for (Acknowledged each : found) {
                write(json, each);
            }
            json.writeEndArray();
        });
    }

    private static void write(JsonGenerator json, Acknowledged found) throws IOException {
        Acknowledgement by = found.by();
        json.writeStartObject();
        json.writeStringField("fingerprint", found.alert().fingerprint().toString());
        json.writeObjectFieldStart("labels");
        for (int i = 0; i < found.alert().labels().size(); i++) {
            json.writeStringField(found.alert().labels().name(i), found.alert().labels().value(i));
        }
        json.writeEndObject();
        json.writeStringField("createdBy", by.by());
        json.writeStringField("comment", by.comment());
        json.writeStringField("createdAt", by.at().toString());
        json.writeStringField("endsAt", by.until().toString());
        json.writeEndObject();
    }
}
